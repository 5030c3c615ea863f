package dev.holdfast.controller.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Holdfast changes no annotation of somebody else. */
final class HintedPodsTest {
    private static final String KARPENTER = "karpenter.sh/do-not-disrupt";
    private static final String AUTOSCALER = "cluster-autoscaler.kubernetes.io/safe-to-evict";

    private static ObjectMetaBuilder marked(String label, String karpenter) {
        return new ObjectMetaBuilder()
                .addToLabels(WellKnown.MARKS, label)
                .addToAnnotations(KARPENTER, karpenter)
                .addToAnnotations(AUTOSCALER, "false");
    }

    private static Map<String, String> removed(ObjectMetaBuilder pod) {
        ObjectMeta patch = removing(pod.build()).orElseThrow();
        assertThat(patch.getLabels()).containsExactly(entry(WellKnown.MARKS, null));
        return patch.getAnnotations();
    }

    private static ManagedFieldsEntry writer(String annotation, String label) {
        FieldsV1 fields = new FieldsV1();
        fields.setAdditionalProperty(
                "f:metadata",
                Map.of(
                        "f:annotations", Map.of("f:" + annotation, Map.of()),
                        "f:labels", Map.of("f:" + label, Map.of())));
        return new ManagedFieldsEntryBuilder().withFieldsV1(fields).build();
    }

    @Test
    void onePatchWritesBothMarksAndSaysSo() {
        ObjectMeta patch =
                adding(new ObjectMetaBuilder().withResourceVersion("7").build()).orElseThrow();
        assertThat(patch.getAnnotations())
                .isEqualTo(Map.of(KARPENTER, "true", AUTOSCALER, "false"));
        assertThat(patch.getLabels()).isEqualTo(Map.of(WellKnown.MARKS, "both"));
        assertThat(patch.getResourceVersion()).isEqualTo("7");
    }

    @Test
    void aValueThatWasThereIsNeitherWrittenNorRemoved() {
        ObjectMeta patch =
                adding(new ObjectMetaBuilder().addToAnnotations(KARPENTER, "false").build())
                        .orElseThrow();
        assertThat(patch.getAnnotations()).containsOnlyKeys(AUTOSCALER);
        assertThat(patch.getLabels()).containsValue("cluster-autoscaler");
        assertThat(removed(marked("cluster-autoscaler", "true"))).containsOnlyKeys(AUTOSCALER);
        assertThat(removed(marked("none", "true"))).isEmpty();
    }

    @Test
    void aValueThatSomebodyWroteLaterStays() {
        assertThat(removed(marked("both", "false"))).containsOnlyKeys(AUTOSCALER);
        assertThat(
                        removed(
                                marked("both", "true")
                                        .addToManagedFields(
                                                writer(AUTOSCALER, WellKnown.MARKS),
                                                writer(KARPENTER, "team"))))
                .containsOnlyKeys(AUTOSCALER);
    }

    @Test
    void aStaleViewCausesNoWrite() {
        assertThat(adding(marked("both", "true").build())).isEmpty();
        assertThat(removing(new ObjectMeta())).isEmpty();
    }

    @Test
    void karpentersHintComesAndGoesAlone() {
        ObjectMeta fewer =
                HintedPods.change(marked("both", "true").build(), HintNeed.UNTIL_NEW_NODE.hints())
                        .orElseThrow();
        ObjectMeta more =
                adding(marked("cluster-autoscaler", "").removeFromAnnotations(KARPENTER).build())
                        .orElseThrow();

        assertThat(fewer.getAnnotations()).containsExactly(entry(KARPENTER, null));
        assertThat(fewer.getLabels()).containsValue("cluster-autoscaler");
        assertThat(more.getAnnotations()).containsExactly(entry(KARPENTER, "true"));
        assertThat(more.getLabels()).containsValue("both");
    }

    private static Optional<ObjectMeta> adding(ObjectMeta pod) {
        return HintedPods.change(pod, HintNeed.NEEDED.hints());
    }

    private static Optional<ObjectMeta> removing(ObjectMeta pod) {
        return HintedPods.change(pod, Set.of());
    }
}
