package dev.holdfast.extender;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.extender.Fixture.Decision;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PendingPolicy;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A policy that is there and cannot be followed yet is no reason to say that a pod fits. */
final class PendingPolicyTest {
    private static final ClusterView VIEW = Fixture.view("n0", "n1", "n2");
    static final byte[] MEMBER = asked("db", "db");
    private static final byte[] INITIALIZER = asked("db", "init");

    private static byte[] asked(String namespace, String app) {
        return Fixture.bytes(
                """
                {"Pod": {"metadata": {"name": "db-0", "namespace": "%s", "labels": {"app": "%s"}}},
                 "Nodes": null, "NodeNames": ["n0", "n1"]}
                """
                        .formatted(namespace, app));
    }

    static DataPlacementPolicy policy(String enforcement) {
        Map<String, Object> document =
                Map.of(
                        "apiVersion",
                        "holdfast.dev/v1alpha1",
                        "kind",
                        "DataPlacementPolicy",
                        "metadata",
                        Map.of("name", "db", "namespace", "db"),
                        "spec",
                        Map.of(
                                "enforcement",
                                enforcement,
                                "selector",
                                Map.of("matchLabels", Map.of("app", "db")),
                                "roles",
                                List.of(
                                        Map.of(
                                                "replication",
                                                Map.of("factor", 3),
                                                "initializers",
                                                Map.of("matchLabels", Map.of("app", "init"))))));
        return switch (PolicyDecoder.decode(document)) {
            case DecodedPolicy.Ok(DataPlacementPolicy policy) -> policy;
            case DecodedPolicy.Refused refused -> throw new AssertionError(refused);
        };
    }

    static Change pending(Optional<DataPlacementPolicy> policy) {
        return new Change.PolicyPending(new PendingPolicy("db", "db", policy));
    }

    private static Extender extender(ClusterView view, FailurePolicy failurePolicy) {
        return Fixture.extender(view, new Decision().noPolicy(), failurePolicy);
    }

    private static String error(ExtenderAnswer answer) {
        return Fixture.tree(answer).get("Error").stringValue();
    }

    @Test
    void answersAnErrorUnderFailWhileThePodsPolicyLoads() {
        ClusterView opening = VIEW.apply(pending(Optional.of(policy("Enforce"))));
        for (byte[] pod : List.of(MEMBER, INITIALIZER)) {
            ExtenderAnswer answer = extender(opening, FailurePolicy.Fail).filter(pod);

            assertThat(error(answer))
                    .isEqualTo("HF2005: a policy of the pod's namespace cannot be applied yet");
            assertThat(Fixture.tree(answer).get("NodeNames")).isEmpty();
            assertThat(answer.outcome()).isEqualTo(ExtenderOutcome.NOT_READY);
        }
    }

    @Test
    void passesAllNodesUnderIgnoreWhileThePodsPolicyLoads() {
        ClusterView opening = VIEW.apply(pending(Optional.of(policy("Enforce"))));

        ExtenderAnswer answer = extender(opening, FailurePolicy.Ignore).filter(MEMBER);

        assertThat(error(answer)).isEmpty();
        assertThat(Fixture.tree(answer).get("NodeNames")).hasSize(2);
        assertThat(answer.outcome()).isEqualTo(ExtenderOutcome.UNCHECKED);
    }

    @Test
    void passesPodsThatTheLoadingPolicyCannotRefuse() {
        ClusterView opening = VIEW.apply(pending(Optional.of(policy("Enforce"))));
        ClusterView warning = VIEW.apply(pending(Optional.of(policy("Warn"))));

        assertThat(extender(opening, FailurePolicy.Fail).filter(asked("db", "web")).outcome())
                .isEqualTo(ExtenderOutcome.NO_POLICY);
        assertThat(extender(opening, FailurePolicy.Fail).filter(asked("other", "db")).outcome())
                .isEqualTo(ExtenderOutcome.NO_POLICY);
        assertThat(extender(warning, FailurePolicy.Fail).filter(MEMBER).outcome())
                .isEqualTo(ExtenderOutcome.NO_POLICY);
    }

    @Test
    void anUnreadablePolicyMaySelectAnyPod() {
        ClusterView unreadable = VIEW.apply(pending(Optional.empty()));

        assertThat(error(extender(unreadable, FailurePolicy.Fail).filter(asked("db", "web"))))
                .startsWith("HF2005: ");
        assertThat(extender(unreadable, FailurePolicy.Fail).filter(asked("other", "db")).outcome())
                .isEqualTo(ExtenderOutcome.NO_POLICY);
    }

    @Test
    void aLoadedPolicyStillDecidesForItsOwnPods() {
        ClusterView unreadable = VIEW.apply(pending(Optional.empty()));
        Extender extender = Fixture.extender(unreadable, new Decision(), FailurePolicy.Fail);

        assertThat(extender.filter(MEMBER).outcome()).isEqualTo(ExtenderOutcome.OK);
        assertThat(Fixture.tree(extender.prioritize(MEMBER))).hasSize(2);
    }

    @Test
    void policyThatIsAppliedOrGoneIsNotPendingAnyMore() {
        ClusterView opening = VIEW.apply(pending(Optional.of(policy("Enforce"))));

        for (Change end :
                List.of(
                        new Change.PolicyPut(policy("Enforce")),
                        new Change.PolicyGone("db", "db"))) {
            assertThat(extender(opening.apply(end), FailurePolicy.Fail).filter(MEMBER).outcome())
                    .isEqualTo(ExtenderOutcome.NO_POLICY);
        }
    }

    @Test
    void givesNoScoresWhileThePodsPolicyLoads() {
        ClusterView opening = VIEW.apply(pending(Optional.of(policy("Enforce"))));
        for (FailurePolicy failurePolicy : FailurePolicy.values()) {
            ExtenderAnswer answer = extender(opening, failurePolicy).prioritize(MEMBER);

            assertThat(Fixture.text(answer)).isEqualTo("[]");
            assertThat(answer.outcome()).isEqualTo(ExtenderOutcome.NOT_READY);
        }
    }

    @Test
    void preemptsNothingForAPodWhosePolicyLoads() {
        byte[] body =
                Fixture.bytes(
                        """
                        {"Pod": {"metadata": {"name": "db-0", "namespace": "db",
                                              "labels": {"app": "db"}}},
                         "NodeNameToMetaVictims": {"n0": {"Pods": [{"UID": "u"}]}}}
                        """);
        ClusterView opening = VIEW.apply(pending(Optional.of(policy("Enforce"))));
        for (FailurePolicy failurePolicy : FailurePolicy.values()) {
            ExtenderAnswer answer = extender(opening, failurePolicy).preempt(body);

            assertThat(answer.status()).isEqualTo(503);
            assertThat(Fixture.text(answer)).startsWith("HF2005: ");
        }
    }

    @Test
    void preemptsNoMemberOfALoadingPolicy() {
        byte[] body =
                Fixture.bytes(
                        """
                        {"Pod": {"metadata": {"name": "other-0", "namespace": "other"}},
                         "NodeNameToMetaVictims": {"n0": {"Pods": [{"UID": "uid-of-db-1"}]},
                                                   "n1": {"Pods": [{"UID": "another"}]}}}
                        """);
        PodState victim =
                PodState.pending("db", "db-1")
                        .with(pod -> {
                            pod.uid = "uid-of-db-1";
                            pod.labels = Map.of("app", "db");
                        })
                        .runningOn("n0");
        ClusterView opening =
                VIEW.apply(new Change.PodPut(victim))
                        .apply(pending(Optional.of(policy("Enforce"))));

        ExtenderAnswer answer = extender(opening, FailurePolicy.Fail).preempt(body);

        assertThat(Fixture.tree(answer).get("NodeNameToMetaVictims").propertyNames())
                .containsExactly("n1");
    }
}
