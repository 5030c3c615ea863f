package dev.holdfast.admission;

import dev.holdfast.policy.document.Documents;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import tools.jackson.databind.JsonNode;

/** Clusters and reviews for the tests of {@link PodWebhook}. */
abstract class PodReviews {
    static final String THREE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";

    static final String MEMBER = "/spec/containers/0/resources/%s/holdfast.dev~1member";

    static ClusterView enforced(String role) {
        return nodes().enforce(role).view();
    }

    static SmallCluster nodes() {
        return new SmallCluster().nodes("a1", "a2", "b1", "c1");
    }

    static Reviewed db0(ClusterView view) {
        return Reviewed.pod(view, Reviewed.db0("{}"));
    }

    static JsonNode yaml(String yaml) {
        return AdmissionJson.MAPPER.valueToTree(Documents.yaml("value: " + yaml)).path("value");
    }

    static final String MOUNTED =
            "volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]";
}
