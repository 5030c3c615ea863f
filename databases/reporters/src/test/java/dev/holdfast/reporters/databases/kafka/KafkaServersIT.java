package dev.holdfast.reporters.databases.kafka;

import static dev.holdfast.reporters.databases.kafka.KafkaScenarios.topic;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.report.Group;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.databases.mesh.Mesh;
import dev.holdfast.reporters.real.Answer;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.DiskTrial;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.Wires;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Reports about real Kafka clusters, against what producers and consumers see after a loss. */
@Tag("full")
class KafkaServersIT {
    private static final String VERSION = "4.1.1";
    private static final String OLD_VERSION = "3.7.2";

    private static Layout three(String network) {
        return Layout.of(network, "kafka-0@a1", "kafka-1@b1", "kafka-2@c1");
    }

    private static Predicate<ReportSpec> has(Predicate<Group> group) {
        return report -> report.groups().stream().anyMatch(group);
    }

    private static Predicate<ReportSpec> hasTopic(String name) {
        return has(group -> group.name().equals("topic " + name));
    }

    @TestFactory
    Stream<DynamicTest> noYesLosesAWrite() {
        return DiskTrial.inAllStates(
                new Score("Kafka " + VERSION), () -> new KafkaMembers(three("127.30.20")));
    }

    @Test
    void threeBrokersThatAreControllersToo() throws Exception {
        Layout layout = three("127.30.1");
        try (var servers = new KafkaServers("kafka", "kafka-three", layout);
                var kafka = new KafkaScenarios(VERSION, layout, servers.start())) {
            kafka.client.create(new NewTopic("main", 6, (short) 3));
            Asked spread = kafka.askHealthy("three.txt");
            kafka.loseNode("3 brokers, spread", spread, "c1", true);

            Asked oneDown =
                    kafka.ask(
                            layout.down("kafka-2"),
                            "one-down.txt",
                            has(group -> group.quorum().isPresent() && !group.behind().isEmpty()));
            assertThat(oneDown.member("kafka-2").current()).isFalse();
            Asked packed = spread.placed("kafka-1@c2");
            kafka.lose(
                    "3 brokers, one down",
                    oneDown,
                    "b1",
                    false,
                    Map.of(
                            "3 brokers, one down", oneDown.without("b"),
                            "3 brokers, two in a zone", packed.without("c"),
                            "3 brokers, two on a node", spread.placed("kafka-1@c1").without("c1")));
            kafka.heal();

            followerOutOfSync(kafka, layout);
        }
    }

    private static void followerOutOfSync(KafkaScenarios kafka, Layout layout) throws Exception {
        kafka.client.create(new NewTopic("big", Map.of(0, List.of(0, 1, 2))));
        kafka.client.throttle("big", 3, true);
        kafka.servers.processes().kill("kafka-2");
        kafka.client.fill("big");
        kafka.heal();
        Asked asked =
                kafka.ask(
                        layout,
                        "out-of-sync.txt",
                        report ->
                                report.groups().stream()
                                        .filter(group -> !group.behind().isEmpty())
                                        .map(group -> group.name() + group.behind())
                                        .toList()
                                        .equals(List.of("topic big[kafka-2]")));
        assertThat(asked.member("kafka-2").current()).isTrue();
        String state = "a follower is out of the ISR of one partition";
        kafka.loseNode(state, asked, "c1", true);
        kafka.heal();
        kafka.loseNode(state, asked, "a1", false);
    }

    @Test
    void aControllerThatHangsOrThatAloneReachesAllGetsNoPlainYes() throws Exception {
        Layout layout = three("127.30.6");
        try (var servers = new KafkaServers("kafka", "kafka-sick", layout)) {
            Wires wires = servers.startWired();
            try (var kafka = new KafkaScenarios(VERSION, layout, servers)) {
                kafka.client.create(new NewTopic("main", 6, (short) 3));
                Score score = new Score("Kafka " + VERSION);
                List<String> pods = leaderFirst(kafka.askHealthy("sick.txt"));
                servers.processes().freeze(pods.getFirst());
                Asked hanging = Asked.by("kafka", layout);
                servers.processes().kill(pods.getLast());
                Answer answer = hanging.without(layout.node(pods.getLast()));
                assertThat(hanging.member(pods.getFirst()).isSilent()).isTrue();
                assertThat(hanging.report().databaseFailedAt().isPresent())
                        .isEqualTo(hanging.report().failure().isPresent());
                score.record(
                        "the active controller hangs",
                        answer,
                        kafka.truth(false),
                        answer.writes() == Result.UNKNOWN
                                ? Score.Grade.UNKNOWN
                                : Score.Grade.RIGHT);
                servers.processes().thaw(pods.getFirst());
                kafka.heal();

                pods = leaderFirst(kafka.askHealthy("sick.txt"));
                wires.cut(pods.get(1), pods.get(2));
                Asked cut = Asked.by("kafka", layout);
                servers.processes().kill(pods.getFirst());
                score.recordUnrevealed(
                        "controllers do not reach each other",
                        cut,
                        pods.getFirst(),
                        kafka.truth(false),
                        Mesh.UNSEEN);
            }
        }
    }

    private static List<String> leaderFirst(Asked asked) {
        return asked.layout().pods().stream()
                .sorted(Comparator.comparing(pod -> !asked.member(pod).leads()))
                .toList();
    }

    @Test
    void topicsWithOtherSettings() {
        Layout layout = three("127.30.2");
        try (var servers = new KafkaServers("kafka", "kafka-topics", layout);
                var kafka = new KafkaScenarios(VERSION, layout, servers.start())) {
            kafka.client.create(new NewTopic("main", 6, (short) 3));
            // The cluster's min.insync.replicas is 2, and Kafka takes writes all the same.
            kafka.client.create(new NewTopic("single", Map.of(0, List.of(0))));
            Asked single = kafka.ask(layout, "one-copy.txt", hasTopic("single"));
            kafka.loseNode("a topic with one copy", single, "b1", true);
            kafka.heal();
            kafka.loseNode("a topic with one copy", single, "a1", false);
            kafka.heal("single");

            record Setting(int copies, int minIsr, boolean works) {}
            for (Setting it :
                    List.of(
                            new Setting(2, 1, true),
                            new Setting(2, 2, false),
                            new Setting(3, 3, false))) {
                String name = "copies-%d-min-%d".formatted(it.copies(), it.minIsr());
                kafka.client.create(topic(name, it.copies(), it.minIsr()));
                kafka.ask(layout, name + ".txt", hasTopic(name));
                kafka.loseNode(
                        "a topic with %d copies and min.insync.replicas %d"
                                .formatted(it.copies(), it.minIsr()),
                        kafka.askHealthy(name + ".txt"),
                        "a1",
                        it.works());
                kafka.heal(name);
            }
        }
    }

    @Test
    void sixBrokersInThreeRacks() throws Exception {
        Layout layout = three("127.30.3").with("kafka-3@a2", "kafka-4@b2", "kafka-5@c2");
        try (var servers = new KafkaServers("kafka", "kafka-six", layout);
                var kafka = new KafkaScenarios(VERSION, layout, servers.start())) {
            kafka.client.create(new NewTopic("main", 12, (short) 3));
            kafka.lose("6 brokers, spread", kafka.askHealthy("six.txt"), "a", true, Map.of());
            kafka.heal();

            kafka.client.create(new NewTopic("packed", Map.of(0, List.of(0, 3, 1))));
            kafka.ask(layout, "packed.txt", hasTopic("packed"));
            String state = "a partition has two copies in one zone";
            Asked packed = kafka.askHealthy("packed.txt");
            kafka.lose(state, packed, "a2", true, Map.of());
            Asked oneDown =
                    kafka.ask(
                            layout.down("kafka-3"),
                            "six-one-down.txt",
                            has(group -> group.behind().equals(List.of("kafka-3"))));
            kafka.lose(
                    "6 brokers, one down",
                    oneDown,
                    "a1",
                    false,
                    Map.of(state, packed.without("a")));
            kafka.heal("packed");

            kafka.client.create(new NewTopic("moving", Map.of(0, List.of(3, 4))));
            kafka.client.fill("moving");
            kafka.client.throttle("moving", 6, true);
            var target = Optional.of(new NewPartitionReassignment(List.of(3, 4, 5)));
            var partition = new TopicPartition("moving", 0);
            kafka.client.change(
                    it -> it.alterPartitionReassignments(Map.of(partition, target)).all());
            Asked moving =
                    kafka.ask(
                            layout, "reassignment.txt", has(group -> group.because().isPresent()));
            kafka.lose(
                    "the third copy of a partition is being made", moving, "a2", false, Map.of());
        }
    }

    @Test
    void controllersWithPodsOfTheirOwn() {
        Layout layout = Layout.of("127.30.4", "kafka-0@a1", "kafka-1@b1", "controller-2@c1");
        try (var servers = new KafkaServers("kafka-zookeeper", "kafka-controllers", layout)) {
            servers.startKraft(List.of("controller-2"), List.of("kafka-0", "kafka-1"), _ -> "");
            try (var kafka = new KafkaScenarios(OLD_VERSION, layout, servers)) {
                kafka.client.create(topic("main", 2, 1));
                Asked asked = kafka.askHealthy("own-controller.txt");
                assertThat(asked.member("controller-2").leader()).contains(true);
                String state = "one controller with a pod of its own";
                kafka.loseNode(state, asked, "a1", true);
                kafka.heal();
                kafka.lose(
                        state + ", beside a broker",
                        asked.placed("controller-2@b2"),
                        "b",
                        false,
                        Map.of());
            }
        }
    }

    @Test
    void brokersWithZooKeeper() {
        Layout layout = three("127.30.5");
        try (var servers = new KafkaServers("kafka-zookeeper", "kafka-zookeeper", layout);
                var kafka = new KafkaScenarios(OLD_VERSION, layout, servers.startWithZooKeeper())) {
            kafka.client.create(new NewTopic("main", 6, (short) 3));
            kafka.loseNode("ZooKeeper, spread", kafka.askHealthy("zookeeper.txt"), "c1", true);
            // Its pod is still Ready, as on a node that has just died.
            Asked silent =
                    kafka.ask(layout, "zookeeper-one-down.txt", has(it -> it.lacks().isPresent()));
            kafka.loseNode("ZooKeeper, one dead and Ready", silent, "a1", false);
        }
    }
}
