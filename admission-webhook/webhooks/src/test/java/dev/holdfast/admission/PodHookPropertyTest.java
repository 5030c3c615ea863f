package dev.holdfast.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Random pods and policies: what the patch touches, and that a second one is empty. */
final class PodHookPropertyTest {
    private static final Pattern TOUCHED =
            Pattern.compile(
                    "/metadata/(labels|annotations)(/.+)?"
                            + "|/spec/(schedulerName|topologySpreadConstraints.*|affinity.*)"
                            + "|/spec/containers/\\d/(image|args.*|env.*|envFrom.*|resources.*)");

    private static final List<String> LABELS =
            List.of("app", "role", "a/b~c", "holdfast.dev/policy", "shard", "~1", "/");

    static IntStream seeds() {
        return IntStream.range(0, 500);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aPatchTouchesOnlyWhatItMayAndIsEmptyTheSecondTime(int seed) {
        Random random = new Random(seed);
        ClusterView view = view(random);
        ObjectNode review = Reviewed.db0(pod -> change(pod, random));

        Reviewed once = Reviewed.pod(view, review);
        Reviewed twice = Reviewed.pod(view, once.again(review));

        assertThat(once.patch().findValuesAsString("path"))
                .allSatisfy(path -> assertThat(path).matches(TOUCHED));
        assertThat(once.patch().findValuesAsString("op")).doesNotContain("remove");
        assertThat(twice.patch()).isEmpty();
        assertThat(once.at("/spec/containers").size())
                .isEqualTo(review.at("/request/object/spec/containers").size());
        assertNobodyLosesAnything(review.at("/request/object/spec"), once.at("/spec"));
    }

    /** Other injectors' variables and constraints are still there. */
    private static void assertNobodyLosesAnything(JsonNode before, JsonNode after) {
        for (String list : List.of("topologySpreadConstraints", "tolerations", "volumes")) {
            assertThat(after.path(list)).containsAll(before.path(list));
        }
        for (int i = 0; i < before.path("containers").size(); i++) {
            assertThat(after.at("/containers/" + i + "/env").findValuesAsString("name"))
                    .containsAll(before.at("/containers/" + i + "/env").findValuesAsString("name"));
        }
    }

    private static ClusterView view(Random random) {
        SmallCluster cluster = new SmallCluster().nodes("a1", "a2", "b1", "c1").db("db-0");
        if (random.nextBoolean()) {
            cluster.replicated("db-0", Amount.Word.Any, "a1", "b1");
        }
        String overrides =
                "overrides: {labels: {%s: x}, annotations: {'~/': y}, containers: [{name: c, image: i, args: [a], env: [{name: E, value: v}], envFrom: [{prefix: p}], resources: {limits: {cpu: 2}}}]}"
                        .formatted(pick(random, "role", "tier", "shard"));
        return cluster.policy(
                        "p",
                        """
                        {enforcement: %s, selector: {matchLabels: {app: db}}, roles: [
                          {name: a, %s replication: {%s, factor: 3}, dataLocality: {mode: %s}, spread: [{domain: zone, mode: %s, max: 2}], %s},
                          {name: b, selector: {matchExpressions: [{key: role, operator: %s}]}, replication: {factor: 2}, %s}]}
                        """
                                .formatted(
                                        pick(random, "Warn", "Enforce"),
                                        pick(random, "members: {ordinals: 0-2},", ""),
                                        pick(random, "by: Any", "by: Labels, labels: [shard]"),
                                        pick(random, "Required", "Preferred"),
                                        pick(random, "Required", "Preferred", "Auto"),
                                        pick(random, overrides, "overrides: {}"),
                                        pick(random, "Exists", "DoesNotExist"),
                                        pick(random, overrides, "overrides: {}")))
                .view();
    }

    private static void change(ObjectNode pod, Random random) {
        ObjectNode metadata = pod.withObjectProperty("metadata");
        ObjectNode spec = pod.withObjectProperty("spec");
        ObjectNode labels = metadata.withObjectProperty("labels");
        LABELS.stream()
                .filter(_ -> random.nextInt(3) == 0)
                .forEach(key -> labels.put(key, pick(random, "db", "x")));
        if (random.nextInt(4) > 0) {
            labels.put("app", "db");
        }
        if (random.nextInt(4) == 0) {
            metadata.remove(pick(random, "labels", "ownerReferences"));
        }
        if (random.nextBoolean()) {
            spec.set(
                    "volumes",
                    AdmissionJson.MAPPER.readTree(
                            "[{\"name\":\"data\",\"persistentVolumeClaim\":{\"claimName\":\"data-db-0\"}}]"));
        }
        if (random.nextBoolean()) {
            spec.withArrayProperty("topologySpreadConstraints")
                    .addObject()
                    .put("topologyKey", pick(random, "kubernetes.io/hostname", "example.org/rack"));
        }
        if (random.nextBoolean()) {
            ArrayNode terms =
                    spec.withObjectProperty("affinity")
                            .withObjectProperty("nodeAffinity")
                            .withObjectProperty("requiredDuringSchedulingIgnoredDuringExecution")
                            .withArrayProperty("nodeSelectorTerms");
            for (int i = random.nextInt(3); i >= 0; i--) {
                terms.addObject()
                        .withArrayProperty("matchExpressions")
                        .addObject()
                        .put("key", "disk" + i)
                        .put("operator", "Exists");
            }
        }
        ArrayNode containers = spec.withArrayProperty("containers");
        if (random.nextBoolean()) {
            containers.insertObject(0).put("name", "injected");
        }
        containers.forEach(each -> {
            if (random.nextBoolean()) {
                ((ObjectNode) each)
                        .withArrayProperty("env")
                        .addObject()
                        .put("name", pick(random, "E", "F"));
            }
        });
        if (random.nextInt(4) == 0) {
            spec.remove("schedulerName");
        }
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
