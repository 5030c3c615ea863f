package dev.holdfast.reporters.ask;

import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.Group;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.Effort;
import dev.holdfast.testkit.SmallCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** A summary may add a no, and never a yes. It keeps the yeses that matter most. */
final class ReportSummaryTest {
    private static final String ZONE = "survive: [{lose: {zone: 1}}]";
    private static final String GOALS =
            "survive: [{lose: {zone: 1}}, {lose: {node: 1}, keep: [Read]},"
                    + " {lose: {zone: 1}, keep: [Data]}, {lose: {node: 1}, keep: [Acked]}]";

    private static String zone(int ordinal) {
        return "abc".substring(ordinal % 3, ordinal % 3 + 1);
    }

    private static SmallCluster cluster(List<Pod> pods, String role) {
        SmallCluster cluster = new SmallCluster().enforce("replication: {factor: 3}, " + role);
        for (int i = 0; i < pods.size(); i++) {
            Pod pod = pods.get(i);
            String node = zone(i) + i;
            cluster.nodes(node).db(pod.name() + "@" + node).local(pod.name(), node);
            cluster.change(pod.name(), fields -> fields.uid = pod.uid());
        }
        return cluster;
    }

    private static ReportSpec report(List<Pod> pods, Observation seen, int mostGroups)
            throws Unanswered {
        return new ReportBuilder(new Recorded("ns", pods).target(), List.of())
                .of(seen, NOW, mostGroups);
    }

    private static SmallCluster with(SmallCluster cluster, ReportSpec report) {
        return cluster.report(new DataReport("ns", "r", report));
    }

    @Test
    void aSummaryNeverSaysYesWhereAllGroupsDoNot() throws Unanswered {
        int summaries = 0;
        int yeses = 0;
        int lacking = 0;
        int seeds = Effort.of(30, 300);
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(seed);
            List<Pod> pods = Recorded.pods("db", 5 + random.nextInt(5));
            Observation seen = anyDatabase(pods, random);
            SmallCluster cluster = anyCluster(pods, random);
            ReportSpec full = report(pods, seen, 1000);
            List<Boolean> truth = answers(with(cluster, full), pods);
            for (int most : List.of(full.groups().size() / 2, 8, 4)) {
                ReportSpec summary;
                try {
                    summary = report(pods, seen, most);
                } catch (Unanswered tooDifferent) {
                    assertThat(tooDifferent.kind()).isEqualTo(Unanswered.Kind.TOO_LARGE);
                    continue;
                }
                summaries += summary.equals(full) ? 0 : 1;
                lacking += summary.toString().contains("behind in some are") ? 1 : 0;
                List<Boolean> said = answers(with(cluster, summary), pods);
                for (int i = 0; i < said.size(); i++) {
                    yeses += said.get(i) ? 1 : 0;
                    assertThat(said.get(i) && !truth.get(i))
                            .as("a false yes: seed %d, %d groups, question %d", seed, most, i)
                            .isFalse();
                }
            }
        }
        assertThat(summaries).isGreaterThan(seeds);
        assertThat(lacking).isGreaterThan(seeds / 10);
        assertThat(yeses).isGreaterThan(seeds * 20 / 3);
    }

    private static List<Boolean> answers(SmallCluster cluster, List<Pod> pods) {
        List<Boolean> yes = new ArrayList<>();
        Answers.results(cluster).forEach(result -> yes.add(result == Result.HOLD));
        for (int i = 0; i < pods.size(); i++) {
            String pod = pods.get(i).name();
            yes.add(Answers.evict(cluster, pod).allowed());
            yes.add(
                    Eviction.of(cluster.view(), cluster.pod(pod), PodAction.RESTART, NOW)
                            .allowed());
            yes.add(Answers.evict(cluster, pod, pods.get((i + 3) % pods.size()).name()).allowed());
        }
        return yes;
    }

    private static SmallCluster anyCluster(List<Pod> pods, Random random) {
        List<String> more = List.of("", "", ", quorum: {acks: 2}", ", disruption: {keep: Survive}");
        SmallCluster cluster = cluster(pods, GOALS + more.get(random.nextInt(more.size())));
        String odd = pods.get(random.nextInt(pods.size())).name();
        return switch (random.nextInt(6)) {
            case 0 -> cluster.change(odd, pod -> pod.ready = false);
            case 1 -> cluster.change(odd, pod -> pod.uid = "restarted");
            default -> cluster;
        };
    }

    private static Observation anyDatabase(List<Pod> pods, Random random) {
        Observation seen = new Observation();
        int racks = random.nextInt(4);
        for (int i = 0; i < pods.size(); i++) {
            if (random.nextInt(30) > 0) {
                seen.member(pods.get(i)).current();
            }
            if (racks > 0) {
                seen.rack(pods.get(i), racks == 1 ? zone(random.nextInt(3)) : zone(i));
            }
        }
        int copies = 1 + random.nextInt(4);
        int write = 1 + random.nextInt(copies);
        int kind = random.nextInt(4);
        int trouble = random.nextInt(3) * 10;
        boolean spread = random.nextBoolean();
        for (int i = 0; i < 30; i++) {
            GroupObservation group = seen.group("group " + i);
            List<Pod> order = new ArrayList<>(pods);
            Collections.shuffle(order, random);
            List<String> zones = new ArrayList<>();
            for (Pod pod : order) {
                String zone = zone(pods.indexOf(pod));
                if (zones.size() < copies && !(spread && zones.contains(zone))) {
                    zones.add(zone);
                    var _ = random.nextInt(100) < trouble ? group.behind(pod) : group.member(pod);
                }
            }
            if (random.nextInt(400) < trouble) {
                var _ = random.nextBoolean() ? group.lacks(1) : group.withoutPod("stranger");
            }
            switch (kind) {
                case 0 -> group.majorityOf(zones.size() + group.withoutPod.size());
                case 1 -> group.needs(1, write).acked(copies);
                case 2 -> group.needs(1, write);
                default -> group.acked(write);
            }
        }
        return seen;
    }

    /** 100 brokers in three racks; each partition has a copy in each rack. */
    private static Observation kafka(List<Pod> pods, int partitions, int behind) {
        Observation seen = new Observation();
        Random random = new Random(1);
        for (int i = 0; i < pods.size(); i++) {
            seen.member(pods.get(i)).current();
            seen.rack(pods.get(i), zone(i));
        }
        for (int i = 0; i < partitions; i++) {
            GroupObservation group = seen.group("topic t" + i / 100).needs(1, 2);
            for (int rack = 0; rack < 3; rack++) {
                int broker = rack + 3 * random.nextInt(rack == 0 ? 34 : 33);
                Pod pod = pods.get(broker);
                var _ = broker == behind ? group.behind(pod) : group.member(pod);
            }
        }
        return seen;
    }

    @Test
    void kafkaWithRacksKeepsItsYesForAZoneInASmallObject() throws Unanswered {
        List<Pod> pods = Recorded.pods("db", 100);
        ReportSpec report = report(pods, kafka(pods, 100_000, -1), 1000);
        SmallCluster cluster = with(cluster(pods, ZONE), report);

        assertThat(report.groups().getFirst().count()).contains(100_000);
        assertThat(new JsonMapper().writeValueAsBytes(ReportDocument.SPEC.write(report)))
                .hasSizeLessThan(20_000);
        assertThat(Answers.goal(cluster).result()).isEqualTo(Result.HOLD);
        assertThat(Answers.evict(cluster, "db-0", "db-3").allowed()).isTrue();
        assertThat(Answers.evict(cluster, "db-0", "db-1").allowed()).isFalse();
    }

    @Test
    void aBrokerThatIsBehindKeepsOnlyTheOtherRacksAndMayGoItself() throws Unanswered {
        List<Pod> pods = Recorded.pods("db", 100);
        SmallCluster cluster = with(cluster(pods, ZONE), report(pods, kafka(pods, 20_000, 0), 100));

        assertThat(Answers.goal(cluster).result()).isEqualTo(Result.FAIL);
        assertThat(Answers.evict(cluster, "db-0").allowed()).isTrue();
        assertThat(Answers.evict(cluster, "db-3").allowed()).isTrue();
        assertThat(Answers.evict(cluster, "db-1").reasons().getFirst().message())
                .contains("db-0 is behind");
    }

    @Test
    void rareGroupsKeepTheirNamesAndPods() throws Unanswered {
        List<Pod> pods = Recorded.pods("db", 100);
        Observation seen = kafka(pods, 5000, -1);
        seen.group("topic orders").member(pods.get(2)).needs(1, 1);
        seen.group("topic logs").member(pods.get(7)).needs(1, 1);

        assertThat(report(pods, seen, 1000).groups())
                .filteredOn(group -> group.choose().isEmpty())
                .extracting(Group::members)
                .containsExactly(List.of("db-7"), List.of("db-2"));
    }

    @Test
    void groupsThatNoRuleCanStandForAreAFailure() {
        List<Pod> pods = Recorded.pods("db", 100);
        Observation seen = kafka(pods, 5000, -1);
        pods.forEach(pod -> seen.member(pod).votes(2));

        assertThatThrownBy(() -> report(pods, seen, 1000)).hasMessageContaining("too many");
    }
}
