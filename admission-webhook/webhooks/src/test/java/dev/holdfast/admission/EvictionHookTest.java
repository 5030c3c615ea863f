package dev.holdfast.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.testkit.SmallCluster;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

final class EvictionHookTest {
    private static final class Memory extends MemoryState {
        Memory(SmallCluster cluster) {
            super(cluster.view());
        }

        Reviewed evict(ObjectNode review) {
            return Reviewed.of(
                    hooks().eviction(AdmissionJson.MAPPER.writeValueAsBytes(review), PATIENCE)
                            .join(),
                    review);
        }

        /** What {@code kubectl annotate statefulset db holdfast.dev/parked=ORDINALS} hears. */
        Reviewed park(String ordinals, String podManagementPolicy) {
            ObjectNode review = eviction("db");
            ObjectNode request = review.withObjectProperty("request");
            request.remove("subResource");
            request.put("operation", "UPDATE");
            request.putObject("kind").put("group", "apps").put("kind", "StatefulSet");
            ObjectNode set = request.putObject("object");
            set.putObject("metadata").putObject("annotations").put("holdfast.dev/parked", ordinals);
            set.putObject("spec").put("podManagementPolicy", podManagementPolicy);
            return Reviewed.of(
                    workloads().parking(AdmissionJson.MAPPER.writeValueAsBytes(review)).join(),
                    review);
        }

        Reviewed evict(String pod) {
            return evict(eviction(pod));
        }
    }

    private static ObjectNode eviction(String pod) {
        ObjectNode review = Reviewed.recorded("pods-eviction-CREATE-admin");
        review.withObjectProperty("request").put("namespace", "ns").put("name", pod);
        return review;
    }

    private static SmallCluster three() {
        return new SmallCluster()
                .nodes("a1", "b1", "c1")
                .enforce("replication: {factor: 3}")
                .db("db-0@a1", "db-1@b1", "db-2@c1");
    }

    private static boolean allowed(Reviewed review) {
        return review.response().path("allowed").asBoolean();
    }

    @Test
    void refusesToEvictASecondMemberOfThree() {
        Memory state = new Memory(three());
        assertThat(allowed(state.evict("db-0"))).isTrue();

        Reviewed second = state.evict("db-1");

        assertThat(allowed(second)).isFalse();
        assertThat(second.response().path("status"))
                .isEqualTo(
                        AdmissionJson.MAPPER
                                .createObjectNode()
                                .put("code", 429)
                                .put(
                                        "message",
                                        "HF4001: ns/p (db) would lose Reads and Writes: 1 member"
                                                + " short. Already down: db-0; wait until db-0 is back"));
    }

    @Test
    void aMemberThatCameBackIsNotDownAnyMore() {
        SmallCluster cluster = three();
        Memory state = new Memory(cluster);
        assertThat(allowed(state.evict("db-0"))).isTrue();

        state.view = cluster.change("db-0", pod -> pod.uid = "another").view();

        assertThat(allowed(state.evict("db-1"))).isTrue();
    }

    @Test
    void aDryRunLeavesNoTraceHoweverItIsAskedFor() {
        Memory state = new Memory(three());
        ObjectNode ofRequest = eviction("db-0");
        ofRequest.withObjectProperty("request").put("dryRun", true);
        ObjectNode ofKubectl = eviction("db-0");
        ofKubectl
                .withObjectProperty("request")
                .withObjectProperty("object")
                .withObjectProperty("deleteOptions")
                .putArray("dryRun")
                .add("All");

        assertThat(allowed(state.evict(ofRequest))).isTrue();
        assertThat(allowed(state.evict(ofKubectl))).isTrue();

        assertThat(state.ledger.members()).isEmpty();
    }

    @Test
    void aMemberThatIsDownMayGo() {
        Memory state = new Memory(three().change("db-0", pod -> pod.ready = false));

        assertThat(allowed(state.evict("db-1"))).isFalse();
        assertThat(allowed(state.evict("db-0"))).isTrue();
    }

    @Test
    void refusesToParkAMemberThatMayNotBeEvicted() {
        SmallCluster cluster = three().owner("db", 3, Map.of("app", "db"));
        Memory state = new Memory(cluster);
        assertThat(allowed(state.park("1", "Parallel"))).isTrue();
        assertThat(state.park("0-1", "Parallel").answer().message())
                .contains("HF4001: ns/p (db) would lose Reads and Writes");
        assertThat(state.ledger.members()).isEmpty();

        state.view = cluster.change("db-0", pod -> pod.ready = false).view();

        assertThat(allowed(state.park("0", "Parallel"))).isTrue();
        assertThat(state.park("0-1", "Parallel").answer().message())
                .contains("HF4001: ns/p (db) would lose Reads and Writes")
                .contains("Already down: db-0");
    }

    @Test
    void refusesToParkANeededMemberEvenIfItMayBeEvicted() {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "a2")
                        .enforce("replication: {factor: 2}")
                        .db("db-0@a1", "db-1@a2")
                        .zonal("db-0", "a")
                        .zonal("db-1", "a")
                        .owner("db", 2, Map.of("app", "db"));
        Memory state = new Memory(cluster);

        assertThat(allowed(state.evict("db-1"))).isTrue();
        assertThat(state.park("1", "Parallel").answer().message()).contains("HF4008: ns/p (db)");
    }

    @Test
    void refusesToParkAMemberOfAnOrderedStatefulSet() {
        Memory state = new Memory(three().owner("db", 3, Map.of("app", "db")));

        assertThat(state.park("1", "OrderedReady").answer().message())
                .contains("HF4008: db starts its pods in order");
    }

    @Test
    void refusesAParkingAnnotationWithoutOrdinals() {
        Memory state = new Memory(three().owner("db", 3, Map.of("app", "db")));

        assertThat(state.park("db-1", "Parallel").answer().message())
                .contains("HF4008: \"db-1\" names no members of db");
    }

    @Test
    void aRefusalToParkTooManyNamesTheMembersThatMayBeParked() {
        Memory state = new Memory(three().owner("db", 3, SmallCluster.DB));

        assertThat(state.park("0,1", "Parallel").answer().message())
                .isEqualTo(
                        "HF4001: ns/p (db) would lose Reads and Writes: 1 member short; let db-1 run:"
                                + " kubectl annotate statefulset db -n ns --overwrite holdfast.dev/parked=0 --field-manager=holdfast-user");
        assertThat(allowed(state.park("0", "Parallel"))).isTrue();
        assertThat(state.park("0", "Parallel").warnings())
                .singleElement()
                .asString()
                .startsWith("the data of ns/db-0 is deleted with its pod");
    }

    @Test
    void warnsOfParkingAnOrdinalThatDoesNotExist() {
        Reviewed review = new Memory(three().owner("db", 3, SmallCluster.DB)).park("7", "Parallel");

        assertThat(allowed(review)).isTrue();
        assertThat(review.warnings())
                .containsExactly(
                        "holdfast.dev/parked names ordinals that db does not have: it has 3 replicas, from ordinal 0");
    }

    @Test
    void onlyWarnsOfUnsafeParkingUnderWarn() {
        String policy =
                "{selector: {matchLabels: {app: db}}, roles: [{name: db, replication: {factor: 3}}]}";
        Memory state = new Memory(three().policy("p", policy).owner("db", 3, SmallCluster.DB));

        Reviewed all = state.park("0-2", "Parallel");

        assertThat(allowed(all)).isTrue();
        assertThat(all.warnings())
                .satisfiesExactly(
                        first -> assertThat(first).contains("only warns", "enforcement: Enforce"),
                        second ->
                                assertThat(second).startsWith("HF4001: ns/p (db) would lose Reads"),
                        third -> assertThat(third).startsWith("HF4009"));
        assertThat(state.park("1", "OrderedReady").warnings())
                .singleElement()
                .asString()
                .startsWith("HF4008");
    }

    @Test
    void aNamespaceWithoutAnEnforcedPolicyRefusesNoParking() {
        SmallCluster cluster =
                new SmallCluster().nodes("a1").db("db-0@a1").owner("db", 1, SmallCluster.DB);

        assertThat(allowed(new Memory(cluster).park("0", "OrderedReady"))).isTrue();
    }

    @Test
    void warnsThatParkingHasNoEffectWithoutAPolicy() {
        SmallCluster cluster =
                new SmallCluster().nodes("a1").db("db-0@a1").owner("db", 1, SmallCluster.DB);

        assertThat(new Memory(cluster).park("0", "Parallel").warnings())
                .containsExactly("no policy covers db, so no member is parked");
    }

    @Test
    void aPolicyThatWarnsRefusesNothing() {
        Memory state =
                new Memory(
                        new SmallCluster()
                                .nodes("a1", "b1", "c1")
                                .policy(
                                        "p",
                                        "{selector: {matchLabels: {app: db}}, roles: [{name: db,"
                                                + " replication: {factor: 3}}]}")
                                .db("db-0@a1", "db-1@b1", "db-2")
                                .zonal("db-0", "a"));

        Reviewed warned = state.evict("db-0");

        assertThat(allowed(warned)).isTrue();
        assertThat(warned.warnings())
                .containsExactly(
                        "HF4001: ns/p (db) would lose Reads and Writes: 1 member short. Already"
                                + " down: db-2");
        assertThat(state.ledger.members()).isEmpty();
    }

    @Test
    void anAnnotationWithATimeAndAReasonLetsAPodGo() {
        Memory state = new Memory(three().change("db-2", pod -> pod.ready = false));
        state.annotations.put(WellKnown.MAY_GO_UNTIL, "tomorrow");
        assertThat(state.evict("db-0").answer().message())
                .contains("HF4006")
                .contains("is no time like 2026-12-17T13:00:00Z");
        state.annotations.put(WellKnown.MAY_GO_UNTIL, "2026-12-17T11:59:59Z");
        assertThat(state.evict("db-0").answer().message()).contains("is in the past");
        state.annotations.put(WellKnown.MAY_GO_UNTIL, "2026-12-17T12:30:00Z");
        assertThat(state.evict("db-0").answer().message())
                .contains("holdfast.dev/may-go-because with a reason is missing");
        state.annotations.put(WellKnown.MAY_GO_BECAUSE, "the disk fails");

        Reviewed exempted = state.evict("db-0");

        assertThat(allowed(exempted)).isTrue();
        assertThat(exempted.answer().outcome()).isEqualTo(WebhookOutcome.EXEMPTED);
        assertThat(exempted.answer().message())
                .startsWith("allowed because \"the disk fails\"; HF4001: ");
        assertThat(state.ledger.members()).containsKey("db-0");
    }

    @Test
    void aRefusalIsReportedWithItsCallerUnlessItIsADryRun() {
        Memory state = new Memory(three().change("db-2", pod -> pod.ready = false));
        ObjectNode dryRun = eviction("db-0");
        dryRun.withObjectProperty("request").put("dryRun", true);

        state.evict(dryRun);
        state.evict("db-1");

        assertThat(state.refusals)
                .singleElement()
                .asString()
                .contains("EVICTION", "name=db-1", "user=admin", "HF4001");
    }

    @Test
    void aDrainIsToldToAskAgainBeforeTheApiServerGivesUp() {
        Memory state = new Memory(three());
        state.threads = _ -> {};
        ObjectNode review = eviction("db-0");

        WebhookAnswer answer =
                state.hooks()
                        .eviction(
                                AdmissionJson.MAPPER.writeValueAsBytes(review),
                                Duration.ofMillis(1))
                        .join();

        assertThat(Reviewed.of(answer, review).response().at("/status/code").asInt())
                .isEqualTo(429);
    }

    @Test
    void anEvictionOnConditionOfAnotherUidLeavesNoTrace() {
        Memory state = new Memory(three());
        ObjectNode review = eviction("db-0");
        review.withObject("/request/object/deleteOptions/preconditions").put("uid", "replaced");

        assertThat(allowed(state.evict(review))).isTrue();
        assertThat(state.ledger.members()).isEmpty();
    }
}
