package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.config.Configuration;
import dev.holdfast.app.config.ConfigurationFile;
import dev.holdfast.app.config.InvalidConfiguration;
import dev.holdfast.app.service.Running;
import dev.holdfast.app.service.Service;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.document.GeneratedMetadata;
import dev.holdfast.policy.document.OldName;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.report.ReportSpec;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A program that was written against the last release keeps working. StabilityKT has the rest. */
class StabilityIT {
    private static final JsonMapper JSON = new JsonMapper();

    private final Release release = Release.last();

    @TempDir private Path folder;

    static List<List<String>> commandLines() {
        return Release.last().rows("commands.txt");
    }

    @ParameterizedTest
    @MethodSource("commandLines")
    void aCommandLineKeepsItsExitCodeAndItsFields(List<String> row) {
        Run run =
                Run.of(
                        row.stream()
                                .skip(1)
                                .map(word ->
                                        word.startsWith("files/") || word.startsWith("stored/")
                                                ? release.file(word).toString()
                                                : word)
                                .toArray(String[]::new));

        if (row.stream().anyMatch(removedOptions()::contains)) {
            assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        } else {
            new RecordedAnswer(release, row.getFirst()).isKeptBy(run.exitCode(), run.out());
        }
    }

    private List<String> removedOptions() {
        return release.rows("differences.txt").stream()
                .map(List::getFirst)
                .filter(name -> name.startsWith("--"))
                .toList();
    }

    @Test
    void everyCommandKeepsItsOptions() {
        CommandLine holdfast = Main.commandLine();
        for (List<String> row : release.rows("recorded/options.txt")) {
            CommandLine command = holdfast;
            for (String word : row.subList(1, row.size())) {
                if (word.startsWith("-")) {
                    assertThat(command.getCommandSpec().optionsMap().containsKey(word))
                            .as("%s in %s", word, row)
                            .isNotEqualTo(removedOptions().contains(word));
                } else {
                    assertThat(command.getSubcommands()).containsKey(word);
                    command = command.getSubcommands().getOrDefault(word, command);
                }
            }
        }
    }

    @Test
    void aRouteKeepsItsStatusAndItsFields()
            throws CommandFailed, IOException, InterruptedException {
        try (Running running = Running.onDump(release.file("files/demo/cluster"));
                HttpClient client = HttpClient.newHttpClient()) {
            for (List<String> row : release.rows("routes.txt")) {
                int port = port(running.service(), row.get(1));
                HttpRequest.Builder request =
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + row.get(2)))
                                .header("Accept", "application/json");
                if (row.size() > 3) {
                    request.POST(HttpRequest.BodyPublishers.ofString(release.text(row.get(3))));
                }
                var answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());

                new RecordedAnswer(release, row.getFirst())
                        .isKeptBy(answer.statusCode(), answer.body());
            }
            URI metrics =
                    URI.create("http://127.0.0.1:" + running.service().probesPort() + "/metrics");
            assertThat(
                            client.send(
                                            HttpRequest.newBuilder(metrics).build(),
                                            HttpResponse.BodyHandlers.ofString())
                                    .body())
                    .containsPattern("holdfast_dryrun_requests_total\\{outcome=\"\\w+\",verb=");
        }
    }

    private static int port(Service service, String listener) {
        return switch (listener) {
            case "extender" -> service.extenderPort();
            case "page" -> service.pagePort();
            default -> service.probesPort();
        };
    }

    @Test
    void aDefinitionKeepsItsFieldsAndNarrowsNone() throws IOException {
        List<String> narrowed = new ArrayList<>();
        for (JsonNode old : Manifests.objects(release.text("recorded/crds.yaml"))) {
            String name = old.at("/metadata/name").asString();
            Path file = Path.of("../../manifests/crd", name + ".yaml");
            JsonNode now = Manifests.objects(Files.readString(file)).getFirst();
            String schema = "/spec/versions/0/schema/openAPIV3Schema";

            assertThat(now.at("/spec/names")).isEqualTo(old.at("/spec/names"));
            assertThat(now.at("/spec/versions/0/name")).isEqualTo(old.at("/spec/versions/0/name"));
            compare(name, old.at(schema), now.at(schema), narrowed);
        }
        assertThat(narrowed).hasSameElementsAs(release.differences("crds"));
    }

    /** Rules in CEL cannot be compared; StabilityKT tries them on the stored objects. */
    private static void compare(String path, JsonNode old, JsonNode now, List<String> narrowed) {
        if (!old.path("type").equals(now.path("type")) || now.isMissingNode()) {
            narrowed.add(path);
            return;
        }
        for (var rule : now.properties()) {
            if (isNarrower(rule.getKey(), old.path(rule.getKey()), rule.getValue())) {
                narrowed.add(path + ": " + rule.getKey());
            }
        }
        for (var field : old.path("properties").properties()) {
            JsonNode same = now.path("properties").path(field.getKey());
            compare(path + "." + field.getKey(), field.getValue(), same, narrowed);
        }
        for (String inner : List.of("items", "additionalProperties")) {
            if (old.has(inner)) {
                compare(path + "[]", old.path(inner), now.path(inner), narrowed);
            }
        }
    }

    private static boolean isNarrower(String rule, JsonNode old, JsonNode now) {
        List<JsonNode> before = old.valueStream().toList();
        List<JsonNode> after = now.valueStream().toList();
        return switch (rule) {
            case "maximum", "maxLength", "maxItems", "maxProperties" ->
                    old.isMissingNode() || now.asLong() < old.asLong();
            case "minimum", "minLength", "minItems", "minProperties" ->
                    old.isMissingNode() || now.asLong() > old.asLong();
            case "enum" -> old.isMissingNode() || !after.containsAll(before);
            case "required" -> !before.containsAll(after);
            case "pattern" -> !now.equals(old);
            default -> false;
        };
    }

    @Test
    void aStoredReportIsReadWhole() {
        assertThat(Release.stored("reports.yaml"))
                .isNotEmpty()
                .allSatisfy(stored -> {
                    Map<?, ?> spec = JSON.treeToValue(stored.path("spec"), Map.class);
                    ReportSpec read = ReportDocument.SPEC.read(spec);

                    assertThat(ReportDocument.SPEC.write(read)).isEqualTo(spec);
                });
    }

    /** Only the dump's record of a copy that may have been filled from a wiped one keeps b-3. */
    @Test
    void aDumpOfAnOldReleaseIsReadWhole() {
        Run run =
                Run.of(
                        "drain-check",
                        "b-3",
                        "--replace",
                        "--state=src/test/resources/releases/f81dc500/dump/doubtful.yaml");

        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(ExitCode.NO);
    }

    /**
     * The dump has the names of the parameters {@code type} and {@code kmsKeyId}, but no values.
     */
    @Test
    void theParameterNamesInADumpOfAReleaseAreRead() throws IOException {
        assertThat(planOfClass("type: gp3, kmsKeyId: a")).doesNotContain("would refuse");
        assertThat(planOfClass("type: gp3")).contains("its parameter kmsKeyId cannot be changed");
        assertThat(planOfClass("type: gp3, kmsKeyId: a, throughput: '250'"))
                .contains("its parameter throughput cannot be changed");
    }

    private String planOfClass(String parameters) throws IOException {
        Path manifest =
                Files.writeString(
                        folder.resolve("class.yaml"),
                        "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer, parameters: {%s}}"
                                .formatted(parameters));
        Run run =
                Run.of(
                        "plan",
                        "-f",
                        manifest.toString(),
                        "--state=src/test/resources/releases/b14bb8fa3/dump/parameters.yaml");

        assertThat(run.exitCode()).as(run.err()).isLessThanOrEqualTo(ExitCode.CANNOT_TELL);
        return run.out().replaceAll("\\s+", " ");
    }

    /** With another digest of its spec, it would count as a person's. */
    @Test
    void aGeneratedPolicyStaysGenerated() {
        assertThat(Release.stored("generated.yaml"))
                .isNotEmpty()
                .allSatisfy(stored -> {
                    DataPlacementPolicy policy = Release.decoded(stored);

                    assertThat(
                                    GeneratedMetadata.annotations(
                                            policy, policy.generatedState().orElseThrow()))
                            .isEqualTo(
                                    JSON.treeToValue(
                                            stored.at("/metadata/annotations"), Map.class));
                });
    }

    @Test
    void twoInstancesStartWithoutBeingToldOfThePage()
            throws CommandFailed, InvalidConfiguration, IOException {
        Configuration configuration =
                ConfigurationFile.read(
                        Files.writeString(
                                folder.resolve("serve.yaml"),
                                "{extender: {listen: {port: 0}}, probes: {port: 0}, warmUp: {requests: 0}, source: {state: ../../manifests/examples/demo/cluster}}"));

        try (Running one = Running.configured(configuration);
                Running other = Running.configured(configuration)) {
            assertThat(other.service().pagePort())
                    .isPositive()
                    .isNotEqualTo(one.service().pagePort());
        }
    }

    @Test
    void theReferenceListsEveryOldName() throws IOException {
        String page = Files.readString(Path.of("../../docs/how-to/upgrade-and-remove.md"));

        for (OldName name : OldName.values()) {
            assertThat(page).contains(name.old());
        }
    }
}
