package dev.holdfast.dryrun.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.overview.Overview.Database;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.SchedulingConstraints;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without the cause that is named, a database survives a loss that it did not survive. */
final class RiskCausesTest {
    private static final String ZONES = "abcde";
    private static final String REPORT =
            "{observedAt: '2026-01-01T00:00:00Z', groups: [%s], members: [{pod: db-0, uid: db-0, current: true}, {pod: db-1, uid: db-1, current: true}, {pod: db-2, uid: db-2, current: true}]}";

    /** A member. Its node is empty if it does not run. */
    private record Pod(String node, List<String> copies) {}

    /** What the policy and the storage system ask for, and where the pods may run. */
    private record Rules(boolean failover, boolean replicates, Amount usable, boolean onlyOwnZone) {

        Rules anywhere() {
            return new Rules(failover, replicates, usable, false);
        }
    }

    private static SmallCluster cluster(List<Pod> pods, Rules rules) {
        SmallCluster cluster =
                new SmallCluster()
                        .enforce(
                                "replication: {%s}, survive: [{lose: {zone: 1}, after: %s}, {lose: {node: 1}, after: %2$s}]"
                                        .formatted(
                                                rules.replicates
                                                        ? "factor: " + pods.size()
                                                        : "by: Any, factor: 1",
                                                rules.failover ? "Failover" : "Now"));
        ZONES.chars()
                .mapToObj(Character::toString)
                .forEach(zone -> cluster.nodes(zone + 1, zone + 2));
        for (int i = 0; i < pods.size(); i++) {
            Pod pod = pods.get(i);
            cluster.db("db-" + i + (pod.node.isEmpty() ? "" : "@" + pod.node))
                    .replicated("db-" + i, rules.usable, pod.copies.toArray(String[]::new));
            if (rules.onlyOwnZone && !pod.node.isEmpty()) {
                NodeAffinity own =
                        NodeAffinity.of(
                                Map.of(Domain.ZONE.key(), pod.node.substring(0, 1)), List.of());
                cluster.change(
                        "db-" + i,
                        fields -> fields.constraints = new SchedulingConstraints(own, List.of()));
            }
        }
        return cluster;
    }

    private static Overview overview(SmallCluster cluster) {
        return Overview.of(Databases.without(cluster.view()));
    }

    private static RiskCause cause(SmallCluster cluster) {
        Overview overview = overview(cluster);
        return new RiskCauses(cluster.view(), overview.zones()).of(overview.databases().getFirst());
    }

    private static Set<String> survived(SmallCluster cluster) {
        Overview overview = overview(cluster);
        Database database = overview.databases().getFirst();
        Set<String> losses = new HashSet<>();
        IntStream.range(0, ZONES.length())
                .filter(zone -> database.zones().get(zone).result() == Result.HOLD)
                .forEach(zone -> losses.add(overview.zones().get(zone)));
        overview.nodes().stream()
                .filter(node -> node.leaves(database).result() == Result.HOLD)
                .forEach(node -> losses.add(node.name()));
        return losses;
    }

    private static String node(Random random) {
        return ZONES.charAt(random.nextInt(3)) + "" + (1 + random.nextInt(2));
    }

    /** A member with a copy beside it, and two in other zones. */
    private static Pod in(int zone) {
        return new Pod(ZONES.charAt(zone) + "1", apart(zone));
    }

    private static List<String> apart(int zone) {
        return IntStream.range(zone, zone + 3)
                .mapToObj(i -> ZONES.charAt(i % ZONES.length()) + "1")
                .toList();
    }

    /** Spreads the copies of each volume that has more than this share of them in one place. */
    private static List<Pod> spread(List<Pod> pods, int placeLength, double share) {
        return pods.stream()
                .map(pod ->
                        pod.copies.stream()
                                        .collect(
                                                Collectors.groupingBy(
                                                        node -> node.substring(0, placeLength),
                                                        Collectors.counting()))
                                        .values()
                                        .stream()
                                        .anyMatch(count -> count > share * pod.copies.size())
                                ? new Pod(pod.node, apart(2))
                                : pod)
                .toList();
    }

    private static SmallCluster without(RiskCause cause, List<Pod> pods, Rules rules) {
        List<Pod> mended =
                switch (cause) {
                    case MEMBER_DOWN ->
                            pods.stream().map(pod -> pod.node.isEmpty() ? in(3) : pod).toList();
                    case COPIES_ON_ONE_NODE -> spread(pods, 2, 0.99);
                    case COPIES_IN_ONE_ZONE -> spread(pods, 1, 0.99);
                    case MAJORITY_IN_ONE_ZONE -> spread(pods, 1, 0.5);
                    case ONE_POD -> List.of(pods.getFirst(), in(3), in(4));
                    case SAME_NODE, SAME_ZONE ->
                            IntStream.range(0, pods.size()).mapToObj(RiskCausesTest::in).toList();
                    case NOWHERE_TO_RESTART, NEEDED_DATABASE, ONE_ZONE, TWO_ZONES, OTHER -> pods;
                };
        return cluster(
                mended,
                cause == RiskCause.NOWHERE_TO_RESTART
                        ? rules.anywhere()
                        : cause == RiskCause.ONE_POD
                                ? new Rules(rules.failover, true, rules.usable, rules.onlyOwnZone)
                                : rules);
    }

    @Test
    void removingTheCauseChangesTheAnswer() {
        Set<RiskCause> seen = EnumSet.noneOf(RiskCause.class);
        Random random = new Random(7);
        for (int round = 0; round < 2000; round++) {
            Rules rules =
                    new Rules(
                            random.nextBoolean(),
                            random.nextInt(5) > 0,
                            random.nextBoolean() ? Amount.Word.One : Amount.Word.Majority,
                            random.nextInt(4) == 0);
            List<Pod> pods = new ArrayList<>();
            for (int left = 1 + random.nextInt(5); left > 0; left--) {
                pods.add(
                        new Pod(
                                random.nextInt(8) == 0 ? "" : node(random),
                                Stream.generate(() -> node(random))
                                        .limit(2 + random.nextInt(2))
                                        .distinct()
                                        .toList()));
            }
            SmallCluster cluster = cluster(pods, rules);
            RiskCause cause =
                    overview(cluster).databases().getFirst().isAtRisk()
                            ? cause(cluster)
                            : RiskCause.OTHER;
            if (cause != RiskCause.OTHER) {
                seen.add(cause);
                Set<String> after = survived(without(cause, pods, rules));
                String example = "%s of %s, %s".formatted(cause, pods, rules);
                assertThat(survived(cluster).containsAll(after)).as(example).isFalse();
                if (cause == RiskCause.SAME_NODE || cause == RiskCause.SAME_ZONE) {
                    // A spread that only makes another loss fatal has not helped.
                    assertThat(after).as(example).containsAll(survived(cluster));
                }
            }
        }
        assertThat(EnumSet.complementOf(EnumSet.copyOf(seen)))
                .containsExactly(
                        RiskCause.NEEDED_DATABASE,
                        RiskCause.ONE_ZONE,
                        RiskCause.TWO_ZONES,
                        RiskCause.OTHER);
    }

    @ParameterizedTest
    @CsvSource({
        "a1 a2, One, false, COPIES_IN_ONE_ZONE",
        "a1, One, false, COPIES_ON_ONE_NODE",
        "a1 a2 b1, Majority, false, MAJORITY_IN_ONE_ZONE",
        "a1 b1, Majority, false, OTHER",
        "a1 b1 c1, One, true, NOWHERE_TO_RESTART"
    })
    void aSinglePodThatMayRestartElsewhereIsNotTheCause(
            String copies, Amount.Word usable, boolean onlyOwnZone, RiskCause cause) {
        Pod pod = new Pod("b1", List.of(copies.split(" ", -1)));
        assertThat(cause(cluster(List.of(pod), new Rules(true, true, usable, onlyOwnZone))))
                .isEqualTo(cause);
    }

    @ParameterizedTest
    @CsvSource({
        "2, One, db-0-0@a1 db-0-1@a2 db-1-0@a3 db-1-1@b1 db-2-0@b2 db-2-1@b3, SAME_ZONE",
        "3, Majority, db-0-0@a1 db-0-1@a2 db-0-2@b1 db-1-0@a3 db-1-1@b2 db-1-2@b3, TWO_ZONES"
    })
    void eachShardSpreadsByItself(int factor, String quorum, String pods, RiskCause cause) {
        SmallCluster cluster =
                new SmallCluster()
                        .enforce(
                                "replication: {by: Pattern, pattern: 'db-(.)', factor: %d}, quorum: {read: %s, write: %2$s}, survive: [{lose: {zone: 1}, after: Now}]"
                                        .formatted(factor, quorum))
                        .nodes("a1", "a2", "a3", "b1", "b2", "b3")
                        .db(pods.split(" ", -1));

        assertThat(cause(cluster)).isEqualTo(cause);
    }

    @Test
    void aReportOfTheSameGroupKeepsTheCause() {
        SmallCluster cluster =
                new SmallCluster()
                        .enforce(
                                "replication: {factor: 3}, survive: [{lose: {zone: 1}, after: Now}]")
                        .nodes("a1", "a2", "b1")
                        .db("db-0@a1", "db-1@a2", "db-2@b1")
                        .report("r", REPORT.formatted("{name: g, members: [db-0, db-1, db-2]}"));

        assertThat(cause(cluster)).isEqualTo(RiskCause.TWO_ZONES);
    }

    @Test
    void aSpreadThatCrowdsAnotherGroupIsNoHelp() {
        SmallCluster cluster =
                new SmallCluster()
                        .enforce(
                                "replication: {by: Any, factor: 2}, quorum: {read: One, write: One}, survive: [{lose: {zone: 1}, after: Now}]")
                        .nodes("a1", "a2", "b1")
                        .db("db-0@a1", "db-1@a2", "db-2@b1")
                        .report(
                                "r",
                                REPORT.formatted(
                                        "{name: g, members: [db-0, db-1]}, {name: h, members: [db-0, db-2]}, {name: i, members: [db-1, db-2]}"));

        assertThat(cause(cluster)).isEqualTo(RiskCause.TWO_ZONES);
    }

    @Test
    void aSecondRoleDoesNotSplitTheGroupOfTheFirst() {
        String goal = "survive: [{lose: {zone: 1}, after: Now}]";
        SmallCluster cluster =
                new SmallCluster()
                        .policy(
                                "p",
                                "{selector: {matchLabels: {app: db}}, roles: [{name: voters, replication: {factor: 3}, %s}, {name: data, members: {ordinals: '1-2'}, replication: {factor: 2}, quorum: {read: One, write: One}, %1$s}]}"
                                        .formatted(goal))
                        .nodes("a1", "a2", "b1", "c1")
                        .db("db-0@a1", "db-1@a2", "db-2@b1");

        assertThat(cause(cluster)).isEqualTo(RiskCause.SAME_ZONE);
    }

    @Test
    void membersCannotSpreadOverOneZone() {
        SmallCluster cluster =
                new SmallCluster()
                        .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                        .nodes("a1", "a2", "a3")
                        .db("db-0@a1", "db-1@a2", "db-2@a3");

        assertThat(cause(cluster)).isEqualTo(RiskCause.ONE_ZONE);
    }

    @Test
    void aMemberThatDoesNotExistIsTheCause() {
        SmallCluster cluster =
                new SmallCluster()
                        .enforce(
                                "replication: {factor: 3}, survive: [{lose: {zone: 1}, after: Now}]")
                        .nodes("a1", "b1", "c1")
                        .db("db-0@a1", "db-1@b1")
                        .owner("db", 3, SmallCluster.DB);
        assertThat(cause(cluster)).isEqualTo(RiskCause.MEMBER_DOWN);
    }
}
