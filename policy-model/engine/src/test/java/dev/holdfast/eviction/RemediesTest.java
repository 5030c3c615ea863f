package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.eviction.volume.StorageNode;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.FactRemedy;
import dev.holdfast.reason.Remedy;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.StatefulSetState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each refusal names what helps: the test does that to the cluster, and asks again. */
class RemediesTest {
    private static final String THREE = "replication: {factor: 3}";
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String SURVIVE =
            ", survive: [{lose: {zone: 1}}], disruption: {keep: Survive}";
    private static final Remedy.PolicyRole ROLE = new Remedy.PolicyRole("ns", Optional.empty(), 0);

    private final SmallCluster cluster = new SmallCluster().nodes("a1", "b1", "c1", "d1", "e1");
    private Instant now = NOW;

    /** The StatefulSet db, whose members run in a zone each. */
    private void database(String role, int replicas) {
        cluster.enforce(role).owner("db", replicas, SmallCluster.DB);
        for (int i = 0; i < replicas; i++) {
            start("db-" + i);
        }
    }

    private void start(String member) {
        cluster.db(member + "@" + (char) ('a' + member.charAt(3) - '0') + "1");
        cluster.change(member, pod -> pod.readySince = 1);
    }

    private StatefulSetState statefulSet() {
        return requireNonNull(cluster.view().owner("ns", "db"));
    }

    /** Stops these members, and starts the others. */
    private void park(List<Integer> ordinals) {
        StatefulSetState set = statefulSet();
        String text = ordinals.stream().map(String::valueOf).collect(Collectors.joining(","));
        cluster.put(
                new Change.StatefulSetPut(
                        new StatefulSetState(
                                "ns",
                                "db",
                                set.replicas(),
                                0,
                                set.template(),
                                List.of(),
                                Role.Members.of(text))));
        for (int i = 0; i < set.replicas(); i++) {
            if (ordinals.contains(i)) {
                cluster.db("db-" + i)
                        .change(
                                "db-" + i,
                                pod -> pod.labels = Map.of("app", "db", WellKnown.PARKED, "true"));
            } else if (cluster.pod("db-" + i).isParked()) {
                start("db-" + i);
            }
        }
    }

    private void copies(String member, String... nodes) {
        cluster.change(member, pod -> pod.claims = List.of())
                .replicated(member, Amount.Word.One, nodes);
    }

    private void follow(Remedy remedy) {
        switch (remedy) {
            case Remedy.WaitForMembers(List<String> members, _) -> members.forEach(this::start);
            case Remedy.WaitToSettle _ -> now = now.plusSeconds(3600);
            case Remedy.WaitForCopies(List<String> members) ->
                    members.forEach(member -> copies(member, "a1", "b1", "c1"));
            case Remedy.CopyVolumes copy ->
                    copy.members()
                            .forEach(
                                    member -> copies(member.replace("ns/", ""), copy.node(), "d1"));
            case Remedy.MoveVolume(String member) -> copies(member, "a1", "d1");
            case Remedy.KeepDataOnClaim(String member) -> copies(member, "a1", "d1");
            case Remedy.EvictFirst first ->
                    first.members()
                            .forEach(member ->
                                    cluster.change(member, pod -> pod.node = Optional.of("d1")));
            case Remedy.Unpark _ -> park(List.of());
            case Remedy.AddMembers(int count) -> {
                int replicas = cluster.view().pods("ns").size() + count;
                cluster.owner("db", replicas, SmallCluster.DB);
                IntStream.range(0, replicas).forEach(i -> start("db-" + i));
            }
            case Remedy.Uncordon(String node) -> cluster.nodes(node);
            case Remedy.AddNode _ -> cluster.nodes("a2");
            case FactRemedy.LabelNode(String node, String key) ->
                    cluster.node(node, Map.of(key, "z"));
            case FactRemedy.LabelPod label ->
                    cluster.change(
                            label.pod(),
                            pod -> pod.labels = Map.of("app", "db", label.keys().getFirst(), "1"));
            case FactRemedy.ReadClaim read -> copies(read.claim().replace("data-", ""), "a1", "b1");
            default -> throw new AssertionError("the test cannot follow " + remedy);
        }
    }

    private EvictionAnswer evict(String... pods) {
        return Answers.evict(cluster, now, pods);
    }

    private static Remedy remedy(EvictionAnswer answer) {
        assertThat(answer.allowed()).isFalse();
        return answer.reasons().getFirst().remedies().getFirst();
    }

    private void helps(Supplier<EvictionAnswer> question, Remedy expected) {
        assertThat(remedy(question.get())).isEqualTo(expected);
        follow(expected);
        assertThat(question.get().reasons()).isEmpty();
    }

    @Test
    void aMemberThatIsDownIsWaitedFor() {
        database(THREE, 3);
        cluster.change("db-2", pod -> pod.ready = false);

        helps(() -> evict("db-0"), new Remedy.WaitForMembers(List.of("db-2")));
    }

    @Test
    void aMemberThatHasNotSettledIsWaitedFor() {
        database(THREE + ", disruption: {settle: 5m}", 3);
        cluster.change("db-2", pod -> pod.readySince = NOW.getEpochSecond());

        helps(() -> evict("db-0"), new Remedy.WaitToSettle(List.of("db-2")));
    }

    @Test
    void aReadyMemberWithoutItsCopiesIsNamed() {
        database(THREE, 3);
        copies("db-2", "e1");
        cluster.copy("db-2", "e1", Copy.State.Stale);

        assertThat(evict("db-0").reasons().getFirst().message())
                .endsWith("Already down: db-2 (its volume lacks copies)");
        helps(() -> evict("db-0"), new Remedy.WaitForCopies(List.of("db-2")));
    }

    @Test
    void nobodyWaitsForAParkedMember() {
        database(THREE, 3);
        park(List.of(2));

        assertThat(evict("db-0").reasons().getFirst().message()).endsWith("db-2 (parked)");
        helps(() -> evict("db-0"), new Remedy.Unpark("ns", List.of("db-2")));
    }

    @Test
    void aParkedMemberStaysAwayWhereWaitingForAnotherIsEnough() {
        database("replication: {factor: 5}", 5);
        park(List.of(4));
        cluster.change("db-3", pod -> pod.ready = false);

        helps(() -> evict("db-0"), new Remedy.WaitForMembers(List.of("db-3")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"All", "Any"})
    void nobodyWaitsForAMemberThatTheStatefulSetDoesNotMake(String by) {
        database("replication: {by: %s, factor: 3}".formatted(by), 2);

        helps(() -> evict("db-0"), new Remedy.AddMembers(1));
    }

    @Test
    void aStatefulSetThatIsMakingAMemberAnewIsNotToldToGrow() {
        database("replication: {by: All, factor: 3}", 3);
        cluster.put(new Change.PodGone("ns", "db-2"));

        assertThat(remedy(evict("db-0"))).isEqualTo(new Remedy.AddMembers(1));
    }

    @Test
    void membersThatShareAVolumeAreNotToldToTakeTurns() {
        database(THREE, 3);
        cluster.db("db-1@a1")
                .replicated("db-0", Amount.Word.One, "a1", "b1", "c1")
                .mount("db-1", "data-db-0");

        assertThat(remedy(evict("db-0", "db-1")))
                .isInstanceOfSatisfying(
                        Remedy.InWords.class,
                        words ->
                                assertThat(words.text())
                                        .startsWith("give db-0 and db-1 a volume each"));
    }

    @Test
    void nobodyWaitsWhereNoMemberIsDown() {
        database(THREE, 3);

        assertThat(remedy(evict("db-0", "db-1")))
                .isEqualTo(new Remedy.OneAtATime(List.of("db-0", "db-1")));
        assertThat(evict("db-0").allowed()).isTrue();
    }

    @Test
    void nobodyWaitsForAMemberThatWouldNotBeEnough() {
        database(THREE, 3);
        cluster.change("db-2", pod -> pod.ready = false);

        assertThat(remedy(evict("db-0", "db-1"))).isInstanceOf(Remedy.OneAtATime.class);
    }

    @Test
    void membersWithManyUnitsEachNeedMoreMembers() {
        database("replication: {factor: 4, unitsPerMember: 2}", 2);
        assertThat(remedy(evict("db-0"))).isEqualTo(new Remedy.Grow());

        database("replication: {factor: 6, unitsPerMember: 2}", 3);

        assertThat(evict("db-0").allowed()).isTrue();
    }

    @Test
    void aGoalThatHoldsWithAllOthersUpWaitsForThem() {
        database("replication: {factor: 5}" + SURVIVE, 5);
        cluster.change("db-4", pod -> pod.ready = false);

        helps(() -> evict("db-0"), new Remedy.WaitForMembers(List.of("db-4")));
    }

    @Test
    void aGoalThatFailsWithAllOthersUpNeedsAnotherPolicy() {
        database(THREE + SURVIVE, 3);
        assertThat(remedy(evict("db-0"))).isEqualTo(new Remedy.KeepQuorumOnly(ROLE));

        cluster.enforce(THREE + SURVIVE.replace("Survive", "Quorum"));

        assertThat(evict("db-0").allowed()).isTrue();
    }

    @Test
    void aGroupLargerThanItsFactorIsToldItsSize() {
        database("replication: {by: All, factor: 4}" + SURVIVE, 5);
        assertThat(remedy(evict("db-0"))).isEqualTo(new Remedy.RaiseFactor(ROLE, 5));

        cluster.enforce("replication: {by: All, factor: 5}" + SURVIVE);

        assertThat(evict("db-0").allowed()).isTrue();
    }

    @Test
    void theOnlyMemberIsToldWhatKeepsItOnItsNode() {
        database("replication: {factor: 1}", 1);
        helps(() -> evict("db-0"), new Remedy.KeepDataOnClaim("db-0"));

        copies("db-0", "a1");
        helps(() -> evict("db-0"), new Remedy.CopyVolumes("a1", List.of("ns/db-0")));

        cluster.db("db-0@a1").local("db-0", "a1");
        helps(() -> evict("db-0"), new Remedy.MoveVolume("db-0"));

        cluster.db("db-0@a1").zonal("db-0", "a");
        helps(() -> evict("db-0"), new Remedy.AddNode("db-0"));

        cluster.change(NodeState::cordoned, "a2");
        helps(() -> evict("db-0"), new Remedy.Uncordon("a2"));
    }

    @Test
    void aMemberThatACordonHoldsUpIsNotOnlyWaitedFor() {
        database(THREE, 3);
        cluster.db("db-0").zonal("db-0", "a");
        assertThat(remedy(evict("db-1"))).isEqualTo(new Remedy.WaitForMembers(List.of("db-0")));

        cluster.put(new Change.NodeGone("a2")).change(NodeState::cordoned, "a1");

        assertThat(remedy(evict("db-1")).command()).contains("kubectl uncordon a1");
    }

    @Test
    void noExemptionIsOfferedThatWouldDeleteTheData() {
        database("replication: {factor: 1}", 1);
        Remedy exempt = new Remedy.Exempt("ns", "db-0");
        assertThat(evict("db-0").reasons().getFirst().remedies()).doesNotContain(exempt);

        cluster.local("db-0", "a1");

        assertThat(evict("db-0").reasons().getFirst().remedies()).contains(exempt);
    }

    @Test
    void aClaimThatWasNotReadIsNamed() {
        database("replication: {factor: 1}", 1);
        cluster.mount("db-0", "data-db-0");

        helps(() -> evict("db-0"), new FactRemedy.ReadClaim("ns", "data-db-0"));
    }

    @Test
    void aNodeWithoutAZoneIsNamed() {
        database("replication: {factor: 5}" + SURVIVE, 5);
        cluster.node("e1", Map.of());

        helps(() -> evict("db-0"), new FactRemedy.LabelNode("e1", ZONE));
    }

    @Test
    void aMemberWithoutAGroupIsToldItsLabel() {
        database("replication: {by: Labels, labels: [shard], factor: 1}", 1);
        copies("db-0", "a1", "b1");

        helps(() -> evict("db-0"), new FactRemedy.LabelPod("ns", "db-0", List.of("shard")));
    }

    @Test
    void volumesOfASystemThatIsSilentAreNeverToldToBeAlwaysThere() {
        database(THREE, 3);
        cluster.volume("db-1", NodeAffinity.ANYWHERE, new Copies.Unknown("no answer"));

        assertThat(remedy(drain("a1")).text())
                .contains("read the storage system")
                .doesNotContain("copies");
    }

    @Test
    void volumesOnNetworkStorageAreToldToSayThatTheyAreAlwaysThere() {
        database(THREE, 3);
        cluster.volume("db-1", NodeAffinity.ANYWHERE, new Copies.Unknown("no source", false));
        assertThat(remedy(drain("a1")))
                .isEqualTo(new FactRemedy.DescribeStorage("PersistentVolume", "pv-data-db-1"));
        assertThat(remedy(drain("a1")).text()).contains("volume.copies: 0");

        cluster.enforce(THREE + ", volume: {copies: 0}");

        assertThat(drain("a1").allowed()).isTrue();
    }

    private EvictionAnswer drain(String node) {
        return new StorageDrain(cluster.view(), _ -> true).ofNode(node, List.of(), now);
    }

    private EvictionAnswer evictStorage(String node) {
        return new StorageDrain(cluster.view(), _ -> true)
                .ofPod(new StorageNode(node, Set.of(SmallCluster.DRIVER)), now);
    }

    @Test
    void theLastCopiesOfTwoMembersAreCopiedFirst() {
        database(THREE, 3);
        List.of("db-0", "db-1").forEach(member -> copies(member, "e1"));
        helps(
                () -> evictStorage("e1"),
                new Remedy.CopyVolumes("e1", List.of("ns/db-0", "ns/db-1")));

        List.of("db-0", "db-1").forEach(member -> copies(member, "e1"));
        helps(() -> drain("e1"), new Remedy.CopyVolumes("e1", List.of("ns/db-0", "ns/db-1")));
    }

    @Test
    void aMemberThatIsAttachedBesideTheStoragePodMovesFirst() {
        database("replication: {factor: 1}", 1);
        copies("db-0", "a1", "b1");

        helps(() -> evictStorage("a1"), new Remedy.EvictFirst("a1", List.of("db-0")));
    }

    private EvictionAnswer scale(int replicas) {
        return ScaleDown.of(
                cluster.view(),
                ScaleDown.Request.of(statefulSet().withReplicas(replicas)),
                ScaleDown.leaving(cluster.view(), statefulSet(), replicas),
                now);
    }

    @Test
    void aScaleDownByTooManyIsToldTheStepThatIsAllowed() {
        database(THREE, 5);

        assertThat(remedy(scale(3))).isEqualTo(new Remedy.ScaleInstead("ns", "db", 4));
        assertThat(scale(4).allowed()).isTrue();
    }

    @Test
    void aScaleDownWaitsForAMemberThatStaysAndIsDown() {
        database(THREE, 4);
        cluster.change("db-0", pod -> pod.ready = false);

        helps(() -> scale(3), new Remedy.WaitForMembers(List.of("db-0")));
    }

    @Test
    void aPodInANamespaceWithoutPoliciesIsNotSentToASelector() {
        cluster.db("db-0@a1");
        assertThat(remedy(evict("db-0")).text()).startsWith("write a policy");

        database(THREE, 3);

        assertThat(evict("db-0").allowed()).isTrue();
    }

    @Test
    void followingTheAdviceAgainAndAgainEndsWithAYes() {
        Random random = new Random(7);
        int followed = 0;
        for (int round = 0; round < 200; round++) {
            int factor = 3 + random.nextInt(3);
            int replicas = factor - random.nextInt(2);
            cluster.view()
                    .pods("ns")
                    .forEach(pod -> cluster.put(new Change.PodGone("ns", pod.name())));
            now = NOW;
            database(
                    "replication: {by: %s, factor: %d}, disruption: {settle: 1m}"
                            .formatted(random.nextBoolean() ? "All" : "Any", factor),
                    replicas);
            List<Integer> parked = new ArrayList<>();
            for (int i = 1; i < replicas; i++) {
                switch (random.nextInt(5)) {
                    case 0 -> parked.add(i);
                    case 1 -> cluster.change("db-" + i, pod -> pod.ready = false);
                    case 2 ->
                            cluster.change("db-" + i, pod -> pod.readySince = NOW.getEpochSecond());
                    default -> {
                        // It runs.
                    }
                }
            }
            park(parked);
            Set<Class<?>> tried = new HashSet<>();
            while (!evict("db-0").allowed()) {
                Remedy remedy = remedy(evict("db-0"));
                assertThat(tried.add(remedy.getClass())).as("round %d: %s", round, remedy).isTrue();
                follow(remedy);
                followed++;
            }
        }
        assertThat(followed).isGreaterThan(100);
    }
}
