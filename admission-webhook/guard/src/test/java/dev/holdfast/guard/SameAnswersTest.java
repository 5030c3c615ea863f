package dev.holdfast.guard;

import static dev.holdfast.guard.SharedState.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.eviction.volume.StorageNode;
import dev.holdfast.policy.Amount;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.Remedy;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * On random clusters with empty ledgers, the guard says what the functions say that {@code
 * drain-check} and {@code plan} call.
 */
class SameAnswersTest {
    private static final int CLUSTERS = 300;
    private static final List<String> NODES = List.of("a1", "a2", "b1", "b2", "c1", "c2");
    private static final List<String> ROLES =
            List.of(
                    "replication: {factor: 1}",
                    "replication: {factor: 2}",
                    "replication: {factor: 3}",
                    "replication: {by: All, factor: 3}",
                    "replication: {factor: 3}, quorum: {read: One, write: One}",
                    "replication: {factor: 3, rack: {domain: zone}}",
                    "replication: {factor: 3}, volume: {copies: 0}",
                    "replication: {factor: 3}, disruption: {settle: 1m}",
                    "replication: {factor: 5}, survive: [{lose: {zone: 1}}], disruption: {keep: Survive}");

    /** The results that were compared. Each test must have met all that can occur. */
    private final Set<EvictionResult> seen = EnumSet.noneOf(EvictionResult.class);

    private static <T> T any(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static ClusterView cluster(int seed) {
        // Random's first numbers are alike for seeds that are close.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        int replicas = 1 + random.nextInt(6);
        SmallCluster cluster =
                new SmallCluster()
                        .nodes(NODES.toArray(String[]::new))
                        .enforce(any(random, ROLES))
                        .owner("db", replicas, SmallCluster.DB);
        for (int i = 0; i < replicas; i++) {
            addMember(cluster, "db-" + i, random);
        }
        for (String node : NODES) {
            cluster.put(
                    new Change.PodPut(
                            PodState.pending(SharedState.STORAGE, "serves-" + node)
                                    .runningOn(node)));
        }
        if (random.nextInt(5) == 0) {
            cluster.change(node -> node.notReady(0), any(random, NODES));
        }
        if (random.nextInt(5) == 0) {
            cluster.change(NodeState::cordoned, any(random, NODES));
        }
        return cluster.view();
    }

    private static void addMember(SmallCluster cluster, String name, Random random) {
        String node = any(random, NODES);
        cluster.db(name + "@" + node);
        switch (random.nextInt(12)) {
            case 0 -> cluster.local(name, node);
            case 1 -> cluster.zonal(name, node.substring(0, 1));
            case 2 -> cluster.volume(name, NodeAffinity.ANYWHERE, new Copies.Unknown("silent"));
            case 3 -> cluster.mount(name, "unread-" + name);
            default ->
                    cluster.replicated(
                            name,
                            any(random, List.of(Amount.Word.One, Amount.Word.Majority)),
                            Stream.generate(() -> any(random, NODES))
                                    .limit(3)
                                    .distinct()
                                    .toArray(String[]::new));
        }
        int state = random.nextInt(14);
        cluster.change(
                name,
                pod -> {
                    pod.ready = state != 0;
                    pod.terminating = state == 1;
                    pod.readySince = NOW.getEpochSecond() - (state == 2 ? 1 : 1000);
                });
    }

    private void assertSame(Verdict verdict, EvictionAnswer answer, String what) {
        seen.add(answer.result());
        switch (verdict) {
            case Verdict.Allowed allowed -> {
                assertThat(answer.allowed()).as(what).isTrue();
                assertThat(allowed.warnings()).as(what).isEqualTo(answer.warnings());
            }
            case Verdict.Refused(List<Reason> reasons) ->
                    assertThat(reasons)
                            .as(what)
                            .map(SameAnswersTest::withoutStoragePod)
                            .isEqualTo(answer.reasons());
            case Verdict.NotAsked() ->
                    assertThat(answer.allowed()).as("%s: %s", what, answer).isTrue();
            default -> throw new AssertionError(what + ": " + verdict);
        }
    }

    /** Only the guard knows the name of the storage system's pod, and offers to exempt it. */
    private static Reason withoutStoragePod(Reason reason) {
        return new Reason(
                reason.code(),
                reason.message(),
                reason.field(),
                reason.remedies().stream()
                        .filter(remedy ->
                                !(remedy instanceof Remedy.Exempt exempt
                                        && exempt.namespace().equals(SharedState.STORAGE)))
                        .toList());
    }

    private void assertEveryResultWasSeen() {
        assertThat(seen)
                .contains(EvictionResult.ALLOWED, EvictionResult.REFUSED, EvictionResult.UNKNOWN);
    }

    @Test
    void onTheEvictionOfAMember() throws IOException {
        for (int seed = 0; seed < CLUSTERS; seed++) {
            ClusterView view = cluster(seed);
            for (PodState pod : view.pods("ns")) {
                assertSame(
                        new SharedState(view).evict(view, pod.name(), 0),
                        Eviction.of(view, pod, PodAction.EVICT, NOW),
                        "seed " + seed + ", " + pod.name());
            }
        }
        assertEveryResultWasSeen();
    }

    @Test
    void onTheEvictionOfAStoragePod() throws IOException {
        for (int seed = 0; seed < CLUSTERS; seed++) {
            ClusterView view = cluster(seed);
            for (String node : NODES) {
                Guard guard = new SharedState(view).guard(0);
                assertSame(
                        Guard.await(
                                guard.evict(
                                        view, SharedState.STORAGE, "serves-" + node, "", false)),
                        new StorageDrain(view, _ -> true)
                                .ofPod(new StorageNode(node, Set.of(SmallCluster.DRIVER)), NOW),
                        "seed " + seed + ", " + node);
            }
        }
        assertEveryResultWasSeen();
    }

    @Test
    void onAScaleDownOrAStop() throws IOException {
        for (int seed = 0; seed < CLUSTERS; seed++) {
            ClusterView view = cluster(seed);
            StatefulSetState set = requireNonNull(view.owner("ns", "db"));
            ScaleDowns guard = new ScaleDowns(new SharedState(view), new StoredOwners(view));
            for (int replicas = 0; replicas < set.replicas(); replicas++) {
                StatefulSetState after = set.withReplicas(replicas);
                assertSame(
                        guard.judge(view, "ns", "db", _ -> after, EvictionCaller.PERSON, NOW),
                        ScaleDown.of(
                                view,
                                ScaleDown.Request.of(after),
                                ScaleDown.leaving(view, set, replicas),
                                NOW),
                        "seed " + seed + ", " + replicas + " replicas");
            }
        }
        assertEveryResultWasSeen();
    }
}
