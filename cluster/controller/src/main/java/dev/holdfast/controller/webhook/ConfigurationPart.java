package dev.holdfast.controller.webhook;

import dev.holdfast.policy.DataPlacementPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Entries that stand in one object.
 *
 * @param policies the keys of those that have their entries for pods here
 */
record ConfigurationPart(List<MutatingWebhook> entries, Set<String> policies) {
    /** As JSON. What etcd stores is shorter, and etcd takes 1.5 MiB. */
    static final int LONGEST = 1_500_000;

    /** So many objects the leader may write. */
    static final int MOST = 5;

    /** For each entry the API server also stores who manages which of its fields. */
    private static final int MANAGED = 1000;

    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private ConfigurationPart() {
        this(new ArrayList<>(), new HashSet<>());
    }

    private record Turn(int number, DataPlacementPolicy policy) {}

    /**
     * As few parts as hold all entries; at least one. Each namespace has its first policy in before
     * any has its second: where there is no room for all, those go without who have the most.
     *
     * @param first entries that belong to no policy
     * @param pods makes the entries of a policy, which stay together
     */
    static List<ConfigurationPart> split(
            List<MutatingWebhook> first,
            List<DataPlacementPolicy> policies,
            Function<DataPlacementPolicy, List<MutatingWebhook>> pods) {
        List<ConfigurationPart> parts = new ArrayList<>(List.of(new ConfigurationPart()));
        parts.getFirst().entries.addAll(first);
        int length = length(first);
        for (DataPlacementPolicy policy : inTurns(policies)) {
            List<MutatingWebhook> entries = pods.apply(policy);
            int more = length(entries);
            if (length + more > LONGEST) {
                if (parts.size() == MOST) {
                    continue;
                }
                parts.add(new ConfigurationPart());
                length = 0;
            }
            length += more;
            parts.getLast().entries.addAll(entries);
            if (!entries.isEmpty()) {
                parts.getLast().policies.add(policy.key());
            }
        }
        return parts;
    }

    private static int length(List<MutatingWebhook> entries) {
        return entries.stream().mapToInt(entry -> JSON.asJson(entry).length() + MANAGED).sum();
    }

    private static List<DataPlacementPolicy> inTurns(List<DataPlacementPolicy> policies) {
        Map<String, Integer> seen = new HashMap<>();
        return policies.stream()
                .map(policy -> new Turn(seen.merge(policy.namespace(), 1, Integer::sum), policy))
                .sorted(Comparator.comparingInt(Turn::number))
                .map(Turn::policy)
                .toList();
    }
}
