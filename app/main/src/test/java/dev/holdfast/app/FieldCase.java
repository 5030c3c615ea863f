package dev.holdfast.app;

import dev.holdfast.testkit.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** One case of {@code src/test/resources/field}, whose README has the format. */
public record FieldCase(Path folder, JsonNode fields) {
    static final List<String> WORST_FIRST = List.of("none", "no", "unknown", "restart", "yes");
    private static final Path ALL = Path.of("src/test/resources/field");

    public static Stream<FieldCase> all() throws IOException {
        Pattern wanted = Pattern.compile(System.getProperty("holdfast.cases", ""));
        List<FieldCase> cases = new ArrayList<>();
        try (Stream<Path> folders = Files.list(ALL)) {
            for (Path folder : folders.filter(Files::isDirectory).sorted().toList()) {
                new YAMLMapper()
                        .readTree(folder.resolve("cases.yaml").toFile())
                        .forEach(fields -> cases.add(new FieldCase(folder, fields)));
            }
        }
        return cases.stream().filter(each -> wanted.matcher(each.toString()).find());
    }

    /** The files of each cluster that some case asks about. */
    public static Stream<List<String>> clusters() throws IOException {
        return all().map(FieldCase::cluster).distinct();
    }

    static List<List<String>> someClusters() throws IOException {
        return Effort.cases(clusters().toList());
    }

    private List<String> cluster() {
        List<String> words = command();
        return IntStream.range(1, words.size())
                .filter(i -> Path.of(words.get(i)).startsWith(ALL))
                .filter(i ->
                        !List.of("-f", "--policy", "--preset", "--profile")
                                .contains(words.get(i - 1)))
                .mapToObj(words::get)
                .toList();
    }

    /** The command, with its files as this JVM finds them. */
    public List<String> command() {
        Path directory = folder.resolve(fields.path("folder").asString(""));
        return texts("command").stream()
                .map(word ->
                        Files.exists(directory.resolve(word))
                                ? directory.resolve(word).toString()
                                : word)
                .toList();
    }

    List<String> texts(String field) {
        return fields.path(field).valueStream().map(JsonNode::asString).toList();
    }

    /** The right answer for the loss of each domain; empty where the case has exit codes. */
    Map<String, String> survives() {
        Map<String, String> right = new TreeMap<>();
        fields.path("survives")
                .forEachEntry((domain, answer) -> right.put(domain, answer.asString()));
        return right;
    }

    /** The worst answer of all roles in {@code survive -o json} for the loss of one such domain. */
    static String survived(Run run, String domain) {
        return new ObjectMapper()
                .readTree(run.out())
                .path("roles")
                .valueStream()
                .flatMap(role -> role.path("goals").valueStream())
                .filter(goal -> goal.path("lose").size() == 1)
                .filter(goal -> goal.path("lose").path(domain).asInt(0) == 1)
                .map(FieldCase::answer)
                .min(Comparator.comparing(WORST_FIRST::indexOf))
                .orElse("none");
    }

    private static String answer(JsonNode goal) {
        return switch (goal.path("result").asString()) {
            case "hold" -> goal.path("after").asString().equals("Failover") ? "restart" : "yes";
            case "fail" -> "no";
            default -> "unknown";
        };
    }

    @Override
    public String toString() {
        return folder.getFileName() + "/" + fields.path("name").asString();
    }
}
