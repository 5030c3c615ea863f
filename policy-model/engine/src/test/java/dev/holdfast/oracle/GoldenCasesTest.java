package dev.holdfast.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The engine and plain enumeration both give the answers of the model-labelled cases. */
class GoldenCasesTest {
    private static final Path FOLDER = Path.of("src/test/resources/cases");

    private record Case(World world, Tree expected) {
        static Case read(String name) throws IOException {
            Path folder = FOLDER.resolve(name);
            Tree cluster = yaml(folder.resolve("cluster.yaml"));
            World world =
                    new World(cluster.at("items").items(), yaml(folder.resolve("policy.yaml")));
            return new Case(world, yaml(folder.resolve("expected.yaml")));
        }

        private static Tree yaml(Path file) throws IOException {
            return Tree.yaml(Files.readString(file));
        }
    }

    static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("names")
    void referenceSaysWhatTheCaseSays(String name) throws IOException {
        Case given = Case.read(name);
        check(new ReferenceEngine(), given);
        List<ReferenceModel.GoalAnswers> goals = new ReferenceModel(given.world()).goals();
        for (Tree expected : given.expected().at("goals").items()) {
            if (expected.at("minimal").present()) {
                Set<Set<String>> breaking =
                        goals.stream()
                                .filter(goal -> goal.role().equals(expected.at("role").text("")))
                                .filter(goal -> goal.goal() == expected.at("goal").number(-1))
                                .flatMap(goal -> goal.answers().getFirst().breaking().stream())
                                .map(failure -> Set.copyOf(failure.values()))
                                .collect(Collectors.toSet());
                assertThat(breaking).isEqualTo(minimal(expected));
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("names")
    void engineSaysWhatTheCaseSays(String name) throws IOException {
        check(Engine.UNDER_TEST, Case.read(name));
    }

    private static void check(Engine engine, Case given) {
        for (Tree expected : given.expected().at("goals").items()) {
            checkGoal(engine.goals(given.world()), expected);
        }
        for (Tree placement : given.expected().at("placement").items()) {
            String pod = placement.at("pod").text("");
            assertThat(engine.allowedNodes(given.world(), pod, false))
                    .as("%s", pod)
                    .isEqualTo(new TreeSet<>(placement.at("allowed").strings()));
            if (placement.at("afterWait").present()) {
                assertThat(engine.allowedNodes(given.world(), pod, true))
                        .as("%s after waiting", pod)
                        .isEqualTo(new TreeSet<>(placement.at("afterWait").strings()));
            }
        }
        for (Tree eviction : given.expected().at("evictions").items()) {
            String storage = eviction.at("storagePodOn").text("");
            boolean allowed =
                    storage.isEmpty()
                            ? engine.mayBeEvicted(given.world(), eviction.at("pod").text(""))
                            : engine.mayDrainStorageOn(given.world(), storage);
            assertThat(allowed)
                    .as("%s", eviction.at("pod").text(""))
                    .isEqualTo(eviction.at("result").text("").equals("allowed"));
        }
    }

    private static void checkGoal(List<Engine.GoalAnswer> answers, Tree expected) {
        Engine.GoalAnswer answer =
                answers.stream()
                        .filter(one -> one.role().equals(expected.at("role").text("")))
                        .filter(one -> one.goal() == expected.at("goal").number(-1))
                        .findFirst()
                        .orElseThrow();
        assertThat(answer.result().name().toLowerCase(Locale.ROOT))
                .as("%s", answer)
                .isEqualTo(expected.at("result").text(""));
        if (expected.at("margin").present()) {
            assertThat(answer.margin()).as("%s", answer).isEqualTo(expected.at("margin").number(0));
        }
        if (expected.at("minimal").present()) {
            assertThat(minimal(expected)).contains(Set.copyOf(answer.breakingFailure()));
            List<String> first = expected.at("minimal").items().getFirst().strings();
            if (Set.copyOf(first).equals(Set.copyOf(answer.breakingFailure()))) {
                assertThat(answer.lost())
                        .containsExactlyInAnyOrderElementsOf(expected.at("lost").strings());
            }
        }
    }

    private static Set<Set<String>> minimal(Tree expected) {
        return expected.at("minimal").items().stream()
                .map(failure -> Set.copyOf(failure.strings()))
                .collect(Collectors.toSet());
    }
}
