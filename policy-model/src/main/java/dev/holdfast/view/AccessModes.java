package dev.holdfast.view;

import java.util.List;

/** What the {@code accessModes} of a claim or a volume say about its nodes. */
public enum AccessModes {
    /** None are given, as in a dump of 0.4.0. */
    UNKNOWN,
    ONE_POD,
    ONE_NODE,
    MANY_NODES;

    /** As Kubernetes' attach controller reads them: one mode for many nodes is enough. */
    public static AccessModes of(List<String> modes) {
        if (modes.isEmpty()) {
            return UNKNOWN;
        }
        if (modes.contains("ReadWriteOncePod")) {
            return ONE_POD;
        }
        return modes.contains("ReadWriteMany") || modes.contains("ReadOnlyMany")
                ? MANY_NODES
                : ONE_NODE;
    }
}
