package dev.holdfast.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PendingPolicy;
import dev.holdfast.view.ViewState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Which pods are members, and of which role. */
final class PodHookMembersTest extends PodReviews {
    private static final String MASTERS_AND_DATA =
            """
            {enforcement: Enforce, selector: {matchLabels: {app: db}}, roles: [
              {name: masters, members: {ordinals: 0-2}, replication: {factor: 3}, survive: [{lose: {zone: 1}}],
               overrides: {labels: {example.org/role: master}, annotations: {a/b~c: x},
                 containers: [{name: c, image: db:2, args: [--master], env: [{name: ROLE, value: master}],
                   envFrom: [{secretRef: {name: m}}], resources: {limits: {cpu: 1, memory: 1Gi}}}]}},
              {name: data, selector: {matchExpressions: [{key: example.org/role, operator: DoesNotExist}]},
               replication: {factor: 2}, overrides: {containers: [{name: c, args: [--data]}, {name: gone}]}}]}
            """;

    @Test
    void theFirstPodsOfOneStatefulSetAreMastersAndTheOthersHoldData() {
        ClusterView view = nodes().policy("p", MASTERS_AND_DATA).view();

        Reviewed master = db0(view);
        Reviewed data =
                Reviewed.pod(
                        view,
                        Reviewed.db0(
                                "metadata: {name: db-3, labels: {apps.kubernetes.io/pod-index: '3'}}"));

        assertThat(master.at("/spec/containers/0/image").asString()).isEqualTo("db:2");
        assertThat(master.at("/spec/containers/0/args")).isEqualTo(yaml("[--master]"));
        assertThat(master.at("/spec/containers/0/env"))
                .isEqualTo(yaml("[{name: ROLE, value: master}]"));
        assertThat(master.at("/spec/containers/0/resources"))
                .isEqualTo(
                        yaml(
                                "{limits: {cpu: '1', memory: 1Gi, holdfast.dev/member: '0'}, requests: {cpu: '1', memory: 1Gi, holdfast.dev/member: '0'}}"));
        assertThat(master.at("/metadata/labels/example.org~1role").asString()).isEqualTo("master");
        assertThat(master.at("/metadata/annotations/a~1b~0c").asString()).isEqualTo("x");
        assertThat(master.at("/spec/topologySpreadConstraints/0/labelSelector/matchExpressions"))
                .isEqualTo(
                        yaml(
                                "[{key: apps.kubernetes.io/pod-index, operator: In, values: ['0', '1', '2']}]"));
        assertThat(data.at("/spec/containers/0/image").asString()).isEqualTo("x");
        assertThat(data.at("/spec/containers/0/args")).isEqualTo(yaml("[--data]"));
        assertThat(data.warnings())
                .containsExactly(
                        "the policy's overrides name the container gone, which the pod does not have");
    }

    @Test
    void anOverridesLabelMayGiveThePodAnotherRole() {
        String spec =
                """
                {selector: {matchLabels: {app: db}}, roles: [
                  {name: voters, selector: {matchLabels: {vote: 'yes'}}, replication: {factor: 3},
                   overrides: {containers: [{name: c, args: [--vote]}]}},
                  {name: first, members: {ordinals: '0'}, replication: {factor: 1}, overrides: {labels: {vote: 'yes'}}}]}
                """;
        ClusterView view = nodes().policy("p", spec).view();
        ObjectNode review = Reviewed.db0("{}");

        Reviewed pod = Reviewed.pod(view, review);

        assertThat(pod.at("/spec/containers/0/args")).isEqualTo(yaml("[--vote]"));
        assertThat(Reviewed.pod(view, pod.again(review)).patch()).isEmpty();
    }

    @Test
    void aPodWithoutAPolicyIsAllowedAsItIs() {
        Reviewed pod =
                Reviewed.pod(enforced(THREE), Reviewed.db0("metadata: {labels: {app: other}}"));

        assertThat(pod.patch()).isEmpty();
        assertThat(pod.answer().outcome()).isEqualTo(WebhookOutcome.ALLOWED);
    }

    @Test
    void aPodWithoutARoleIsAllowedWithAWarning() {
        Reviewed pod = db0(enforced("selector: {matchLabels: {a: b}}, replication: {factor: 3}"));

        assertThat(pod.patch()).isEmpty();
        assertThat(pod.warnings())
                .containsExactly(
                        "policy ns/p selects this pod, but none of its roles does; it is not protected");
    }

    @Test
    void aPodWithAGeneratedNameIsAMember() {
        ObjectNode review =
                Reviewed.db0(pod -> {
                    pod.withObjectProperty("metadata").remove(List.of("name", "ownerReferences"));
                });

        Reviewed pod = Reviewed.pod(enforced(THREE), review);

        assertThat(pod.at("/metadata").has("name")).isFalse();
        assertThat(pod.at("/metadata/labels/holdfast.dev~1policy").asString()).isEqualTo("p");
        assertThat(pod.answer().object()).isEqualTo("ns/db-");
    }

    @Test
    void aJobThatFillsAMembersClaimIsScheduledLikeTheMemberAndIsNone() {
        String job =
                "{metadata: {ownerReferences: [{apiVersion: batch/v1, kind: Job, name: j, uid: u, controller: true}]}, spec: {%s}}";
        ClusterView view =
                enforced("initializers: {matchLabels: {app: db}}, replication: {factor: 3}");

        Reviewed filling = Reviewed.pod(view, Reviewed.db0(job.formatted(MOUNTED)));
        Reviewed another = Reviewed.pod(view, Reviewed.db0(job.formatted("")));

        assertThat(filling.at("/spec/schedulerName").asString()).isEqualTo("holdfast-scheduler");
        assertThat(filling.at(MEMBER.formatted("requests")).asString()).isEqualTo("0");
        assertThat(filling.at("/metadata/labels").has("holdfast.dev/policy")).isFalse();
        assertThat(
                        filling.at("/spec/topologySpreadConstraints")
                                .findValuesAsString("whenUnsatisfiable"))
                .containsOnly("ScheduleAnyway");
        assertThat(another.patch()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Warn", "Enforce"})
    void aPodOfTwoPoliciesIsRefusedIfOneOfThemEnforces(String enforcement) {
        String spec =
                "{enforcement: %s, selector: {matchLabels: {app: db}}, roles: [{replication: {factor: 3}}]}";
        ClusterView view =
                nodes().policy("p", spec.formatted("Warn"))
                        .policy("q", spec.formatted(enforcement))
                        .view();

        Reviewed pod = db0(view);

        String text =
                "HF1013: two policies select this pod: ns/p and ns/q; add a label to one selector that tells their pods apart";
        if (enforcement.equals("Enforce")) {
            assertThat(pod.response().path("allowed").asBoolean()).isFalse();
            assertThat(pod.response().at("/status/message").asString()).isEqualTo(text);
        } else {
            assertThat(pod.response().path("allowed").asBoolean()).isTrue();
            assertThat(pod.warnings()).containsExactly(text);
            assertThat(pod.at("/metadata/labels/holdfast.dev~1policy").asString()).isEqualTo("p");
        }
    }

    @Test
    void failsTheCallWhileTheViewIsIncomplete() {
        for (ViewState state :
                List.of(
                        new ViewState.Incomplete("pods are not listed yet"),
                        new ViewState.Stale("the API server is silent", Optional.empty()))) {
            WebhookAnswer answer =
                    Reviewed.pods(state, "")
                            .review(AdmissionJson.MAPPER.writeValueAsBytes(Reviewed.db0("{}")));

            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.outcome()).isEqualTo(WebhookOutcome.NOT_READY);
            assertThat(new String(answer.body(), StandardCharsets.UTF_8))
                    .matches("holdfast: HF200[12]: [^\n]*(not listed yet|is silent)\n");
        }
    }

    @Test
    void aPolicyThatWasJustMadeCountsAlready() {
        DataPlacementPolicy policy = nodes().enforce(THREE).members("p").policy();
        ClusterView readable =
                nodes().put(
                                new Change.PolicyPending(
                                        new PendingPolicy("ns", "p", Optional.of(policy))))
                        .view();
        ClusterView unreadable =
                nodes().put(
                                new Change.PolicyPending(
                                        new PendingPolicy("ns", "p", Optional.empty())))
                        .view();

        assertThat(db0(readable).at("/metadata/labels/holdfast.dev~1policy").asString())
                .isEqualTo("p");
        WebhookAnswer answer =
                Reviewed.pods(new ViewState.Ready(unreadable), "")
                        .review(AdmissionJson.MAPPER.writeValueAsBytes(Reviewed.db0("{}")));
        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.message()).startsWith("HF2005");
    }
}
