package dev.holdfast.eviction.scaledown;

import dev.holdfast.view.StatefulSetState;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * The database operators of which Holdfast knows what they do with claims and pods. An operator is
 * recognised by the kind of the resource that owns a StatefulSet.
 *
 * <p>This tells a deliberate stop from a dangerous scale-down. For example, Percona's operator
 * keeps the claims when it pauses a cluster, while Elastic's deletes the claims of each pod that it
 * removes.
 */
public enum OperatorKind {
    /** Percona XtraDB Cluster. A restore begins with a pause, and then replaces the data. */
    PERCONA_XTRADB("pxc.percona.com", "PerconaXtraDBCluster", "perconaxtradbclusters", "pause"),
    /** Percona Server for MongoDB. It pauses one replica at a time. */
    PERCONA_MONGODB("psmdb.percona.com", "PerconaServerMongoDB", "perconaservermongodbs", "pause"),
    /** cass-operator. It stops rack by rack. */
    CASSANDRA("cassandra.datastax.com", "CassandraDatacenter", "cassandradatacenters", "stopped"),
    /** Elastic Cloud on Kubernetes. It has no stop. */
    ECK("elasticsearch.k8s.elastic.co", "Elasticsearch", "elasticsearches", ""),
    /** Zalando's postgres-operator. It leaves the claims to {@code whenScaled}. */
    ZALANDO("acid.zalan.do", "postgresql", "postgresqls", ""),
    /** RabbitMQ's Cluster Operator. It scales only to zero, and keeps the claims. */
    RABBITMQ("rabbitmq.com", "RabbitmqCluster", "rabbitmqclusters", "");

    /**
     * With one of these, Percona's operator also deletes the claims of pods that are scaled away.
     */
    private static final Set<String> DELETE_CLAIMS =
            Set.of("percona.com/delete-psmdb-pvc", "delete-psmdb-pvc");

    private final String group;
    private final String kind;
    private final String plural;
    private final String stopField;

    OperatorKind(String group, String kind, String plural, String stopField) {
        this.group = group;
        this.kind = kind;
        this.plural = plural;
        this.stopField = stopField;
    }

    /**
     * What an operator's resource says now.
     *
     * @param deleted it has a deletion timestamp
     * @param stopped its {@link #stopField} is true
     */
    public record Resource(boolean deleted, boolean stopped, Set<String> finalizers) {
        public Resource {
            finalizers = Set.copyOf(finalizers);
        }
    }

    /** What becomes of the claims of pods that are scaled away. */
    enum Claims {
        KEPT,
        DELETED,
        UNKNOWN
    }

    /** The operator of a StatefulSet; empty without an owner, and for other kinds. */
    public static Optional<OperatorKind> of(StatefulSetState statefulSet) {
        return Arrays.stream(values())
                .filter(operator -> statefulSet.ownerKind().equals(Optional.of(operator.kind)))
                .findFirst();
    }

    /** The API group of its resources. */
    public String group() {
        return group;
    }

    /** The name of its resources in the API. */
    public String plural() {
        return plural;
    }

    /** The field of {@code spec} that stops the database; empty where there is nothing to read. */
    public Optional<String> stopField() {
        return stopField.isEmpty() ? Optional.empty() : Optional.of(stopField);
    }

    /**
     * Whether a refusal to delete a pod comes in time. cass-operator has drained the member by
     * then, and may have deleted its claims, and does not always try again.
     */
    public boolean takesRefusals() {
        return this != CASSANDRA;
    }

    /** Whether the operator moves a member's data to the others before it removes that member. */
    boolean movesDataFirst() {
        return this == ECK || this == CASSANDRA;
    }

    /**
     * Tells what the operator does with the claims of removed pods.
     *
     * @param resource the operator's resource; empty if it was not read
     */
    Claims claims(Optional<Resource> resource) {
        Optional<Boolean> kept =
                switch (this) {
                    case PERCONA_XTRADB, ZALANDO, RABBITMQ -> Optional.of(true);
                    case ECK -> Optional.of(false);
                    case PERCONA_MONGODB ->
                            resource.map(read ->
                                    read.finalizers.stream().noneMatch(DELETE_CLAIMS::contains));
                    // Else it decommissions the member.
                    case CASSANDRA -> resource.map(Resource::stopped);
                };
        return kept.map(is -> is ? Claims.KEPT : Claims.DELETED).orElse(Claims.UNKNOWN);
    }
}
