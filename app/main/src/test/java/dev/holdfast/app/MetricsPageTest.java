package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.metrics.DatabaseGauges;
import dev.holdfast.controller.metrics.KeptNodesGauge;
import dev.holdfast.controller.metrics.LocalityGauge;
import dev.holdfast.controller.metrics.ServiceLevels;
import dev.holdfast.controller.status.MoveNotes;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reference of metrics against the source: no running instance has every metric. */
final class MetricsPageTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(holdfast_\\w+)` \\| (\\w+) \\|");

    /** The type of a meter, and the expression of its name. */
    private static final Pattern BUILDER =
            Pattern.compile(
                    "\\b(\\w*(?:Gauge|Counter|Timer|Summary))\\s*\\.builder\\(\\s*([^,\\n]+?)(?:,|\\)(?=\\s))");

    private static final Pattern SERVICE = Pattern.compile("\\bString SERVICE = \"(\\w+)\"");

    private final String source = productSource();
    private final List<String> services =
            SERVICE.matcher(source).results().map(found -> found.group(1)).toList();

    @Test
    void thePageNamesEveryMetricWithItsTypeAndNoOther() throws IOException {
        Map<String, String> documented =
                ROW.matcher(Files.readString(ROOT.resolve("docs/reference/metrics.md")))
                        .results()
                        .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2)));

        assertThat(documented).isNotEmpty().containsExactlyInAnyOrderEntriesOf(registered());
    }

    @Test
    void everyMeterIsMadeByABuilderSoThatThisTestFindsIt() {
        assertThat(
                        Pattern.compile("\\.(counter|gauge\\w*|timer|summary)\\(\\s*\"")
                                .matcher(source)
                                .results()
                                .map(MatchResult::group))
                .isEmpty();
    }

    /** The types of the metrics by their names, as Prometheus is told them. */
    private Map<String, String> registered() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        for (MatchResult builder : BUILDER.matcher(source).results().toList()) {
            names(builder.group(2)).forEach(name -> register(builder.group(1), name, registry));
        }
        addCollectors(registry);
        return Pattern.compile("(?m)^# TYPE (\\w+) (\\w+)$")
                .matcher(registry.scrape())
                .results()
                .collect(Collectors.toMap(type -> type.group(1), type -> type.group(2)));
    }

    /** The series of policies are made at each scrape, so they need a policy. */
    private static void addCollectors(PrometheusMeterRegistry registry) {
        Map<String, Object> policy =
                Map.of(
                        "apiVersion",
                        "holdfast.dev/v1alpha1",
                        "kind",
                        "DataPlacementPolicy",
                        "metadata",
                        Map.of("name", "db", "namespace", "db"),
                        "spec",
                        Map.of(
                                "selector",
                                Map.of("matchLabels", Map.of("app", "db")),
                                "roles",
                                List.of(Map.of("replication", Map.of("factor", 3)))));
        ClusterView view =
                ClusterView.EMPTY.apply(
                        new Change.PolicyPut(
                                ((DecodedPolicy.Ok) PolicyDecoder.decode(policy)).policy()));
        PolicyStatus status =
                PolicyDecoder.status(Map.of("status", Map.of("observedGeneration", 1)))
                        .orElseThrow();
        DatabaseGauges gauges = new DatabaseGauges(Map.of("db/db", status));
        gauges.lead(view);
        ServiceLevels levels = new ServiceLevels(_ -> Optional.empty(), Set::of, () -> 0);
        levels.changed(
                new LeaderTask.Changed(ClusterView.EMPTY, view, Set.of("db"), Set.of(), Set.of()));
        registry.getPrometheusRegistry().register(gauges);
        registry.getPrometheusRegistry().register(levels);
        LocalityGauge locality = new LocalityGauge(new MoveNotes());
        locality.lead(
                new SmallCluster()
                        .nodes("a1")
                        .db("db-0@a1")
                        .replicated("db-0", Amount.Word.One, "a1")
                        .view());
        registry.getPrometheusRegistry().register(locality);
        registry.getPrometheusRegistry()
                .register(new KeptNodesGauge(() -> Map.of("db/db-0", "a1")));
    }

    private static void register(String type, String name, PrometheusMeterRegistry registry) {
        switch (type) {
            case "Gauge", "MultiGauge" -> Gauge.builder(name, () -> 0).register(registry);
            case "Counter", "FunctionCounter" -> Counter.builder(name).register(registry);
            case "Timer" ->
                    Timer.builder(name)
                            .serviceLevelObjectives(Duration.ofSeconds(1))
                            .register(registry);
            default -> throw new AssertionError("teach this test the meter " + type);
        }
    }

    private List<String> names(String expression) {
        assertThat(expression)
                .as("a name that this test can read")
                .matches("\"[a-z.]+\"( \\+ service \\+ \"[a-z.]+\")?");
        return services.stream()
                .map(service -> expression.replace(" + service + ", service).replace("\"", ""))
                .distinct()
                .toList();
    }

    private static String productSource() {
        StringBuilder source = new StringBuilder();
        try (Stream<Path> modules = Files.walk(ROOT, 2)) {
            for (Path module : modules.toList()) {
                Path main = module.resolve("src/main/java");
                if (Files.isDirectory(main) && !module.startsWith(ROOT.resolve("testing"))) {
                    append(main, source);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return source.toString();
    }

    private static void append(Path folder, StringBuilder source) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
                source.append(Files.readString(file));
            }
        }
    }
}
