package dev.holdfast.cluster.update;

import dev.holdfast.cluster.object.ObjectId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says for each kind that a plan compares what the change of a field does to running pods. A field
 * that no table has is {@link Effect#UNKNOWN}, so that a new field of Kubernetes or an operator
 * never passes for harmless.
 *
 * <p>A table names fields below {@code spec}, or below {@code metadata} after a slash. A name
 * covers all fields inside it, {@code *} stands for any part of one name, and the first match
 * counts.
 */
final class FieldEffects {
    /** What the change of a field does. */
    enum Effect {
        /** The plan models it, or it affects neither pods nor data. */
        PLANNED,
        /** The plan models it, and it changes the members' PVCs. */
        STORAGE,
        MAY_REPLACE,
        REPLACES,
        /** The API server refuses it. */
        REFUSED,
        UNKNOWN,
        /** No effect, but a mark: the operator fills the field in where a manifest lacks it. */
        FILLED
    }

    private static final String WORKLOAD =
            """
            REPLACES template
            PLANNED volumeClaimTemplates.apiVersion volumeClaimTemplates.kind
            REFUSED selector serviceName podManagementPolicy volumeClaimTemplates
            PLANNED /* replicas ordinals strategy updateStrategy paused
              persistentVolumeClaimRetentionPolicy minReadySeconds revisionHistoryLimit progressDeadlineSeconds
            """;

    private static final String MONITORING =
            """
            FILLED scrapeInterval evaluationInterval portName retention
            PLANNED /annotations.operator.prometheus.io/controller-id
            UNKNOWN /annotations.*prometheus.io
            STORAGE storage
            REPLACES image version resources containers initContainers volumes volumeMounts nodeSelector
              affinity tolerations topologySpreadConstraints priorityClassName podMetadata securityContext
              secrets configMaps serviceAccountName hostNetwork additionalArgs logLevel logFormat externalUrl
            PLANNED /* replicas shards shardingStrategy paused *Selector scrape* evaluationInterval externalLabels
              *ExternalLabelName additional*Configs alerting remoteRead enforced* *Limit keepDroppedTargets
              ruleQueryOffset overrideHonor* excludedFromEnforcement ignoreNamespaceSelectors tracingConfig
              serviceDiscoveryRole alertmanagerConfig* persistentVolumeClaimRetentionPolicy minReadySeconds
            MAY_REPLACE retention* remoteWrite* rules query* thanos tsdb exemplars walCompression enable* otlp web
              routePrefix listenLocal portName baseImage tag sha imagePull* schedulerName hostAliases hostUsers dns*
              automountServiceAccountToken terminationGracePeriodSeconds maximumStartupDurationSeconds
              disableCompaction reloadStrategy runtime apiserverConfig configSecret cluster* additionalPeers
              forceEnableClusterMode limits
            """;

    private static final String STRIMZI =
            """
            PLANNED /annotations.strimzi.io/next-node-ids /annotations.strimzi.io/remove-node-ids
            UNKNOWN /annotations.*strimzi.io storage.class storage.volumes.class *.storage.class
              *.storage.volumes.class storage.type storage.volumes.type *.storage.type *.storage.volumes.type
            STORAGE storage *.storage
            PLANNED /annotations replicas *.replicas entityOperator kafkaExporter cruiseControl
              maintenanceTimeWindows kafka.metadataVersion
            REPLACES kafka.version kafka.image
            MAY_REPLACE /labels roles clusterCa clientsCa resources template jvmOptions *.resources *.template
              *.jvmOptions *.config *.logging *.metricsConfig *.*Probe *.jmxOptions zookeeper.image kafka.listeners
              kafka.rack kafka.authorization kafka.brokerRackInitImage kafka.quotas
            """;

    private static final Map<String, FieldEffects> BY_TYPE =
            Map.of(
                    "StatefulSet.apps",
                    new FieldEffects(WORKLOAD),
                    "Deployment.apps",
                    new FieldEffects(WORKLOAD),
                    "DaemonSet.apps",
                    new FieldEffects(WORKLOAD),
                    "Prometheus.monitoring.coreos.com",
                    new FieldEffects(MONITORING),
                    "Alertmanager.monitoring.coreos.com",
                    new FieldEffects(MONITORING),
                    "Kafka.kafka.strimzi.io",
                    new FieldEffects(STRIMZI),
                    "KafkaNodePool.kafka.strimzi.io",
                    new FieldEffects(STRIMZI),
                    "Cluster.postgresql.cnpg.io",
                    new FieldEffects(
                            """
                            FILLED imageName affinity.podAntiAffinityType logLevel postgresUID postgresGID
                              *Delay probes *.resizeInUseVolumes tablespaces plugins.enabled plugins.isWALArchiver
                              postgresql.syncReplicaElectionConstraint postgresql.synchronous.dataDurability
                              postgresql.*.archive_* postgresql.*.*shared_memory_type postgresql.*.full_page_writes
                              postgresql.*.log_destination postgresql.*.log_directory postgresql.*.log_filename
                              postgresql.*.log_*rotation* postgresql.*.logging_collector postgresql.*.max_parallel_workers
                              postgresql.*.max_worker_processes postgresql.*.max_replication_slots postgresql.*.ssl_m*_version
                              postgresql.*.wal_keep_size postgresql.*.wal_level postgresql.*.wal_log_hints
                              postgresql.*.wal_*_timeout postgresql.*.shared_preload_libraries
                            PLANNED /annotations.cnpg.io/hibernation /annotations.cnpg.io/podPatch
                              /annotations.cnpg.io/reloadedAt
                            UNKNOWN /annotations.*cnpg.io
                            MAY_REPLACE /annotations.kubectl.kubernetes.io/restartedAt
                            STORAGE storage walStorage tablespaces
                            PLANNED /* description instances m*SyncReplicas postgresql.synchronous postgresql.pg_*
                              postgresql.syncReplicaElectionConstraint replicationSlots bootstrap superuserSecret
                              enableSuperuserAccess certificates serviceAccountTemplate backup monitoring
                              externalClusters managed enablePDB nodeMaintenanceWindow primaryUpdate* failoverDelay
                              switchoverDelay smartShutdownTimeout inheritedMetadata podSelectorRefs
                            REPLACES imageName resources env envFrom topologySpreadConstraints schedulerName
                            MAY_REPLACE imageCatalogRef imagePull* postgresql affinity startDelay stopDelay logLevel
                              livenessProbeTimeout probes priorityClassName projectedVolumeTemplate seccompProfile
                              *ecurityContext ephemeralVolumesSizeLimit plugins
                            """),
                    "Elasticsearch.elasticsearch.k8s.elastic.co",
                    new FieldEffects(
                            """
                            FILLED /annotations auth http transport monitoring nodeSets.volumeClaimTemplates
                            UNKNOWN /annotations.*elastic.co
                            STORAGE nodeSets.volumeClaimTemplates.spec.resources
                            UNKNOWN nodeSets.volumeClaimTemplates volumeClaimDeletePolicy
                            PLANNED /* nodeSets.count updateStrategy podDisruptionBudget auth remoteClusters
                              revisionHistoryLimit
                            REPLACES version image
                            MAY_REPLACE nodeSets http transport secureSettings monitoring remoteClusterServer
                              serviceAccountName
                            """),
                    "postgresql.acid.zalan.do",
                    new FieldEffects(
                            """
                            UNKNOWN /annotations.*zalan.do postgresql.version volume.subPath volume.isSubPathExpr
                            STORAGE volume
                            PLANNED /* numberOfInstances users* databases preparedDatabases *LoadBalancer
                              allowedSourceRanges *erviceAnnotations *ConnectionPooler connectionPooler *ogicalBackup*
                              maintenanceWindows streams
                            REPLACES dockerImage resources sidecars initContainers tolerations nodeAffinity env
                              topologySpreadConstraints podPriorityClassName schedulerName additionalVolumes
                            MAY_REPLACE postgresql.parameters patroni podAnnotations tls spilo* enableShmVolume
                            """));

    private record Rule(Effect effect, Pattern paths) {}

    private final List<Rule> rules = new ArrayList<>();

    private FieldEffects(String table) {
        for (String row : table.split("\n(?! )", 0)) {
            List<String> words = List.of(row.split("\\s+", 0));
            String paths =
                    words.stream()
                            .skip(1)
                            .map(word ->
                                    word.startsWith("/")
                                            ? "metadata." + word.substring(1)
                                            : "spec." + word)
                            .map(FieldEffects::pattern)
                            .collect(Collectors.joining("|", "(", ")([./].*)?"));
            rules.add(
                    new Rule(
                            Effect.valueOf(words.getFirst()),
                            Pattern.compile(paths, Pattern.DOTALL)));
        }
    }

    /** The key of an annotation is one name, although it has dots. */
    private static String pattern(String path) {
        return path.replace(".", "\\.")
                .replace("*", path.startsWith("metadata.annotations") ? "[^/]*" : "[^.]*");
    }

    /** The kinds that have a table, as {@link ObjectId#type}. */
    static Set<String> types() {
        return BY_TYPE.keySet();
    }

    static Optional<FieldEffects> of(ObjectId id) {
        return Optional.ofNullable(BY_TYPE.get(id.type()));
    }

    /** Returns what a change of the field does. */
    Effect of(FieldDifference field) {
        return matching(field)
                .filter(effect -> effect != Effect.FILLED)
                .findFirst()
                .orElse(Effect.UNKNOWN);
    }

    /** Whether the operator fills in the field. */
    boolean isFilled(FieldDifference field) {
        return matching(field).anyMatch(Effect.FILLED::equals);
    }

    private Stream<Effect> matching(FieldDifference field) {
        String path = field.text();
        return rules.stream().filter(rule -> rule.paths.matcher(path).matches()).map(Rule::effect);
    }
}
