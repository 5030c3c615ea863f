package dev.holdfast.controller.autoscaler;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.PodState;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An annotation by which a pod asks one autoscaler to leave its node alone. */
enum AutoscalerHint {
    KARPENTER("karpenter", "karpenter.sh/do-not-disrupt", "true"),
    CLUSTER_AUTOSCALER(
            "cluster-autoscaler", "cluster-autoscaler.kubernetes.io/safe-to-evict", "false");

    private static final String BOTH = "both";
    private static final String NONE = "none";

    private final String autoscaler;
    final String key;
    final String value;

    AutoscalerHint(String autoscaler, String key, String value) {
        this.autoscaler = autoscaler;
        this.key = key;
        this.value = value;
    }

    /** The value of the label {@link WellKnown#MARKS} of a pod on which Holdfast wrote these. */
    static String label(List<AutoscalerHint> written) {
        if (written.isEmpty()) {
            return NONE;
        }
        return written.size() == 1 ? written.getFirst().autoscaler : BOTH;
    }

    /** Those that a value of that label names. */
    static List<AutoscalerHint> of(String label) {
        return Arrays.stream(values())
                .filter(mark -> label.equals(BOTH) || label.equals(mark.autoscaler))
                .toList();
    }

    /**
     * Returns whether a pod of the view needs no write to have these hints. The view keeps only
     * Karpenter's annotation.
     */
    static boolean areOn(PodState pod, Set<AutoscalerHint> wanted) {
        @Nullable String label = pod.labels().get(WellKnown.MARKS);
        if (label == null || wanted.isEmpty()) {
            return label == null && wanted.isEmpty();
        }
        boolean written = of(label).contains(KARPENTER);
        return wanted.contains(KARPENTER)
                ? written || pod.annotations().containsKey(KARPENTER.key)
                : !written;
    }
}
