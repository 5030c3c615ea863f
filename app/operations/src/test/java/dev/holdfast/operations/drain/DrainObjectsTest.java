package dev.holdfast.operations.drain;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.object.PodReader;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState.Drained;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** What a drain reads of the API server's objects, and writes to them. */
final class DrainObjectsTest {
    private static final JsonMapper JSON = new JsonMapper();

    private static Field object(String json) {
        return Field.root(JSON.readValue(json.replace('\'', '"'), Map.class));
    }

    @Test
    void aMarkIsReadAsItWasWrittenInOneConditionalPatch() {
        DrainNode bare = DrainObjects.node(object("{'metadata': {'name': 'a1'}}"), 0);
        DrainAnnotation mark =
                new DrainAnnotation(
                        "w", DrainAnnotation.Phase.Running, Instant.EPOCH, true, true, bare.life());
        DrainNode marked =
                bare.with(true, Optional.of(mark), new Drained(List.of("ns/db-0", "ns/db-1"), 60));

        Field patch =
                Field.root(
                        DrainObjects.patch(
                                object("{'metadata': {'resourceVersion': '7'}}"),
                                bare,
                                marked,
                                true));

        assertThat(patch.at("metadata").at("resourceVersion").text()).isEqualTo("7");
        assertThat(DrainObjects.node(patch, 0))
                .usingRecursiveComparison()
                .ignoringFields("name")
                .isEqualTo(marked);
    }

    @Test
    void aCordonWithAMarkThatCannotBeReadIsNotOurs() {
        for (String mark : List.of("{}", "[", "null", "7")) {
            DrainNode node =
                    DrainObjects.node(
                            object(
                                    "{'metadata': {'annotations': {'holdfast.dev/drain': '%s'}}, 'spec': {'unschedulable': true}}"
                                            .formatted(mark)),
                            0);

            assertThat(node.hasOurCordon()).isFalse();
        }
    }

    @Test
    void managedFieldsTellWhoCordoned() {
        String node =
                "{'metadata': {'managedFields': [{'manager': '%s', 'fieldsV1': {'f:spec': {'f:unschedulable': {}}}}]}}";

        assertThat(DrainObjects.node(object(node.formatted("kubectl")), 0).othersCordon()).isTrue();
        assertThat(DrainObjects.node(object(node.formatted("holdfast-drain")), 0).othersCordon())
                .isFalse();
    }

    @Test
    void podsOfDaemonSetsAndMirrorsStayAndFinishedOnesNeedNoFlag() {
        assertThat(
                        lacking(
                                "'ownerReferences': [{'kind': 'DaemonSet', 'name': 'd', 'controller': true}]",
                                "Running"))
                .isEmpty();
        assertThat(lacking("'annotations': {'kubernetes.io/config.mirror': 'x'}", "Running"))
                .isEmpty();
        assertThat(lacking("'labels': {}", "Succeeded")).isEmpty();
        assertThat(lacking("'labels': {}", "Running")).hasSize(2);
    }

    private static List<String> lacking(String metadata, String phase) {
        return KubectlFlags.lacking(
                ClusterView.EMPTY,
                List.of(
                        PodReader.read(
                                object(
                                        "{'metadata': {'name': 'p', %s}, 'spec': {'nodeName': 'a1', 'volumes': [{'name': 'data', 'emptyDir': {}}, {'name': 'logs', 'persistentVolumeClaim': {'claimName': 'c'}}]}, 'status': {'phase': '%s'}}"
                                                .formatted(metadata, phase)))),
                new DrainOptions(
                        "",
                        List.of(),
                        1,
                        1,
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        Set.of(),
                        Set.of()));
    }

    @Test
    void autoscalersLeaveANodeAloneWhileItIsInAWaveAndWhatOthersSetStays() {
        String karpenter = "karpenter.sh/do-not-disrupt";
        String autoscaler = "cluster-autoscaler.kubernetes.io/scale-down-disabled";
        Field found = object("{'metadata': {'annotations': {'%s': 'true'}}}".formatted(karpenter));
        DrainNode bare = DrainObjects.node(found, 0);
        DrainNode marked =
                bare.with(
                        true,
                        Optional.of(
                                new DrainAnnotation(
                                        "w",
                                        DrainAnnotation.Phase.Running,
                                        Instant.EPOCH,
                                        true,
                                        true,
                                        bare.life())),
                        Drained.NOBODY);

        Field begun = Field.root(DrainObjects.patch(found, bare, marked, true));
        Field ended = Field.root(DrainObjects.patch(begun, marked, bare, true));

        assertThat(annotations(begun))
                .containsEntry(autoscaler, "true")
                .doesNotContainKey(karpenter);
        assertThat(annotations(ended))
                .containsEntry(autoscaler, null)
                .containsEntry(WellKnown.DRAIN_ADDED, null)
                .doesNotContainKey(karpenter);
        assertThat(annotations(Field.root(DrainObjects.patch(found, bare, marked, false))))
                .doesNotContainKey(autoscaler);
    }

    private static Map<Object, Object> annotations(Field object) {
        return new HashMap<>(
                (Map<?, ?>) requireNonNull(object.at("metadata").at("annotations").value()));
    }
}
