package dev.holdfast.reporters.databases.kafka;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.databases.kafka.Broker.MinIsr;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;

/** Makes a group of each partition in the metadata, with what a write with acks=all needs. */
final class Partitions {
    private final List<MetadataResponseTopic> topics;
    private final KafkaNodes nodes;
    private final Set<Integer> live;

    /** The default of {@code min.insync.replicas} of each broker that has told it. */
    private final Map<Integer, Integer> defaults = new HashMap<>();

    private final Set<Integer> lost = new HashSet<>();

    /**
     * @param live the brokers that are not fenced
     */
    Partitions(MetadataResponseData metadata, KafkaNodes nodes, Set<Integer> live)
            throws Unanswered {
        this.topics = new ArrayList<>(metadata.topics());
        this.nodes = nodes;
        this.live = live;
        for (var topic : topics) {
            KafkaWire.check(topic.errorCode(), "describe some topics");
            if (topic.name() == null
                    || topic.partitions().isEmpty()
                    || topic.partitions().stream().anyMatch(it -> !isSound(it))) {
                throw new Unanswered(Kind.NONSENSE, "the metadata of a topic contradicts itself");
            }
        }
        // Equal groups get the name of the first. Users know their own topics best.
        topics.sort(
                Comparator.comparing(MetadataResponseTopic::isInternal)
                        .thenComparing(MetadataResponseTopic::name));
    }

    private static boolean isSound(MetadataResponsePartition partition) {
        Set<Integer> replicas = new HashSet<>(partition.replicaNodes());
        return !replicas.isEmpty()
                && replicas.size() == partition.replicaNodes().size()
                && replicas.containsAll(partition.isrNodes());
    }

    /** How many brokers have replicas, are fenced, and have no known pod. After {@link #addTo}. */
    int lostBrokers() {
        return lost.size();
    }

    /**
     * @param source gave the metadata
     * @param brokers all that have answered
     */
    void addTo(
            Observation seen, Broker source, DatabaseConnection database, Map<Pod, Broker> brokers)
            throws IOException {
        List<String> names = topics.stream().map(MetadataResponseTopic::name).toList();
        if (source.authorizes()) {
            refuseHiddenTopics(names, source, database, brokers);
        }
        Map<String, Optional<MinIsr>> settings = source.minIsr(names);
        // One topic without a value of its own shows the default of each broker.
        List<String> sample =
                names.stream()
                        .filter(name -> of(settings, name).filter(it -> !it.own()).isPresent())
                        .limit(1)
                        .toList();
        if (!sample.isEmpty()) {
            askAll(database, brokers, broker -> of(broker.minIsr(sample), sample.getFirst()))
                    .forEach((pod, its) ->
                            nodes.id(pod)
                                    .ifPresent(id ->
                                            its.ifPresent(it -> defaults.put(id, it.copies()))));
        }
        boolean lags =
                topics.stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(it -> it.isrNodes().size() < it.replicaNodes().size());
        Map<String, Set<Integer>> moving = lags ? source.reassignments() : Map.of();
        for (var topic : topics) {
            Optional<MinIsr> minIsr = of(settings, topic.name());
            if (minIsr.isEmpty()) {
                continue;
            }
            String name = "topic " + topic.name();
            for (var partition : topic.partitions()) {
                GroupObservation group = seen.group(name);
                replicas(partition, group);
                needs(partition, minIsr.get(), group);
                if (moving.getOrDefault(topic.name(), Set.of())
                        .contains(partition.partitionIndex())) {
                    group.because("a partition is being reassigned");
                }
            }
        }
    }

    private static Optional<MinIsr> of(Map<String, Optional<MinIsr>> settings, String topic) {
        return settings.getOrDefault(topic, Optional.empty());
    }

    /** Metadata leaves out what the login may not describe, without a word. The disks do not. */
    private static void refuseHiddenTopics(
            List<String> names,
            Broker source,
            DatabaseConnection database,
            Map<Pod, Broker> brokers)
            throws IOException {
        Set<String> known = new HashSet<>(names);
        Set<String> others = ConcurrentHashMap.newKeySet();
        askAll(
                database,
                brokers,
                broker ->
                        others.addAll(
                                broker.topicsOnDisk().stream()
                                        .filter(topic -> !known.contains(topic))
                                        .toList()));
        if (!others.isEmpty()) {
            source.mustSee(others);
        }
    }

    private void replicas(MetadataResponsePartition partition, GroupObservation group) {
        int lacks = 0;
        for (int id : partition.replicaNodes()) {
            boolean inSync =
                    partition.leaderId() >= 0
                            && live.contains(id)
                            && partition.isrNodes().contains(id)
                            && !partition.offlineReplicas().contains(id);
            Optional<Pod> pod = nodes.pod(id);
            if (pod.isPresent() && inSync) {
                group.member(pod.get());
            } else if (pod.isPresent()) {
                group.behind(pod.get());
            } else if (inSync) {
                group.withoutPod("broker " + id);
            } else {
                // A policy may vouch for a member without a pod, so this must not be one.
                lacks++;
                if (!live.contains(id)) {
                    lost.add(id);
                }
            }
        }
        group.lacks(lacks);
    }

    /**
     * Any replica may lead, and applies its own default. Kafka never waits for more copies than
     * there are. Below the minimum the high watermark stands still, so the last records cannot be
     * read either.
     */
    private void needs(MetadataResponsePartition partition, MinIsr minIsr, GroupObservation group) {
        List<Integer> replicas = partition.replicaNodes();
        IntSummaryStatistics copies = new IntSummaryStatistics();
        for (int id : replicas) {
            int its = minIsr.own() ? minIsr.copies() : defaults.getOrDefault(id, minIsr.copies());
            copies.accept(Math.min(its, replicas.size()));
        }
        group.needs(copies.getMax(), copies.getMax());
        if (copies.getMin() < copies.getMax()) {
            group.acked(copies.getMin());
        }
    }

    private interface Question<T> {
        T ask(Broker broker) throws IOException;
    }

    /** Asks the brokers that have answered before. Each must answer again. */
    private static <T> Map<Pod, T> askAll(
            DatabaseConnection database, Map<Pod, Broker> brokers, Question<T> question)
            throws IOException {
        Map<Pod, T> answers = new HashMap<>();
        database.<Optional<T>>each(
                        pod -> {
                            Broker broker = brokers.get(pod);
                            return broker == null
                                    ? Optional.empty()
                                    : Optional.of(question.ask(broker));
                        })
                .forEach((pod, answer) -> answer.ifPresent(it -> answers.put(pod, it)));
        if (answers.size() < brokers.size()) {
            throw new Unanswered(Kind.UNREACHABLE, "a broker stopped answering within the round");
        }
        return answers;
    }
}
