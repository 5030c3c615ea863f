package dev.holdfast.reporters.databases.kafka;

import static dev.holdfast.reporters.databases.kafka.KafkaWire.check;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** One broker that has answered, and the questions that it is asked. All of them only read. */
final class Broker {
    private static final int USUAL_PORT = 9092;

    /** Topics in one request, so that it does not hold a thread of the broker for long. */
    private static final int BATCH = 2000;

    private static final String MIN_ISR = "min.insync.replicas";
    private static final Pattern VOTER = Pattern.compile("\\s*([0-9]{1,9})@(\\S+)\\s*");

    private final KafkaWire wire;
    private final MetadataResponseData greeting;

    /** The brokers and the controller as this broker first named them. */
    MetadataResponseData greeting() {
        return greeting;
    }

    Broker(DatabaseConnection database, Pod pod) throws IOException {
        int port = database.port(pod, USUAL_PORT);
        wire = new KafkaWire(database.connect(pod, port, Optional.empty()));
        Optional<DatabaseConnection.Login> login = database.login();
        if (login.isPresent()) {
            Sasl.signIn(wire, database.option("mechanism").orElse(Sasl.USUAL), login.get());
        }
        greeting = metadata(wire, List.of());
    }

    boolean usesKraft() {
        return wire.knows(ApiMessageType.DESCRIBE_QUORUM, 0);
    }

    /** Only brokers with ZooKeeper take this request, from their controller. */
    boolean usesZooKeeper() {
        return wire.knows(ApiMessageType.LEADER_AND_ISR, 0);
    }

    /** All topics that the login may describe. */
    MetadataResponseData metadata() throws IOException {
        return metadata(wire, null);
    }

    private static MetadataResponseData metadata(
            KafkaWire wire, @Nullable List<MetadataRequestTopic> topics) throws IOException {
        var request = new MetadataRequestData().setTopics(topics).setAllowAutoTopicCreation(false);
        var reply = wire.ask(request, new MetadataResponseData());
        check(reply.errorCode(), "describe the cluster");
        return reply;
    }

    /** Whether an authorizer could hide topics. */
    boolean authorizes() throws IOException {
        var request =
                new DescribeAclsRequestData()
                        .setResourceTypeFilter(ResourceType.CLUSTER.code())
                        .setResourceNameFilter("none")
                        .setPatternTypeFilter(PatternType.LITERAL.code())
                        .setPrincipalFilter(null)
                        .setHostFilter(null)
                        .setOperation(AclOperation.ANY.code())
                        .setPermissionType(AclPermissionType.ANY.code());
        return wire.ask(request, new DescribeAclsResponseData()).errorCode()
                != Errors.SECURITY_DISABLED.code();
    }

    /** The topics on this broker's disks. The permissions on topics do not filter this list. */
    Set<String> topicsOnDisk() throws IOException {
        var request = new DescribeLogDirsRequestData().setTopics(null);
        var reply = wire.ask(request, new DescribeLogDirsResponseData());
        // Before Kafka 3.2, a refusal is an empty list.
        check(
                reply.errorCode() == 0 && reply.results().isEmpty()
                        ? Errors.CLUSTER_AUTHORIZATION_FAILED.code()
                        : reply.errorCode(),
                "describe the log directories");
        Set<String> topics = new HashSet<>();
        reply.results().forEach(disk -> disk.topics().forEach(topic -> topics.add(topic.name())));
        return topics;
    }

    /** Throws if the login may not describe one of these topics. They need not exist. */
    void mustSee(Collection<String> topics) throws IOException {
        var named = topics.stream().map(name -> new MetadataRequestTopic().setName(name)).toList();
        for (var topic : metadata(wire, named).topics()) {
            if (topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code()) {
                check(topic.errorCode(), "describe some topics");
            }
        }
    }

    /** The brokers that are registered and fenced, by id. Kafka tells them since 4.0. */
    Map<Integer, String> fenced() throws IOException {
        Map<Integer, String> hosts = new HashMap<>();
        if (wire.knows(ApiMessageType.DESCRIBE_CLUSTER, 2)) {
            var request = new DescribeClusterRequestData().setIncludeFencedBrokers(true);
            var reply = wire.ask(request, new DescribeClusterResponseData());
            check(reply.errorCode(), "describe the cluster");
            reply.brokers().stream()
                    .filter(broker -> broker.isFenced())
                    .forEach(broker -> hosts.put(broker.brokerId(), broker.host()));
        }
        return hosts;
    }

    /** The broker passes this question on to the active controller. */
    KraftQuorum quorum() throws IOException {
        var request =
                DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION);
        return KraftQuorum.of(wire.ask(request, new DescribeQuorumResponseData()));
    }

    /** The addresses in {@code controller.quorum.voters} of this broker, by id. */
    Map<Integer, String> configuredVoters(int ownId) throws IOException {
        String key = "controller.quorum.voters";
        Map<Integer, String> voters = new HashMap<>();
        for (var result : configs(ConfigResource.Type.BROKER, List.of("" + ownId), key)) {
            String list = Objects.requireNonNullElse(setting(result, key).value(), "");
            for (String voter : list.split(",", -1)) {
                Matcher parts = VOTER.matcher(voter);
                if (parts.matches()) {
                    voters.put(Integer.valueOf(parts.group(1)), parts.group(2));
                }
            }
        }
        return voters;
    }

    /**
     * The value of {@code min.insync.replicas} for a topic.
     *
     * @param own whether the topic sets it. If not, each broker applies its own default
     */
    record MinIsr(int copies, boolean own) {}

    /** By topic. One that was deleted meanwhile is empty. */
    Map<String, Optional<MinIsr>> minIsr(List<String> topics) throws IOException {
        Map<String, Optional<MinIsr>> found = new HashMap<>();
        for (int from = 0; from < topics.size(); from += BATCH) {
            List<String> batch = topics.subList(from, Math.min(topics.size(), from + BATCH));
            for (var result : configs(ConfigResource.Type.TOPIC, batch, MIN_ISR)) {
                boolean deleted = result.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code();
                found.put(
                        result.resourceName(),
                        deleted ? Optional.empty() : Optional.of(minIsr(setting(result, MIN_ISR))));
            }
        }
        if (!found.keySet().containsAll(topics)) {
            throw lacks(MIN_ISR);
        }
        return found;
    }

    private static MinIsr minIsr(DescribeConfigsResourceResult setting) throws Unanswered {
        if (setting.value() == null || !setting.value().matches("[1-9][0-9]{0,8}")) {
            throw lacks(MIN_ISR);
        }
        return new MinIsr(
                Integer.parseInt(setting.value()),
                setting.configSource() == ConfigSource.TOPIC_CONFIG.id());
    }

    private List<DescribeConfigsResult> configs(
            ConfigResource.Type type, List<String> names, String key) throws IOException {
        var request = new DescribeConfigsRequestData();
        for (String name : names) {
            request.resources()
                    .add(
                            new DescribeConfigsResource()
                                    .setResourceType(type.id())
                                    .setResourceName(name)
                                    .setConfigurationKeys(List.of(key)));
        }
        return wire.ask(request, new DescribeConfigsResponseData()).results();
    }

    private static DescribeConfigsResourceResult setting(DescribeConfigsResult result, String key)
            throws Unanswered {
        check(result.errorCode(), "read " + key);
        return result.configs().stream()
                .filter(setting -> setting.name().equals(key))
                .findFirst()
                .orElseThrow(() -> lacks(key));
    }

    private static Unanswered lacks(String key) {
        return new Unanswered(Kind.NONSENSE, "a reply has no valid " + key);
    }

    /** The partitions that are being reassigned, by topic. */
    Map<String, Set<Integer>> reassignments() throws IOException {
        Map<String, Set<Integer>> moving = new HashMap<>();
        if (wire.knows(ApiMessageType.LIST_PARTITION_REASSIGNMENTS, 0)) {
            var request = new ListPartitionReassignmentsRequestData().setTopics(null);
            // This only explains a group, so an error is no reason to give up.
            for (var topic :
                    wire.ask(request, new ListPartitionReassignmentsResponseData()).topics()) {
                Set<Integer> partitions =
                        moving.computeIfAbsent(topic.name(), _ -> new HashSet<>());
                topic.partitions().forEach(partition -> partitions.add(partition.partitionIndex()));
            }
        }
        return moving;
    }
}
