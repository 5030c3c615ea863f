package dev.holdfast.app.laws;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.object.DrainLease;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.testkit.Effort;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A bystander changes nothing. Nor do the names of nodes, or the order of objects.
 *
 * <p>A bystander is a pod that only has a database's labels. {@code -Dholdfast.seed=N} makes other
 * choices.
 */
final class BystanderLawTest {
    private static final Set<Bystander> TRIED = EnumSet.noneOf(Bystander.class);

    @AfterAll
    static void eachKindWasTried() {
        assertThat(TRIED).hasSizeGreaterThanOrEqualTo(Effort.of(1, Bystander.values().length));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.holdfast.app.laws.Recorded#some")
    void noVerdictChanges(Recorded cluster) {
        Questions before = cluster.questions();
        ClusterView view = before.situation().view();
        Instant now = before.situation().now();
        List<PodState> members = new ArrayList<>();
        view.forEachPod(members::add);
        members.removeIf(
                pod -> pod.finished() || policies(before.databases(), pod).findAny().isEmpty());
        members.sort(Comparator.comparing(PodState::key));
        Map<String, String> verdicts = Bystander.verdicts(before.databases().view(), members, now);

        assertThat(
                        Bystander.verdicts(
                                renamed(cluster).questions().databases().view(), members, now))
                .as("with other names, in another order")
                .isEqualTo(verdicts);

        List<PodState> models =
                members.stream()
                        .filter(pod ->
                                Bystander.canStandBy(pod)
                                        && policies(before.databases(), pod)
                                                .allMatch(
                                                        key -> isOfPreset(before.databases(), key)))
                        .toList();
        Random random = cluster.random();
        if (!models.isEmpty()) {
            PodState model = models.get(random.nextInt(models.size()));
            Bystander kind = Bystander.values()[random.nextInt(1001) % Bystander.values().length];
            TRIED.add(kind);
            assertThat(
                            Bystander.verdicts(
                                    before.situation().databases(kind.beside(view, model)).view(),
                                    members,
                                    now))
                    .as("%s beside %s", kind, model.key())
                    .containsAllEntriesOf(verdicts);
        }
    }

    private static Stream<String> policies(Databases databases, PodState pod) {
        return databases
                .view()
                .policiesOf(requireNonNull(databases.view().pod(pod.namespace(), pod.name())))
                .stream()
                .map(policy -> policy.policy().key());
    }

    private static boolean isOfPreset(Databases databases, String policy) {
        return Optional.ofNullable(databases.known().get(policy))
                .filter(known -> known.origin() == Databases.Origin.PRESET)
                .isPresent();
    }

    private static Recorded renamed(Recorded cluster) {
        Random random = cluster.random();
        Map<String, String> names = new HashMap<>();
        cluster.ofKind("Node")
                .forEach(node ->
                        names.put(
                                node.at("/metadata/name").asString(),
                                "host" + random.nextInt(1 << 30)));
        // LINSTOR may spell a node's name in upper case.
        Map.copyOf(names)
                .forEach((old, name) ->
                        names.putIfAbsent(
                                old.toUpperCase(Locale.ROOT), name.toUpperCase(Locale.ROOT)));
        Pattern anyName =
                Pattern.compile(
                        names.keySet().stream()
                                .map(Pattern::quote)
                                .collect(Collectors.joining("|", "(?<=\")(?:", ")(?=\\\\?\")")));
        List<ObjectNode> objects = new ArrayList<>();
        UnaryOperator<String> rename =
                json -> anyName.matcher(json).replaceAll(found -> names.get(found.group()));
        cluster.objects()
                .forEach(object ->
                        objects.add(
                                (ObjectNode)
                                        Recorded.JSON.readTree(rename.apply(object.toString()))));
        objects.forEach(object -> renameWipedNodes(object, rename));
        Collections.shuffle(objects, random);
        return new Recorded(cluster.name(), objects);
    }

    /** The record of a drain is compressed, so the names in it are no plain text. */
    private static void renameWipedNodes(ObjectNode object, UnaryOperator<String> rename) {
        if (object.at("/metadata/annotations") instanceof ObjectNode annotations
                && annotations.has(WellKnown.WIPED)) {
            DrainLease.decode(annotations.get(WellKnown.WIPED).asString(), JsonNode[].class)
                    .map(nodes ->
                            nodes.stream()
                                    .map(node ->
                                            Recorded.JSON.readTree(rename.apply(node.toString())))
                                    .toList())
                    .ifPresent(nodes -> annotations.put(WellKnown.WIPED, DrainLease.encode(nodes)));
        }
    }
}
