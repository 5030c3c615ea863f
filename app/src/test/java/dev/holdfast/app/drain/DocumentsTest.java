package dev.holdfast.app.drain;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Release;
import dev.holdfast.cluster.object.Field;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.NodeState.Drained;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What a drain reads of the API server's objects, and writes to them. */
final class DocumentsTest {
    private static final JsonMapper JSON = new JsonMapper();

    private static Field object(String json) {
        return Field.root(JSON.readValue(json.replace('\'', '"'), Map.class));
    }

    @Test
    void aMarkIsReadAsItWasWrittenInOneConditionalPatch() {
        Node bare = Documents.node(object("{'metadata': {'name': 'a1'}}"), 0);
        Mark mark = new Mark("w", Mark.Phase.Running, Instant.EPOCH, true, true, bare.life());
        Node marked =
                bare.with(true, Optional.of(mark), new Drained(List.of("ns/db-0", "ns/db-1"), 60));

        Field patch =
                Field.root(
                        Documents.patch(
                                object("{'metadata': {'resourceVersion': '7'}}"),
                                bare,
                                marked,
                                true));

        assertThat(patch.at("metadata").at("resourceVersion").text()).isEqualTo("7");
        assertThat(Documents.node(patch, 0))
                .usingRecursiveComparison()
                .ignoringFields("name")
                .isEqualTo(marked);
    }

    @Test
    void whatTheDrainOfAReleaseStoredIsReadWhole() {
        assertThat(Release.stored("drain.yaml"))
                .isNotEmpty()
                .allSatisfy(stored -> {
                    JsonNode notes = stored.at("/metadata/annotations");
                    if (stored.path("kind").asString().equals("Lease")) {
                        String journal = notes.path(WellKnown.DRAIN).asString();
                        assertThat(unzipped(LeaseJournal.encode(LeaseJournal.decode(journal))))
                                .isEqualTo(unzipped(journal));
                    } else {
                        Node node =
                                Documents.node(Field.root(JSON.treeToValue(stored, Map.class)), 0);
                        JsonNode patch =
                                JSON.valueToTree(
                                        Documents.patch(Field.root(Map.of()), node, node, false));
                        assertThat(notes.properties())
                                .filteredOn(note -> note.getKey().startsWith("holdfast.dev/"))
                                .hasSameElementsAs(patch.at("/metadata/annotations").properties());
                    }
                });
    }

    private static JsonNode unzipped(String text) throws IOException {
        return JSON.readTree(
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text))));
    }

    @Test
    void aCordonWithAMarkThatCannotBeReadIsNotOurs() {
        for (String mark : List.of("{}", "[", "null", "7")) {
            Node node =
                    Documents.node(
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

        assertThat(Documents.node(object(node.formatted("kubectl")), 0).othersCordon()).isTrue();
        assertThat(Documents.node(object(node.formatted("holdfast-drain")), 0).othersCordon())
                .isFalse();
    }

    @Test
    void podsOfDaemonSetsAndMirrorsStayAndFinishedOnesNeedNoFlag() {
        assertThat(
                        Documents.occupant(
                                        object(
                                                "{'metadata': {'ownerReferences': [{'kind': 'DaemonSet', 'controller': true}]}}"))
                                .stays())
                .isTrue();
        assertThat(
                        Documents.occupant(
                                        object(
                                                "{'metadata': {'annotations': {'kubernetes.io/config.mirror': 'x'}}}"))
                                .stays())
                .isTrue();
        assertThat(Documents.occupant(object("{'status': {'phase': 'Succeeded'}}")).harmless())
                .isTrue();
        assertThat(Documents.occupant(object("{'spec': {'volumes': [{'emptyDir': {}}]}}")))
                .matches(pod -> pod.emptyDir() && pod.unowned() && !pod.harmless() && !pod.stays());
    }

    @Test
    void autoscalersLeaveANodeAloneWhileItIsInAWaveAndWhatOthersSetStays() {
        String karpenter = "karpenter.sh/do-not-disrupt";
        String autoscaler = "cluster-autoscaler.kubernetes.io/scale-down-disabled";
        Field found = object("{'metadata': {'annotations': {'%s': 'true'}}}".formatted(karpenter));
        Node bare = Documents.node(found, 0);
        Node marked =
                bare.with(
                        true,
                        Optional.of(
                                new Mark(
                                        "w",
                                        Mark.Phase.Running,
                                        Instant.EPOCH,
                                        true,
                                        true,
                                        bare.life())),
                        Drained.NOBODY);

        Field begun = Field.root(Documents.patch(found, bare, marked, true));
        Field ended = Field.root(Documents.patch(begun, marked, bare, true));

        assertThat(annotations(begun))
                .containsEntry(autoscaler, "true")
                .doesNotContainKey(karpenter);
        assertThat(annotations(ended))
                .containsEntry(autoscaler, null)
                .containsEntry(WellKnown.DRAIN_ADDED, null)
                .doesNotContainKey(karpenter);
        assertThat(annotations(Field.root(Documents.patch(found, bare, marked, false))))
                .doesNotContainKey(autoscaler);
    }

    private static Map<Object, Object> annotations(Field object) {
        return new HashMap<>(
                (Map<?, ?>) requireNonNull(object.at("metadata").at("annotations").value()));
    }
}
