package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.Rebuild;
import dev.holdfast.eviction.storage.JointDrain;
import dev.holdfast.eviction.storage.ReplacedCopy;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.policy.Amount;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.Copy;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.Durability;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.database.AcceptedRisks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * {@code --replace} and {@code move} ask the same members before the local disk of {@code db-0} on
 * a1 is destroyed. The right answers are model-labelled.
 */
final class ProvingMembersTest extends SixNodes {
    private static final List<String> OTHERS = List.of("db-1", "db-2");
    private static final long AN_HOUR_AGO = NOW.getEpochSecond() - 3600;

    private final SmallCluster cluster =
            three().local("db-0", "a1").local("db-1", "b1").local("db-2", "c1");

    private Map<String, Long> trusted = Map.of();
    private Map<String, Durability> members = Map.of();

    private JointDrain none() {
        return JointDrain.none(
                cluster.view().at(NOW), StorageDrain.ofEverything(cluster.view()), NOW, true);
    }

    private EvictionAnswer replace() {
        return none().with(List.of("a1"), List.of(cluster.pod("db-0"))).answer();
    }

    private Optional<ReplacedCopy.Clearance> clearance() {
        return none().replacedCopies(List.of("a1")).orElseThrow().getFirst().clearance();
    }

    private boolean mayMove() {
        return Rebuild.of(cluster.view(), cluster.pod("db-0"), new DataStep.NewClaims(), NOW)
                        .allowed()
                && Rebuild.ofDisk(
                                cluster.view(), cluster.pod("db-0"), new DataStep.NewClaims(), NOW)
                        .allowed();
    }

    private void assertProvenBy(String... members) {
        assertThat(replace().reasons()).isEmpty();
        assertThat(((ReplacedCopy.OtherMembers) clearance().orElseThrow()).members())
                .containsExactly(members);
        assertThat(mayMove()).isTrue();
    }

    private void assertRefused(String because) {
        assertThat(reasons(replace())).anyMatch(reason -> reason.contains(because));
        assertThat(clearance()).isEmpty();
        assertThat(mayMove()).isFalse();
    }

    private void createClaim(String member, long time) {
        cluster.put(
                new Change.ClaimPut(
                        requireNonNull(cluster.view().claim("ns", "data-" + member))
                                .createdAt(time)));
    }

    private void check(long until) {
        trusted = Map.of(cluster.view().policies("ns").iterator().next().policy().key(), until);
        putFacts();
    }

    private void describe(Function<String, Durability> member) {
        members = Stream.of("db-0", "db-1", "db-2").collect(Collectors.toMap(name -> name, member));
        putFacts();
    }

    private static Durability resyncing(
            Durability.Writes writes, boolean primary, Durability.Query query) {
        return new Durability(
                true,
                Optional.empty(),
                Optional.empty(),
                writes,
                primary,
                /* likelyPrimary= */ false,
                Set.of(),
                query,
                false,
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    private void describeAsResyncing(Durability.Query query) {
        describe(_ -> resyncing(Durability.Writes.BY_QUORUM, false, query));
    }

    private void putFacts() {
        DatabaseFacts none = DatabaseFacts.NONE;
        cluster.put(
                new Change.FactsPut(
                        "ns",
                        new DatabaseFacts(
                                none.signs(),
                                none.needs(),
                                Map.of(),
                                Set.of(),
                                new AcceptedRisks(
                                        Set.of(), Set.of(), Set.of(), trusted, Map.of(), Set.of()),
                                Set.of(),
                                DiskFacts.of(members))));
    }

    private void reportAllCurrent(String more) {
        cluster.report(
                "r",
                """
                {observedAt: '%s', %s groups: [{name: all, members: [db-0, db-1, db-2], quorum: 2, read: 2, write: 2}],
                 members: [{pod: db-0, uid: db-0, current: true}, {pod: db-1, uid: db-1, current: true}, {pod: db-2, uid: db-2, current: true}]}
                """
                        .formatted(NOW, more));
    }

    /** The database replicates asynchronously, and nothing but a report names its primary. */
    private void reportStandbys(String database, String db0, String standby) {
        cluster.enforce("replication: {factor: 3}, quorum: {read: One, write: One}");
        cluster.report(
                "r",
                """
                {observedAt: '%1$s', database: %2$s, groups: [{name: all, members: [db-0, db-1, db-2], read: 1, write: 1}],
                 members: [{pod: db-0, uid: db-0, %3$s}, {pod: db-1, uid: db-1, %4$s}, {pod: db-2, uid: db-2, %4$s}]}
                """
                        .formatted(NOW, database, db0, standby));
    }

    @ParameterizedTest
    @CsvSource({"PostgreSQL, current: true", "Other, 'current: true, electable: false'"})
    void aReportWithoutALeaderProvesNoDisk(String database, String standby) {
        cluster.change("db-0", pod -> pod.ready = false);
        reportStandbys(database, "current: false, silent: true, electable: false", standby);

        assertRefused("names no running leader of all");
        assertThat(Eviction.of(cluster.view(), cluster.pod("db-0"), PodAction.MOVE, NOW).allowed())
                .isTrue();
    }

    @Test
    void aReportProvesNothingOnceItsLeaderIsDown() {
        reportStandbys("PostgreSQL", "current: true, leader: true", "current: true");
        assertProvenBy("ns/db-1", "ns/db-2");

        cluster.change("db-0", pod -> pod.ready = false);
        assertRefused("the only copy of the newest writes");
    }

    @Test
    void aReportWithoutALeaderHoldsUpNoEvictionThatKeepsTheDisk() {
        reportStandbys("PostgreSQL", "current: true", "current: true");

        assertRefused("names no running leader of all");
        assertThat(Eviction.of(cluster.view(), cluster.pod("db-0"), PodAction.MOVE, NOW).allowed())
                .isTrue();
    }

    @Test
    void duringAnElectionTheAdviceIsToWaitAndNotToTrust() {
        reportStandbys("PostgreSQL", "current: true", "current: true");

        assertThat(replace().reasons().stream().flatMap(reason -> reason.fixes().stream()))
                .anyMatch(fix -> fix.startsWith("wait until the database has elected a leader"))
                .noneMatch(fix -> fix.contains("--trust"));
    }

    @Test
    void readyMembersWithOldVolumesAreNamed() {
        assertProvenBy("ns/db-1", "ns/db-2");
        assertThat(clearance())
                .contains(
                        new ReplacedCopy.OtherMembers(
                                List.of("ns/db-1", "ns/db-2"), false, List.of(), List.of()));
    }

    @ParameterizedTest
    @EnumSource
    void noPastOfAPodClearsADiskWhileAllMembersAreDown(PodState.Past past) {
        for (String member : List.of("db-0", "db-1", "db-2")) {
            createClaim(member, AN_HOUR_AGO);
            cluster.change(
                    member,
                    pod -> {
                        pod.ready = false;
                        pod.past = past;
                        pod.created = AN_HOUR_AGO;
                    });
        }

        assertRefused("would lose data for good");
    }

    @Test
    void aMemberOnANodeThatIsBeingRemovedDoesNotCount() {
        cluster.taint("karpenter.sh/disrupted", "NoSchedule", "b1");
        assertRefused("the only copy of the newest writes");
        reportAllCurrent("");
        assertProvenBy("ns/db-2");

        cluster.taint("karpenter.sh/disrupted", "NoSchedule", "c1");
        assertRefused("db-2 (its node is being removed)");
    }

    @Test
    void aMemberWhoseClaimIsBeingDeletedDoesNotCount() {
        OTHERS.forEach(member ->
                cluster.put(
                        new Change.ClaimPut(
                                new ClaimState(
                                        "ns",
                                        "data-" + member,
                                        Map.of(),
                                        Optional.of("pv-data-" + member),
                                        Optional.empty(),
                                        true))));

        assertRefused("db-1 (its PVC is being deleted)");
    }

    @Test
    void aNewVolumeCountsAsDestroyedUntilTheUserHasCheckedIt() {
        createClaim("db-1", AN_HOUR_AGO);
        assertRefused("the volumes of db-1 are less than a day old");
        assertThat(replace().result()).isEqualTo(EvictionResult.UNKNOWN);

        createClaim("db-2", AN_HOUR_AGO + 1);
        check(AN_HOUR_AGO - 1);
        assertRefused("the volumes of db-1, db-2 are less than a day old");
        check(AN_HOUR_AGO);
        assertRefused("the volumes of db-2 are less than a day old");
        check(AN_HOUR_AGO + 1);
        assertProvenBy("ns/db-1", "ns/db-2");
    }

    @Test
    void theDayOfANewVolumeCountsOnlyWhileAnOlderMemberCouldFillIt() {
        long day = 24 * 3600;
        long now = NOW.getEpochSecond();
        describeAsResyncing(Durability.Query.POSSIBLE);
        createClaim("db-0", now - 100 * day);
        OTHERS.forEach(member -> createClaim(member, now - 5 * day));
        cluster.change(
                "db-0",
                pod -> {
                    pod.ready = false;
                    pod.unreadySince = now - 3 * day;
                });
        assertProvenBy("ns/db-1", "ns/db-2");

        cluster.change("db-0", pod -> pod.unreadySince = now - 5 * day + 3600);
        assertRefused("may not have resynced before it went down");

        createClaim("db-1", now - 100 * day);
        assertRefused("the volumes of db-2 may not have resynced");

        createClaim("db-1", now - 5 * day);
        check(now);
        assertProvenBy("ns/db-1", "ns/db-2");
    }

    @Test
    void aFreshReportVouchesForNewVolumes() {
        OTHERS.forEach(member -> createClaim(member, AN_HOUR_AGO));
        reportAllCurrent("");

        assertProvenBy("ns/db-1", "ns/db-2");
        assertThat(clearance())
                .contains(
                        new ReplacedCopy.OtherMembers(
                                List.of("ns/db-1", "ns/db-2"), true, List.of(), List.of()));
    }

    @Test
    void aLocalVolumeIsNoOlderThanItsNode() {
        cluster.change(node -> node.createdAt(AN_HOUR_AGO), "b1");
        assertRefused("the volumes of db-1 are less than a day old");
        check(AN_HOUR_AGO);
        assertProvenBy("ns/db-1", "ns/db-2");
    }

    @Test
    void aMemberOfUnknownSoftwareProvesOnlyADiskOfItsAge() {
        long day = 24 * 3600;
        long now = NOW.getEpochSecond();
        OTHERS.forEach(member -> createClaim(member, now - 50 * day));
        createClaim("db-0", now - 51 * day);
        assertProvenBy("ns/db-1", "ns/db-2");
        assertThat(replace().losses())
                .singleElement()
                .asString()
                .contains("not known to copy it back");
        createClaim("db-0", now - 51 * day - 1);
        assertRefused("not known to copy older data to a new member");
        createClaim("db-0", now - 2 * day);
        assertProvenBy("ns/db-1", "ns/db-2");
    }

    @Test
    void aFailedCopyThatMayBeSalvagedKeepsWritesThatOnlyItHas() {
        SmallCluster async =
                cluster("replication: {factor: 2}, quorum: {read: One, write: One}")
                        .db("db-0", "db-1@b1")
                        .local("db-1", "b1")
                        .replicated("db-0", Amount.Word.One, "a1")
                        .copy("db-0", "a1", Copy.State.Stale);
        assertThat(
                        reasons(
                                Rebuild.of(
                                        async.view(),
                                        async.pod("db-0"),
                                        new DataStep.NewClaims(),
                                        NOW)))
                .singleElement()
                .asString()
                .contains("the only copy of the newest writes");

        async.put(new Change.ListedPut(List.of(new ListedFact.WipedDisks("a1", AN_HOUR_AGO))));
        assertThat(
                        Rebuild.of(async.view(), async.pod("db-0"), new DataStep.NewClaims(), NOW)
                                .allowed())
                .isTrue();
    }

    @Test
    void theDiskOfAWitnessNeedsTheProofToo() {
        cluster.enforce("replication: {factor: 3, witness: {matchLabels: {witness: 'yes'}}}")
                .change("db-0", pod -> pod.labels = Map.of("app", "db", "witness", "yes"));
        assertThat(replace().allowed()).isTrue();

        List.of("db-0", "db-1", "db-2")
                .forEach(member -> cluster.change(member, pod -> pod.ready = false));

        assertRefused("no other members prove");
    }

    @Test
    void aReportThatCannotSeeRepairsVouchesForNoNewVolume() {
        reportAllCurrent("database: Cassandra,");
        assertProvenBy("ns/db-1", "ns/db-2");

        createClaim("db-1", AN_HOUR_AGO);
        assertRefused("does not tell whether a member needs a repair");

        reportAllCurrent("");
        describeAsResyncing(Durability.Query.BLIND_TO_RESYNCS);
        assertRefused("does not tell whether a member needs a repair");

        check(AN_HOUR_AGO);
        assertProvenBy("ns/db-1", "ns/db-2");
    }

    @Test
    void aFailedQueryLeavesTheFirstDiskOfAQuorumFreeAndIsNamedForTheSecond() {
        reportAllCurrent("failure: you may not get Secret db,");
        assertProvenBy("ns/db-1", "ns/db-2");

        createClaim("db-1", AN_HOUR_AGO);
        assertRefused("could not be asked: you may not get Secret db");
    }

    @ParameterizedTest
    @EnumSource
    void theRefusalSaysWhyThereIsNoReport(Durability.Query query) {
        describeAsResyncing(query);
        createClaim("db-1", AN_HOUR_AGO);

        assertRefused(
                switch (query) {
                    case POSSIBLE, BLIND_TO_RESYNCS -> "was not queried";
                    case SWITCHED_OFF -> "holdfast.dev/reporter=none forbids";
                    case UNSUPPORTED -> "cannot query this software";
                });
    }

    @Test
    void withAsynchronousWritesOnlyAKnownPrimaryWithAnOldDiskKeepsThem() {
        for (String primary : List.of("nobody", "db-0")) {
            describe(pod ->
                    resyncing(
                            Durability.Writes.ASYNCHRONOUS,
                            pod.equals(primary),
                            Durability.Query.POSSIBLE));
            assertRefused("the only copy of the newest writes");
        }

        describe(pod ->
                resyncing(
                        Durability.Writes.ASYNCHRONOUS,
                        pod.equals("db-1"),
                        Durability.Query.POSSIBLE));
        createClaim("db-2", AN_HOUR_AGO);
        assertProvenBy("ns/db-1");

        createClaim("db-2", 1);
        createClaim("db-1", AN_HOUR_AGO);
        assertRefused("the volumes of db-1 are less than a day old");
    }

    @Test
    void aMemberThatIsDownNeedsAnotherLeaderOrAMajority() {
        cluster.change("db-0", pod -> pod.ready = false);
        assertProvenBy("ns/db-1", "ns/db-2");

        cluster.enforce("replication: {factor: 3}, quorum: {read: One, write: One}");
        assertRefused("the only copy of the newest writes");

        describe(pod ->
                resyncing(
                        Durability.Writes.BY_QUORUM,
                        !pod.equals("db-2"),
                        Durability.Query.POSSIBLE));
        assertProvenBy("ns/db-1", "ns/db-2");
    }

    @Test
    void aMemberThatIsDownKeepsItsDiskWhileTheQuorumNeedsANodeThatIsBeingRemoved() {
        cluster.change("db-0", pod -> pod.ready = false);
        cluster.taint("karpenter.sh/disrupted", "NoSchedule", "b1");

        assertRefused("the other members are no quorum");
    }

    @Test
    void besideANewMemberThatIsBehindOneThatIsDownNeedsAReportedLeader() {
        cluster.change("db-0", pod -> pod.ready = false);
        createClaim("db-1", AN_HOUR_AGO);
        String report =
                """
                {observedAt: '%s', groups: [{name: all, members: [db-0, db-1, db-2], behind: [db-0, db-1], quorum: 2, read: 2, write: 2}],
                 members: [{pod: db-0, uid: db-0, current: false}, {pod: db-1, uid: db-1, current: false}, {pod: db-2, uid: db-2, current: true, leader: %s}]}
                """;
        cluster.report("r", report.formatted(NOW, false));
        assertRefused("the volumes of db-1 are less than a day old");

        cluster.report("r", report.formatted(NOW, true));
        assertThat(replace().reasons()).isEmpty();
    }

    @Test
    void trustRemovesNoRefusal() {
        check(NOW.getEpochSecond());
        OTHERS.forEach(member -> cluster.change(member, pod -> pod.ready = false));

        assertRefused("would lose data for good");
    }
}
