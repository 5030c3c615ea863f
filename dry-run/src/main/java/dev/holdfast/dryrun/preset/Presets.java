package dev.holdfast.dryrun.preset;

import dev.holdfast.dryrun.expression.Expression;
import dev.holdfast.policy.document.RecordDocument;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** The presets: those that are built in, and those of an administrator's files. */
public final class Presets {
    /** The built-in ones, by the names of their files. The first that knows a pod speaks for it. */
    private static final List<String> BUILT_IN =
            List.of(
                    "kubeblocks",
                    "cassandra",
                    "scylla",
                    "elasticsearch",
                    "opensearch",
                    "opensearch-opster",
                    "kafka",
                    "kafka-zookeeper",
                    "redpanda",
                    "postgres",
                    "postgres-zalando",
                    "postgres-percona",
                    "postgres-crunchy",
                    "mongodb",
                    "mongodb-community",
                    "mysql",
                    "cockroachdb-operator",
                    "cockroachdb",
                    "tidb",
                    "tidb-v1",
                    "vitess",
                    "minio",
                    "ceph",
                    "ceph-daemons",
                    "hdfs",
                    "couchbase",
                    "redis-cluster",
                    "redis-replication",
                    "clickhouse",
                    "clickhouse-keeper",
                    "kafka-bitnami",
                    "rabbitmq-operator",
                    "rabbitmq",
                    "nats",
                    "nats-core",
                    "pulsar",
                    "elasticsearch-chart",
                    "elasticsearch-bitnami",
                    "opensearch-chart",
                    "solr",
                    "solr-bitnami",
                    "minio-chart",
                    "minio-bitnami",
                    "clickhouse-bitnami",
                    "qdrant",
                    "weaviate",
                    "milvus",
                    "memcached",
                    "grafana-services",
                    "loki",
                    "tempo",
                    "mimir",
                    "victoriametrics",
                    "victoriametrics-select",
                    "prometheus",
                    "alertmanager",
                    "thanos-ruler",
                    "etcd",
                    "etcd-kubernetes",
                    "etcd-embedded",
                    "etcd-assumed",
                    "etcd-static",
                    "etcd-operator",
                    "postgres-bitnami",
                    "mysql-bitnami",
                    "redis-bitnami",
                    "redis-sentinel",
                    "redis-ha",
                    "redis-argocd",
                    "redis-cluster-bitnami",
                    "dragonfly",
                    "postgres-repmgr",
                    "postgres-stackgres",
                    "mariadb-galera",
                    "mariadb",
                    "mysql-oracle",
                    "mongodb-bitnami",
                    "mongodb-community-operator",
                    "vault",
                    "consul",
                    "zookeeper",
                    "zookeeper-pravega",
                    "cassandra-bitnami",
                    "yugabyte",
                    "neo4j",
                    "foundationdb",
                    "argocd",
                    "controllers",
                    "zookeeper-image",
                    "etcd-image",
                    "rabbitmq-image",
                    "images");

    /** A release has printed the names of their policies, with all words that they repeat. */
    private static final Set<String> LONG_NAMES =
            Set.of(
                    "cassandra",
                    "ceph",
                    "clickhouse-keeper",
                    "clickhouse",
                    "cockroachdb-operator",
                    "cockroachdb",
                    "couchbase",
                    "elasticsearch",
                    "etcd-kubernetes",
                    "etcd-operator",
                    "etcd",
                    "hdfs",
                    "kafka",
                    "minio",
                    "mongodb-community",
                    "mongodb",
                    "mysql",
                    "opensearch-opster",
                    "opensearch",
                    "postgres-crunchy",
                    "postgres-percona",
                    "postgres-zalando",
                    "postgres",
                    "redis-cluster",
                    "redpanda",
                    "scylla",
                    "tidb-v1",
                    "tidb",
                    "vitess");

    private static final RecordDocument<Preset> DOCUMENT =
            new RecordDocument<>(
                    Preset.class,
                    Map.of(
                            String.class,
                            text -> text,
                            Pattern.class,
                            Pattern::compile,
                            Expression.class,
                            Expression::of));

    private static final String BASED_ON = "basedOn";
    private static final int DEEPEST = 32;

    private Presets() {}

    /** Read once, when they are first needed. */
    private static final class BuiltIn {
        static final List<Preset> ALL = BUILT_IN.stream().map(Presets::builtIn).toList();
    }

    /** The presets that come with Holdfast. */
    public static List<Preset> builtIn() {
        return BuiltIn.ALL;
    }

    /** Whether the names of its policies leave out a value that they have already. */
    static boolean hasShortNames(Preset preset) {
        return BUILT_IN.contains(preset.name()) && !LONG_NAMES.contains(preset.name());
    }

    private static Preset builtIn(String name) {
        return DOCUMENT.read(builtInTree(name));
    }

    private static @Nullable Object builtInTree(String name) {
        try (InputStream in = Presets.class.getResourceAsStream(name + ".yaml")) {
            return tree(Objects.requireNonNull(in, name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * An administrator's presets, then the built-in ones; one with a built-in name takes its place.
     *
     * @param files one preset each
     * @throws InvalidPresetException when a file cannot be read as a preset
     */
    public static List<Preset> with(List<Path> files) {
        List<Preset> presets = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Path file : files) {
            Preset preset = read(file);
            if (!names.add(preset.name())) {
                throw new InvalidPresetException(
                        file + ": there is another preset of the name " + preset.name());
            }
            presets.add(preset);
        }
        builtIn().stream().filter(preset -> names.add(preset.name())).forEach(presets::add);
        return List.copyOf(presets);
    }

    /** A file's fields, with those that it takes from the preset that it is based on. */
    private static @Nullable Object tree(InputStream yaml) {
        @Nullable Object tree = new Load(LoadSettings.builder().build()).loadFromInputStream(yaml);
        checkValues("the file", tree, 0);
        if (!(tree instanceof Map<?, ?> own) || !(own.get(BASED_ON) instanceof String base)) {
            return tree;
        }
        if (!BUILT_IN.contains(base) || !(builtInTree(base) instanceof Map<?, ?> inherited)) {
            throw new InvalidPresetException(BASED_ON + " names no built-in preset: " + base);
        }
        Map<Object, Object> fields = new LinkedHashMap<>(inherited);
        // Without a name of its own it would replace its base.
        fields.remove("name");
        fields.putAll(own);
        fields.remove(BASED_ON);
        return fields;
    }

    /** A label without a value would be left out of a selector, which then selects more pods. */
    private static void checkValues(Object name, @Nullable Object value, int depth) {
        if (value == null) {
            throw new InvalidPresetException(name + " has an empty value");
        }
        if (depth > DEEPEST) {
            throw new InvalidPresetException(name + " is nested too deeply, or contains itself");
        }
        if (value instanceof Map<?, ?> fields) {
            fields.forEach((field, each) -> checkValues(field, each, depth + 1));
        } else if (value instanceof List<?> items) {
            items.forEach(each -> checkValues(name, each, depth + 1));
        }
    }

    private static Preset read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            Preset preset = DOCUMENT.read(tree(in));
            PresetCheck.of(preset);
            return preset;
        } catch (IllegalArgumentException | InvalidPresetException | YamlEngineException e) {
            throw new InvalidPresetException(file + ": not a preset: " + e.getMessage());
        } catch (NoSuchFileException _) {
            throw new InvalidPresetException(file + ": no such file");
        } catch (IOException e) {
            throw new InvalidPresetException(file + ": cannot be read: " + e);
        }
    }
}
