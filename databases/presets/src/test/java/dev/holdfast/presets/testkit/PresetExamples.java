package dev.holdfast.presets.testkit;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.discovery.PresetMode;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.generate.Init;
import dev.holdfast.presets.recognition.PolicyTree;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The databases of {@code databases.yaml} as clusters, and what their goals come to. */
public final class PresetExamples {

    public static final YAMLMapper YAML = new YAMLMapper();
    public static final Map<String, String> CASSANDRA =
            Map.of(
                    "cassandra.datastax.com/cluster", "shop",
                    "cassandra.datastax.com/datacenter", "dc1");

    private PresetExamples() {}

    /**
     * A database as its operator labels it, and what it survives.
     *
     * @param resource what its resource has on the page about it, by paths
     */
    public record Example(
            String preset,
            List<Pods> pods,
            Map<String, List<String>> survives,
            Map<String, String> resource) {
        @Override
        public String toString() {
            return preset;
        }
    }

    /** Pods with the same labels. */
    public record Pods(
            String on, Map<String, String> labels, int volumes, Optional<String> prefix) {}

    public static List<Example> examples() throws IOException {
        try (InputStream in = PresetExamples.class.getResourceAsStream("databases.yaml")) {
            return YAML.readValue(requireNonNull(in), new TypeReference<List<Example>>() {});
        }
    }

    public static Example example(String preset) throws IOException {
        return examples().stream()
                .filter(example -> example.preset().equals(preset))
                .findFirst()
                .orElseThrow();
    }

    public static SmallCluster nodes() {
        return new SmallCluster("db").nodes("a1", "a2", "a3", "b1", "b2", "b3", "c1", "c2", "c3");
    }

    public static ClusterView cluster(Example example) {
        SmallCluster cluster = nodes();
        for (int group = 0; group < example.pods().size(); group++) {
            Pods pods = example.pods().get(group);
            String[] on = pods.on().split(" ", -1);
            for (int i = 0; i < on.length; i++) {
                String name = pods.prefix().orElse("set" + group) + "-" + i;
                cluster.pod(name, on[i], pods.labels());
                for (int volume = 0; volume < pods.volumes(); volume++) {
                    cluster.local(name, on[i]);
                }
            }
        }
        return cluster.view();
    }

    public static Map<String, List<String>> results(ClusterView view, PolicyMembers policy) {
        Map<String, List<String>> results = new TreeMap<>();
        for (RoleReport role : Survival.of(view, policy)) {
            results.put(
                    role.name(), role.goals().stream().map(goal -> goal.result().name()).toList());
        }
        return results;
    }

    public static List<PolicyMembers> policies(ClusterView view) {
        List<PolicyMembers> policies = new ArrayList<>();
        view.forEachPolicy(policies::add);
        return policies;
    }

    /** The resource of an example's database has these values at these paths. */
    public static PresetResources having(Example example, Map<String, String> values) {
        return having(example.pods().getFirst().labels().values(), values);
    }

    /** The same for the resources with some names. */
    public static PresetResources having(Collection<String> names, Map<String, String> values) {
        Map<String, Object> object = Map.of();
        for (Map.Entry<String, String> field : values.entrySet()) {
            Object tree = field.getValue();
            for (ValuePath.Step step : ValuePath.of(field.getKey()).steps().reversed()) {
                tree =
                        switch (step) {
                            case ValuePath.Step.Name(String name) -> Map.of(name, tree);
                            case ValuePath.Step.First(String name, String value) ->
                                    PolicyTree.merged(Map.of(name, value), (Map<?, ?>) tree);
                        };
            }
            object = PolicyTree.merged(object, (Map<?, ?>) tree);
        }
        Map<String, Map<?, ?>> all = new TreeMap<>();
        for (String name : names) {
            all.put(name, object);
        }
        return (_, _) -> Optional.of(all);
    }

    /** What {@code holdfast init} prints for a cluster. */
    public static String printedPolicies(ClusterView view, PresetResources resources) {
        return Init.of(
                        view,
                        Presets.builtIn(),
                        resources,
                        PresetMode.ALL,
                        _ -> true,
                        Enforcement.Warn)
                .text();
    }
}
