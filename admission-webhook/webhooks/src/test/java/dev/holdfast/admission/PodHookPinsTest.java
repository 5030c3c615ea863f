package dev.holdfast.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** How members are pinned to the nodes with their copies, also after a restore. */
final class PodHookPinsTest extends PodReviews {
    private static SmallCluster replicated() {
        return nodes().db("db-0")
                .replicated("db-0", Amount.Word.Any, "a1", "b1")
                .enforce("replication: {factor: 3}, dataLocality: {mode: Required}");
    }

    @Test
    void aMemberWithCopiesIsPinnedToTheirNodes() {
        Reviewed pod = Reviewed.pod(replicated().view(), Reviewed.db0("spec: {" + MOUNTED + "}"));

        assertThat(pod.at("/spec/affinity/nodeAffinity"))
                .isEqualTo(
                        yaml(
                                """

                                  requiredDuringSchedulingIgnoredDuringExecution:
                                    nodeSelectorTerms:
                                    - matchFields: [{key: metadata.name, operator: In, values: [a1]}]
                                    - matchFields: [{key: metadata.name, operator: In, values: [b1]}]
                                """));
    }

    @Test
    void pinsNarrowEveryTermOfThePodsOwnAffinity() {
        String affinity =
                """
                spec:
                  %s
                  affinity:
                    podAntiAffinity: {}
                    nodeAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        nodeSelectorTerms:
                        - matchExpressions: [{key: disk, operator: In, values: [ssd]}]
                        - {}
                        - matchExpressions: [{key: disk, operator: In, values: [nvme]}]
                """
                        .formatted(MOUNTED);

        JsonNode terms =
                Reviewed.pod(replicated().view(), Reviewed.db0(affinity))
                        .at(
                                "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms");

        assertThat(terms.valueStream().map(term -> term.findValues("values").toString()))
                .containsExactly(
                        "[[\"ssd\"], [\"a1\"]]",
                        "[[\"ssd\"], [\"b1\"]]",
                        "[]",
                        "[[\"nvme\"], [\"a1\"]]",
                        "[[\"nvme\"], [\"b1\"]]");
    }

    @Test
    void anAnnotationListsThePinsThatWereAdded() {
        String named =
                "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [a1]}]}]}}}";

        assertThat(pinnedTo(MOUNTED)).isEqualTo("a1,b1");
        assertThat(pinnedTo(MOUNTED + ", " + named)).isEmpty();
    }

    private static String pinnedTo(String spec) {
        return Reviewed.pod(replicated().view(), Reviewed.db0("spec: {" + spec + "}"))
                .at("/metadata/annotations")
                .required(WellKnown.PINNED_TO)
                .asString();
    }

    @Test
    void aPodOfOpenKruiseGetsItsOverridesAndNoPin() {
        ClusterView view =
                nodes().db("db-0")
                        .replicated("db-0", Amount.Word.Any, "a1", "b1")
                        .enforce(
                                "replication: {factor: 3}, dataLocality: {mode: Required}, overrides: {labels: {l: v}}")
                        .view();
        ObjectNode review = Reviewed.db0("spec: {" + MOUNTED + "}");
        ((ObjectNode) review.at("/request/object/metadata/ownerReferences/0"))
                .put("apiVersion", "apps.kruise.io/v1beta1");

        Reviewed pod = Reviewed.pod(view, review);

        assertThat(pod.at("/metadata/labels/l").asString()).isEqualTo("v");
        assertThat(pod.at("/spec").has("affinity")).isFalse();
    }

    private static final String REQUIRED =
            "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution";

    private static ObjectNode withTerms(String terms) {
        return Reviewed.db0(
                "spec: {%s, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [%s]}}}}"
                        .formatted(MOUNTED, terms));
    }

    /** A pod that was pinned to a1 and b1, as Velero creates it in a cluster with these nodes. */
    private static Reviewed restored(ObjectNode original, String... nodes) {
        ObjectNode review = Reviewed.pod(replicated().view(), original).again(original);
        ((ObjectNode) review.at("/request/object/metadata")).remove("ownerReferences");
        ClusterView view = new SmallCluster().nodes(nodes).enforce(THREE).view();
        Reviewed pod = Reviewed.pod(view, review);
        assertThat(Reviewed.pod(view, pod.again(review)).patch()).isEmpty();
        return pod;
    }

    @Test
    void aRestoredPodLosesPinsToNodesThatDoNotExistAndKeepsItsOwnAffinity() {
        ObjectNode plain = Reviewed.db0("spec: {" + MOUNTED + "}");
        ObjectNode choosy =
                withTerms(
                        "{matchExpressions: [{key: disk, operator: Exists}]}, {}, {matchFields: [{key: metadata.name, operator: NotIn, values: [a9]}]}");

        assertThat(restored(plain, "a7", "b7").at(REQUIRED).isMissingNode()).isTrue();
        assertThat(restored(choosy, "a7", "b7").at(REQUIRED))
                .isEqualTo(choosy.at("/request/object" + REQUIRED));
        assertThat(restored(plain, "a7", "b1").at(REQUIRED).toString()).contains("b1");
    }

    @Test
    void aTemplateMayNameANodeThatIsStillToCome() {
        ObjectNode review =
                withTerms("{matchFields: [{key: metadata.name, operator: In, values: [later]}]}");

        Reviewed once = Reviewed.pod(enforced(THREE), review);
        Reviewed twice = Reviewed.pod(enforced(THREE), once.again(review));

        assertThat(twice.at(REQUIRED)).isEqualTo(review.at("/request/object" + REQUIRED));
    }

    @Test
    void aRestoredPodLosesItsLeaderMark() {
        String labels = "{holdfast.dev/role: leader, holdfast.dev/current: 'true', other: y}";

        Reviewed pod =
                Reviewed.pod(
                        enforced(THREE), Reviewed.db0("metadata: {labels: %s}".formatted(labels)));

        assertThat(pod.at("/metadata/labels").propertyNames())
                .contains("other")
                .doesNotContain("holdfast.dev/role", "holdfast.dev/current");
    }

    @Test
    void aRestoredPodLosesItsFormerDomains() {
        String zone = "{topology.holdfast.dev/zone: x, other: y}";

        Reviewed pod =
                Reviewed.pod(
                        enforced(THREE),
                        Reviewed.db0(
                                "metadata: {labels: %s, annotations: %s}".formatted(zone, zone)));

        assertThat(pod.at("/metadata/annotations")).isEqualTo(yaml("{other: y}"));
        assertThat(pod.at("/metadata/labels").propertyNames())
                .contains("other")
                .doesNotContain("topology.holdfast.dev/zone");
    }
}
