package dev.holdfast.reporters.databases.kafka;

import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;

/**
 * The metadata log of KRaft, as the active controller sees it. All numbers are ids of nodes.
 *
 * @param caughtUp the voters and brokers that follow the log, with the end of their copy
 * @param hosts of the voters; Kafka tells them since 3.9
 */
record KraftQuorum(
        int leader,
        SortedSet<Integer> voters,
        Map<Integer, Long> caughtUp,
        Map<Integer, String> hosts) {

    /** Followers fetch twice a second, and a voter gives up on its leader after two seconds. */
    private static final long LAG_MILLIS = 5000;

    static KraftQuorum of(DescribeQuorumResponseData reply) throws Unanswered {
        KafkaWire.check(reply.errorCode(), "describe the quorum");
        PartitionData log =
                reply.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .findFirst()
                        .orElseThrow(KraftQuorum::leaderless);
        KafkaWire.check(log.errorCode(), "describe the quorum");
        ReplicaState leader =
                log.currentVoters().stream()
                        .filter(voter -> voter.replicaId() == log.leaderId())
                        .findFirst()
                        .filter(_ -> log.highWatermark() >= 0)
                        .orElseThrow(KraftQuorum::leaderless);

        SortedSet<Integer> voters = new TreeSet<>();
        log.currentVoters().forEach(voter -> voters.add(voter.replicaId()));
        Map<Integer, Long> caughtUp = new HashMap<>();
        // A controller that lost its disk is an observer with the id of the voter that it was.
        Stream.concat(
                        log.currentVoters().stream(),
                        log.observers().stream().filter(it -> !voters.contains(it.replicaId())))
                .filter(node -> follows(node, leader, log.highWatermark()))
                .forEach(node -> caughtUp.put(node.replicaId(), node.logEndOffset()));
        Map<Integer, String> hosts = new HashMap<>();
        reply.nodes()
                .forEach(node ->
                        node.listeners().forEach(it -> hosts.put(node.nodeId(), it.host())));
        return new KraftQuorum(log.leaderId(), voters, caughtUp, hosts);
    }

    /** Both times are of the leader's clock. Before Kafka 3.3 there are none. */
    private static boolean follows(ReplicaState node, ReplicaState leader, long committed) {
        long now = leader.lastCaughtUpTimestamp();
        return now < 0
                ? node.logEndOffset() >= committed
                : node.lastCaughtUpTimestamp() >= Math.max(0, now - LAG_MILLIS);
    }

    private static Unanswered leaderless() {
        return new Unanswered(Kind.NONSENSE, "the quorum of the controllers has no leader");
    }
}
