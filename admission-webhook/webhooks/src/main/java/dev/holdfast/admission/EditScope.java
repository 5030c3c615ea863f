package dev.holdfast.admission;

import java.util.Comparator;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * How much may be written on a pod, by its owner. An operator that makes pods itself compares the
 * live pod with the one that it wants, and replaces it again and again if a webhook changed what it
 * compares. The module's README says what each operator compares.
 */
enum EditScope {
    /** The member label and schedulerName: for owners that are not in the list. */
    LEAST,
    /** Also the member resource and topologySpreadConstraints. */
    COMMON,
    /** Also the variables of {@code expose} and the role's overrides. */
    CONTAINERS,
    /**
     * Also node affinity. It becomes wrong when copies move, and the leader replaces such a pod
     * only for a StatefulSet of Kubernetes itself.
     */
    ALL;

    private static final String STATEFUL_SET = "StatefulSet";

    /** API groups of owners that compare neither resources that they do not set nor constraints. */
    static final Set<String> KNOWN =
            Set.of(
                    "core",
                    "apps",
                    "batch",
                    "apps.kruise.io",
                    "postgresql.cnpg.io",
                    "planetscale.com",
                    "workloads.kubeblocks.io",
                    "core.strimzi.io",
                    "core.pingcap.com",
                    "apps.foundationdb.org",
                    "database.arangodb.com",
                    "oceanbase.oceanbase.com");

    /** What may be written on this pod. */
    static EditScope of(JsonNode pod) {
        return pod.path("metadata")
                .path("ownerReferences")
                .valueStream()
                .map(EditScope::ofOwner)
                .min(Comparator.naturalOrder())
                .orElse(COMMON);
    }

    private static EditScope ofOwner(JsonNode owner) {
        String version = owner.path("apiVersion").asString("");
        int slash = version.indexOf('/');
        String group = slash < 0 ? "core" : version.substring(0, slash);
        if (!KNOWN.contains(group)) {
            return LEAST;
        }
        if (!owner.path("kind").asString("").equals(STATEFUL_SET)) {
            return COMMON;
        }
        return group.equals("apps") ? ALL : CONTAINERS;
    }

    /** Whether this allows all that the other does. */
    boolean allows(EditScope other) {
        return compareTo(other) >= 0;
    }
}
