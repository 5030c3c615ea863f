package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Manifests;
import dev.holdfast.app.Release;
import dev.holdfast.certs.StoredAuthority;
import dev.holdfast.controller.certificate.ExtenderSecret;
import dev.holdfast.controller.certificate.SecretStore;
import dev.holdfast.controller.ledger.PlacementLedger;
import dev.holdfast.e2e.fixture.Helm;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.Longhorn;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalPod;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.longhorn.LonghornObjects;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * What users stored with a release opens whole. Each release has a namespace of its name. The last
 * test installs Holdfast over what the others have stored.
 */
@ControlPlane(scheduler = Scheduler.MANUAL)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StabilityKT {
    private static final String RELEASES = "dev.holdfast.app.Release#all";

    /** What each release's namespace held under the old definitions. */
    private static final Map<String, Map<String, JsonNode>> BEFORE = new TreeMap<>();

    private static final JsonMapper JSON = new JsonMapper();
    private static final String OURS = "dpp,placementledgers";

    /**
     * A field that the test adds to the status in the last release's definition of policies. It
     * tells which definition is served, even while today's has the same fields.
     */
    private static final String OLD_FIELD = "ofLastRelease";

    /** The namespace of the release that has {@code by: Annotation} and names of any length. */
    private static final String FIRST = "bcb35d9b";

    /** They start in turn, so the extender has to refuse the zones of the earlier ones. */
    private static final String MEMBERS =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: %1$s}
            spec:
              replicas: 3
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata: {labels: {app: %1$s}, annotations: {example.org/sets: "x, y"}}
                spec: {containers: [{name: db, image: db}]}
            """;

    /**
     * Metrics that need a kind of request, or the cluster's own kube-scheduler. StabilityIT,
     * BadInputIT and ClusterSchedulerKT check their names and labels.
     */
    private static final Set<String> CHECKED_ELSEWHERE =
            Set.of(
                    "holdfast_dryrun_requests_total{outcome,verb}",
                    "holdfast_bad_requests_total{kind,service,verb}",
                    "holdfast_scheduler_probe_age_seconds",
                    "holdfast_tls_client_certificate_expiry_seconds{listener}");

    private final Cluster cluster;
    private final Path folder;

    StabilityKT(Cluster cluster, @TempDir Path folder) {
        this.cluster = cluster;
        this.folder = folder;
    }

    @Order(1)
    @ParameterizedTest
    @MethodSource(RELEASES)
    void storedObjectsSurviveTheUpgradeOfTheDefinitions(Release release) throws IOException {
        String namespace = release.toString();
        storeAllAndUpgrade();
        Map<String, JsonNode> before = BEFORE.getOrDefault(namespace, Map.of());

        // The API server drops unknown fields for good when it writes an object.
        kubectl("annotate", "-n", namespace, "--all", OURS, "written=again");

        assertThat(before).isNotEmpty();
        assertThat(contents(namespace)).containsAllEntriesOf(before);
        for (JsonNode object : objects(namespace, OURS + ",secrets")) {
            switch (object.path("kind").asString()) {
                case "PlacementLedger" -> opensLedger(namespace, object);
                case "Secret" -> opensSecret(namespace, name(object));
                default -> opensPolicy(object);
            }
        }
        kubectl("apply", "--dry-run=server", "--validate=strict", "-f", manifest(release));
    }

    private void opensLedger(String namespace, JsonNode stored) {
        PlacementLedger read =
                cluster.client()
                        .resources(PlacementLedger.class)
                        .inNamespace(namespace)
                        .withName(name(stored))
                        .require();

        assertThat(JSON.readTree(JSON.writeValueAsString(read.members)))
                .isEqualTo(stored.path("members"));
        assertThat(JSON.readTree(JSON.writeValueAsString(read.claims)))
                .containsExactlyInAnyOrderElementsOf(stored.path("claims"));
    }

    private void opensSecret(String namespace, String name) {
        SecretStore store = new SecretStore(cluster.client(), namespace, name);
        if (name.equals(ExtenderSecret.NAME)) {
            opensExtenderCertificates(store);
        } else {
            opensAuthority(store.read().data());
        }
    }

    /** Other certificates would lock the cluster's kube-scheduler out. */
    private static void opensExtenderCertificates(SecretStore store) {
        ExtenderSecret secret = new ExtenderSecret(store, InstantSource.system());
        secret.refresh();

        assertThat(secret.problem()).isEmpty();
        assertThat(secret.certificates().orElseThrow().data())
                .containsAllEntriesOf(store.read().data());
    }

    private static void opensAuthority(Map<String, String> data) {
        assertThat(StoredAuthority.of(data))
                .isInstanceOfSatisfying(
                        StoredAuthority.Sound.class,
                        sound -> assertThat(sound.authority().data()).containsAllEntriesOf(data));
    }

    private static void opensPolicy(JsonNode stored) {
        DataPlacementPolicy policy = Release.decoded(stored);
        for (int role = 0; role < policy.spec().roles().size(); role++) {
            JsonNode converge = stored.at("/spec/roles/" + role + "/converge");
            if (!converge.isMissingNode()) {
                assertThat(policy.spec().roles().get(role).dataLocality())
                        .isEqualTo(JSON.treeToValue(converge, DataLocality.class));
            }
        }
    }

    @Order(2)
    @Test
    void theChartTakesTheValuesOfTheLastRelease() throws IOException {
        Release release = Release.last();
        Helm helm = Helm.on(cluster, folder);
        for (Path values : release.files("values")) {
            assertThat(template(helm, Manifests.CHART, values)).contains("kind: Deployment");
        }
    }

    private static String template(Helm helm, String chart, Path values) {
        return helm.run("template", "holdfast", chart, "--kube-version=1.35.0", "-f=" + values);
    }

    @Order(3)
    @Test
    void anInstallationFollowsTheStoredPoliciesAndExportsTheMetrics() throws IOException {
        List.of("a", "b", "c").forEach(zone -> cluster.addNodes(zone, 2));
        storeAllAndUpgrade();
        startPodWithLocality();
        Installed installed = Installed.oneOf(cluster, Manifests.INSTALL, Holdfast.program());
        for (Release release : Release.all()) {
            installed.awaitPolicies(release.toString());
        }
        assertThat(kubectl("get", "dpp", "-A", "-o=jsonpath={..conditions[*].message}"))
                .contains("HF7020: converge is deprecated; rename it to dataLocality")
                .doesNotContain("HF6000");

        assertThat(placed("ring")).containsOnly("ring");
        assertThat(placed("long")).allMatch(label -> label.startsWith("a-policy-whose-name-is"));

        LocalPod pod = installed.pods().getFirst();
        cluster.await(() -> missingMetrics(pod).isEmpty(), "the metrics " + missingMetrics(pod));
    }

    /** The gauge of locality has no series without such a pod. */
    private void startPodWithLocality() {
        LonghornObjects.definitions().forEach(cluster::applyCrd);
        String namespace = cluster.namespace();
        String node = cluster.client().nodes().list().getItems().getFirst().getMetadata().getName();
        kubectl("label", "namespace", namespace, WellKnown.LOCALITY + "=Preferred");
        cluster.apply(
                Longhorn.volume(
                        "wiki", namespace, "data-wiki-0", Map.of(node, Longhorn.Replica.CURRENT)));
        cluster.in(namespace)
                .apply(
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: wiki-0}
                        spec:
                          nodeName: %s
                          containers: [{name: wiki, image: wiki, volumeMounts: [{name: data, mountPath: /data}]}]
                          volumes: [{name: data, persistentVolumeClaim: {claimName: data-wiki-0}}]
                        """
                                .formatted(node));
    }

    /** Gives an old policy three members, which get a zone each. Returns their policy's labels. */
    private List<String> placed(String app) throws IOException {
        Path file = Files.writeString(folder.resolve("members.yaml"), MEMBERS.formatted(app));
        kubectl("create", "-n", FIRST, "-f", file.toString());
        var members = cluster.client().apps().statefulSets().inNamespace(FIRST).withName(app);

        assertThat(cluster.awaitPlacement(members.require()).values())
                .map(node -> node.charAt(0))
                .containsExactlyInAnyOrder('a', 'b', 'c');
        return cluster
                .client()
                .pods()
                .inNamespace(FIRST)
                .withLabel("app", app)
                .list()
                .getItems()
                .stream()
                .map(pod -> pod.getMetadata().getLabels().getOrDefault(WellKnown.POLICY, ""))
                .toList();
    }

    /** A line is {@code name{label,label}}. A metric may have gained labels. */
    private static Set<String> missingMetrics(LocalPod pod) {
        List<List<String>> exported =
                pod.metrics()
                        .lines()
                        .map(line -> words(line.replaceAll("=\"[^\"]*\"| .*", "")))
                        .toList();
        Set<String> missing = new TreeSet<>();
        Release.last().text("metrics.txt").lines().forEach(missing::add);
        missing.removeAll(Release.last().differences("metric-names"));
        missing.removeAll(CHECKED_ELSEWHERE);
        missing.removeIf(line -> exported.stream().anyMatch(now -> now.containsAll(words(line))));
        return missing;
    }

    private static List<String> words(String metric) {
        return Arrays.asList(metric.split("[{,}]"));
    }

    /** Once for all releases: the API server takes long to serve changed definitions. */
    private void storeAllAndUpgrade() throws IOException {
        if (BEFORE.isEmpty()) {
            kubectl("apply", "-f", oldDefinitions());
            for (Release release : Release.all()) {
                store(release);
                BEFORE.put(release.toString(), contents(release.toString()));
            }
            upgradeDefinitions();
        }
    }

    /** Stores the objects of a release under the last release's definitions. */
    private void store(Release release) throws IOException {
        kubectl("create", "namespace", release.toString());
        String manifest = manifest(release);
        String[] apply = {"apply", "--validate=strict", "-f", manifest};

        cluster.await(
                () -> !servesToday() && cluster.kubectl(apply).exitCode() == 0,
                "the objects are stored under the old definitions");
    }

    /** Returns a file with the last release's definitions, and {@link #OLD_FIELD}. */
    private String oldDefinitions() throws IOException {
        List<JsonNode> definitions = Manifests.objects(Release.last().text("recorded/crds.yaml"));
        for (JsonNode definition : definitions) {
            if (name(definition).equals("dataplacementpolicies.holdfast.dev")) {
                String status = "/spec/versions/0/schema/openAPIV3Schema/properties/status";
                ((ObjectNode) definition.at(status + "/properties"))
                        .putObject(OLD_FIELD)
                        .put("type", "string");
            }
        }
        Map<String, Object> list = Map.of("apiVersion", "v1", "kind", "List", "items", definitions);
        return Files.writeString(folder.resolve("crds.json"), JSON.writeValueAsString(list))
                .toString();
    }

    /** Returns when the API server serves by today's definitions. */
    private void upgradeDefinitions() {
        kubectl("apply", "-k", "../../manifests/crd");
        cluster.await(() -> servesToday(), "the new definitions are served");
    }

    private boolean servesToday() {
        return cluster.kubectl("explain", "dpp.status." + OLD_FIELD).exitCode() != 0;
    }

    /** The stored objects in the release's namespace, without what tied them to another cluster. */
    private String manifest(Release release) throws IOException {
        List<JsonNode> objects = new ArrayList<>();
        for (Path file : release.files("stored")) {
            JsonNode document = new YAMLMapper().readTree(file);
            objects.addAll(
                    document.has("items")
                            ? document.path("items").valueStream().toList()
                            : List.of(document));
        }
        // ReleasedDrainTest reads what a drain has stored.
        objects.removeIf(
                object -> Set.of("Node", "Lease").contains(object.path("kind").asString()));
        for (JsonNode object : objects) {
            ((ObjectNode) object.path("metadata"))
                    .retain("name")
                    .put("namespace", release.toString());
        }
        Map<String, Object> list = Map.of("apiVersion", "v1", "kind", "List", "items", objects);
        return Files.writeString(folder.resolve("stored.json"), JSON.writeValueAsString(list))
                .toString();
    }

    /** Every value but those of metadata and status, by its path. New defaults add to them. */
    private Map<String, JsonNode> contents(String namespace) {
        Map<String, JsonNode> contents = new TreeMap<>();
        for (JsonNode object : objects(namespace, OURS)) {
            String key = object.path("kind").asString() + "/" + name(object);
            add(key, ((ObjectNode) object).remove(List.of("metadata", "status")), contents);
        }
        return contents;
    }

    private static void add(String path, JsonNode value, Map<String, JsonNode> contents) {
        if (value.isEmpty()) {
            contents.put(path, value);
        }
        value.properties()
                .forEach(each -> add(path + "." + each.getKey(), each.getValue(), contents));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            add(path + "." + i, value.get(i), contents);
        }
    }

    private List<JsonNode> objects(String namespace, String resources) {
        String list = kubectl("get", "-n", namespace, resources, "-o=json");
        return JSON.readTree(list).path("items").valueStream().toList();
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asString();
    }

    private String kubectl(String... arguments) {
        return cluster.kubectl(arguments).orThrow().output();
    }
}
