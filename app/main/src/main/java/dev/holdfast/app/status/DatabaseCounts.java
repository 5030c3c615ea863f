package dev.holdfast.app.status;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.controller.status.Availability;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.document.PolicyDecoder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the statuses of all policies say about their databases. The lists have the sorted {@code
 * namespace/name} of policies.
 *
 * @param stopped those with data that cannot be read or written
 * @param atRisk those that serve and miss a goal
 */
record DatabaseCounts(int count, List<String> stopped, List<String> atRisk) {
    /** Lists the policies. Empty if there are none, or the user may not list them. */
    static Optional<DatabaseCounts> read(KubernetesClient client) {
        SortedMap<String, PolicyStatus> statuses = new TreeMap<>();
        try {
            ListRequest.of(Kinds.POLICY, "")
                    .all(
                            client,
                            policy -> {
                                ObjectId id = ObjectId.of(policy);
                                PolicyDecoder.status(policy)
                                        .ifPresent(status ->
                                                statuses.put(
                                                        id.namespace() + "/" + id.name(), status));
                            });
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isForbidden(e)) {
                throw e;
            }
        }
        return statuses.isEmpty() ? Optional.empty() : Optional.of(of(statuses));
    }

    static DatabaseCounts of(SortedMap<String, PolicyStatus> statuses) {
        List<String> stopped = new ArrayList<>();
        List<String> atRisk = new ArrayList<>();
        statuses.forEach((key, status) -> {
            Availability now = Availability.in(status).orElse(Availability.NotKnown);
            if (now == Availability.Stopped) {
                stopped.add(key);
            } else if ((now == Availability.Serving || now == Availability.NotKnown)
                    && status.state().equals(Optional.of(Result.FAIL))) {
                atRisk.add(key);
            }
        });
        return new DatabaseCounts(statuses.size(), stopped, atRisk);
    }
}
