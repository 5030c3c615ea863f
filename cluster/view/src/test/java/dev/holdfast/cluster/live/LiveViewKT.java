package dev.holdfast.cluster.live;

import static dev.holdfast.cluster.live.LiveObjects.CRD;
import static dev.holdfast.cluster.live.LiveObjects.applyLonghorn;
import static dev.holdfast.cluster.live.LiveObjects.longhorn;
import static dev.holdfast.cluster.live.LiveObjects.pod;
import static dev.holdfast.cluster.live.LiveObjects.policy;
import static dev.holdfast.cluster.live.LiveObjects.statefulSet;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.StorageServers;
import dev.holdfast.cluster.Views;
import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.cluster.vendor.all.Vendors;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Component;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.CuttableProxy;
import dev.holdfast.harness.LocalVolume;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.Thorough;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The watched view against a real API server. */
@ControlPlane(scheduler = Scheduler.MANUAL)
class LiveViewKT {
    private final Cluster cluster;
    @TempDir private Path folder;

    LiveViewKT(Cluster cluster) throws IOException {
        this.cluster = cluster;
        cluster.applyCrd(Files.readString(CRD));
        applyLonghorn(cluster);
        cluster.await(
                () -> cluster.kubectl("get", "replicas.longhorn.io,dpp", "-A").exitCode() == 0,
                "custom resources in discovery");
    }

    @Test
    void watchedViewEqualsADumpOfTheSameCluster() throws IOException {
        String namespace = cluster.namespace();
        List<String> nodes = cluster.addNodes("a", 2);
        cluster.addStorageClass("local-" + namespace);
        cluster.addVolume(
                LocalVolume.on(nodes.getFirst(), "pv-" + namespace, "local-" + namespace, "1Gi")
                        .boundTo(namespace, "data-db-0"));
        apply(
                policy(namespace),
                pod(namespace, "db-0", nodes.getFirst()),
                longhorn(namespace, nodes));
        cluster.kubectl("create", "-n", namespace, "-f", write(statefulSet())).orThrow();

        try (LiveView live = ready()) {
            // Both views are of a cluster that still moves: they are to agree at some moment.
            cluster.await(() -> content(live, namespace).equals(dumped(namespace)), "agreement");
            assertThat(content(live, namespace).keySet())
                    .contains("pod " + namespace + "/db-0", "claim " + namespace + "/data-db-0");
            assertThat(requireNonNull(live.view().volume("lh-" + namespace)).copies())
                    .isInstanceOfSatisfying(
                            Copies.Listed.class,
                            listed ->
                                    assertThat(listed.copies())
                                            .extracting(Copy::state)
                                            .containsExactly(Copy.State.Current, Copy.State.Stale));
            assertThat(live.refused()).isEmpty();
            assertThat(live.sources()).allMatch(SourceState::listed);
        }
    }

    @Test
    void aChangedSettingOfLonghornReachesTheView() throws IOException {
        String namespace = cluster.namespace();
        String name = "storage-over-provisioning-percentage";
        String setting =
                "{apiVersion: longhorn.io/v1beta2, kind: Setting, metadata: {name: %s, namespace: %s}, value: '%s'}";
        apply(policy(namespace), longhorn(namespace, cluster.addNodes("a", 2)));

        try (LiveView live = ready()) {
            for (String percent : List.of("200", "100")) {
                apply(setting.formatted(name, namespace, percent));
                Field object =
                        Field.root(Map.of("metadata", Map.of("name", name), "value", percent));
                ListedFact fact =
                        Vendors.named("longhorn")
                                .flatMap(vendor ->
                                        vendor.placementFact("Setting.longhorn.io", object))
                                .orElseThrow();
                cluster.await(
                        () ->
                                live.view()
                                        .listed()
                                        .about(fact.getClass(), name)
                                        .limit(1)
                                        .anyMatch(fact::equals),
                        percent + " in the view");
            }
        }
    }

    @Test
    void reportsAreWatchedFromWhenTheirDefinitionIsInstalled() throws IOException {
        String namespace = cluster.namespace();
        String report =
                Files.readString(Path.of("../../manifests/examples/reports/kafka.yaml"))
                        .replace("namespace: db", "namespace: " + namespace);
        try (LiveView live = ready()) {
            cluster.applyCrd(Files.readString(CRD.resolveSibling("datareports.holdfast.dev.yaml")));
            cluster.await(
                    () -> cluster.kubectl("create", "-f", write(report)).exitCode() == 0,
                    "a report");
            cluster.await(() -> live.view().report(namespace, "bus") != null, "it in the view");
            try (LiveView later = ready()) {
                assertThat(later.view().report(namespace, "bus"))
                        .isEqualTo(live.view().report(namespace, "bus"));
            }
            assertThat(
                            ListedObjects.of(
                                            cluster.client(),
                                            List.of(namespace),
                                            List.of(),
                                            StorageServers.NONE,
                                            false,
                                            _ -> {})
                                    .read()
                                    .view()
                                    .report(namespace, "bus"))
                    .isEqualTo(live.view().report(namespace, "bus"));

            cluster.kubectl("delete", "datareport", "bus", "-n", namespace).orThrow();
            cluster.await(() -> live.view().report(namespace, "bus") == null, "its end");
        }
    }

    @Test
    void aListenerHearsOfNoViewBeforeItIsComplete() {
        String namespace = cluster.namespace();
        String node = cluster.addNodes("h", 1).getFirst();
        apply(policy(namespace), pod(namespace, "db-0", node));
        var heard = new ConcurrentLinkedQueue<ClusterView>();
        ViewListener listener = (view, _, _, _, _) -> heard.add(view);
        try (LiveView live = LiveView.start(cluster.client(), LiveOptions.defaults(), listener)) {
            cluster.await(() -> !heard.isEmpty(), "a view");
            assertThat(live.notReady()).isEmpty();
            ClusterView first = heard.element();
            assertThat(first.nodeId(node)).isNotNegative();
            assertThat(first.policies(namespace)).hasSize(1);
            assertThat(first.pod(namespace, "db-0")).isNotNull();
            apply(pod(namespace, "db-1", node));
            cluster.await(
                    () -> heard.stream().anyMatch(view -> view.pod(namespace, "db-1") != null),
                    "a view with db-1");
        }
    }

    @Test
    void viewFollowsAfterTheApiServerWasAway() {
        String namespace = cluster.namespace();
        String node = cluster.addNodes("b", 1).getFirst();
        apply(policy(namespace), pod(namespace, "db-0", node));
        try (LiveView live = ready()) {
            cluster.await(() -> live.view().pod(namespace, "db-0") != null, "db-0 in the view");
            cluster.stop(Component.API_SERVER);
            assertThat(live.view().pod(namespace, "db-0")).isNotNull();
            cluster.start(Component.API_SERVER);
            apply(pod(namespace, "db-1", node));

            cluster.await(() -> live.view().pod(namespace, "db-1") != null, "db-1 in the view");
            assertThat(live.view().pod(namespace, "db-0")).isNotNull();
        }
    }

    @Test
    void whatWentWhileDisconnectedLeavesTheView() throws IOException {
        String namespace = cluster.namespace();
        List<String> nodes = cluster.addNodes("c", 2);
        apply(policy(namespace), pod(namespace, "db-0", nodes.getFirst()));
        apply(pod(namespace, "db-1", nodes.getLast()));
        try (var proxy = proxy();
                var client = through(proxy);
                LiveView live = LiveView.start(client, LiveOptions.defaults(), ViewListener.NONE)) {
            cluster.await(() -> live.view().pod(namespace, "db-1") != null, "db-1 in the view");
            proxy.cut();
            cluster.kubectl("delete", "pod", "db-1", "-n", namespace, "--grace-period=0", "--force")
                    .orThrow();
            cluster.kubectl("delete", "node", nodes.getLast()).orThrow();
            apply(pod(namespace, "db-2", nodes.getFirst()));
            proxy.fix();

            cluster.await(
                    () ->
                            live.view().pod(namespace, "db-1") == null
                                    && live.view().nodeId(nodes.getLast()) < 0
                                    && live.view().pod(namespace, "db-2") != null,
                    "the view as the cluster is");
            assertThat(live.view().pod(namespace, "db-0")).isNotNull();
        }
    }

    @Test
    @Thorough
    void viewConvergesWhenTheApiServerKnowsTheChangesNoMore() throws IOException {
        String namespace = cluster.namespace();
        List<String> nodes = cluster.addNodes("g", 2);
        apply(
                policy(namespace),
                pod(namespace, "db-0", nodes.getFirst()),
                longhorn(namespace, nodes));
        apply(pod(namespace, "db-1", nodes.getLast()));
        try (var proxy = proxy();
                var client = through(proxy);
                LiveView live = LiveView.start(client, LiveOptions.defaults(), ViewListener.NONE)) {
            cluster.await(
                    () ->
                            live.view().pod(namespace, "db-1") != null
                                    && copies(live, namespace).size() == 2,
                    "db-1 and the copies in the view");
            String before = version(namespace);
            proxy.cut();
            cluster.kubectl("delete", "pod", "db-1", "-n", namespace, "--grace-period=0", "--force")
                    .orThrow();
            cluster.kubectl(
                            "delete",
                            "replicas.longhorn.io",
                            "lh-" + namespace + "-r1",
                            "-n",
                            namespace)
                    .orThrow();
            cluster.stop(Component.API_SERVER);
            cluster.start(Component.API_SERVER);
            apply(pod(namespace, "db-2", nodes.getFirst()));
            assertThat(watchedFrom(namespace, before)).contains("410").contains("too old");
            proxy.fix();

            cluster.await(
                    () ->
                            live.view().pod(namespace, "db-1") == null
                                    && live.view().pod(namespace, "db-2") != null
                                    && copies(live, namespace).size() == 1,
                    "the view as the cluster is");
            assertThat(live.view().pod(namespace, "db-0")).isNotNull();
        }
    }

    @Test
    void aNeededNamespaceThatMayNotBeListedOrIsPastTheLimitIsNamed() {
        // The view would wait for the namespaces of other tests' policies.
        cluster.kubectl("delete", "dpp", "--all", "-A").orThrow();
        String namespace = cluster.namespace();
        apply(policy(namespace));
        List<String> needed =
                Stream.generate(cluster::namespace)
                        .limit(NeededNamespaces.MOST + 1)
                        .sorted()
                        .toList();
        FactMaker maker =
                (_, name, _, _) ->
                        new FactMaker.Made(
                                DatabaseFacts.NONE,
                                name.equals(namespace) ? Set.copyOf(needed) : Set.of(),
                                "",
                                "");
        String user = "--user=" + namespace;
        cluster.kubectl(
                        "create",
                        "clusterrole",
                        namespace,
                        "--verb=list,watch",
                        "--resource=nodes,namespaces,pv,storageclasses,csinodes,csidrivers,dpp")
                .orThrow();
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        namespace,
                        "--clusterrole=" + namespace,
                        user)
                .orThrow();
        cluster.kubectl(
                        "create",
                        "rolebinding",
                        "own",
                        "-n",
                        namespace,
                        "--clusterrole=cluster-admin",
                        user)
                .orThrow();
        var config =
                new ConfigBuilder(cluster.client().getConfiguration())
                        .withImpersonateUsername(namespace);
        try (var client = ClusterClient.of(config.build());
                LiveView live =
                        LiveView.start(client, LiveOptions.defaults(), maker, ViewListener.NONE)) {
            Supplier<List<String>> unread =
                    () ->
                            live.view()
                                    .facts(namespace)
                                    .unread()
                                    .getOrDefault(namespace + "/p", List.of());

            cluster.await(() -> unread.get().size() == needed.size(), "a sentence about each");
            cluster.await(() -> live.notReady().isEmpty(), "a complete view");
            assertThat(unread.get())
                    .filteredOn(why -> why.contains("the permission to list and watch"))
                    .hasSize(NeededNamespaces.MOST);

            cluster.kubectl(
                            "create",
                            "clusterrolebinding",
                            namespace + "-all",
                            "--clusterrole=cluster-admin",
                            user)
                    .orThrow();

            cluster.await(() -> unread.get().size() == 1, "only the limit is left");
            assertThat(unread.get().getFirst())
                    .endsWith(
                            "at most 8 other namespaces for needed databases, and not "
                                    + needed.getLast());
        }
    }

    @Test
    void aPolicyIsPendingFromItsFirstReadyMemberUntilTheDatabaseThatItNeedsIsRead() {
        String namespace = cluster.namespace();
        String needed = cluster.namespace();
        String key = namespace + "/p";
        String node = cluster.addNodes("e", 1).getFirst();
        apply(policy(namespace));
        DatabaseFacts complete = DatabaseFacts.NONE.withUnread(Set.of(key), "all is known");
        Set<String> offering = ConcurrentHashMap.newKeySet();
        FactMaker maker =
                (view, name, offered, _) -> {
                    if (offered) {
                        offering.add(name);
                    }
                    if (!name.equals(namespace)) {
                        return new FactMaker.Made(DatabaseFacts.NONE, Set.of(), "", "");
                    }
                    // Slow facts, as in a new JVM, are made again only after many seconds.
                    LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
                    boolean empty = view.pod(namespace, "db-0") == null;
                    return new FactMaker.Made(
                            offering.contains(needed) ? complete : DatabaseFacts.NONE,
                            empty ? Set.of() : Set.of(needed),
                            "",
                            "");
                };
        Set<DatabaseFacts> usedForAReadyMember = ConcurrentHashMap.newKeySet();
        ViewListener listener =
                (view, _, _, _, _) -> {
                    if (Optional.ofNullable(view.pod(namespace, "db-0"))
                                    .filter(PodState::ready)
                                    .isPresent()
                            && !view.facts(namespace).pending().contains(key)) {
                        usedForAReadyMember.add(view.facts(namespace));
                    }
                };
        try (LiveView live =
                LiveView.start(cluster.client(), LiveOptions.defaults(), maker, listener)) {
            cluster.await(() -> live.notReady().isEmpty(), "a complete view");

            apply(pod(namespace, "db-0", node));

            cluster.await(() -> usedForAReadyMember.contains(complete), "complete facts");
            assertThat(usedForAReadyMember).containsExactly(complete);
        }
    }

    private static List<Copy> copies(LiveView live, String namespace) {
        VolumeState volume = live.view().volume("lh-" + namespace);
        return volume != null && volume.copies() instanceof Copies.Listed listed
                ? listed.copies()
                : List.of();
    }

    /** The version of the namespace's pods, as a list has it. */
    private String version(String namespace) {
        String list =
                cluster.kubectl("get", "--raw", "/api/v1/namespaces/" + namespace + "/pods?limit=1")
                        .orThrow()
                        .output();
        Matcher version = Pattern.compile("\"resourceVersion\":\"([0-9]+)\"").matcher(list);
        assertThat(version.find()).isTrue();
        return version.group(1);
    }

    /** What the API server tells a watch that was away since a version. */
    private String watchedFrom(String namespace, String version) {
        return cluster.kubectl(
                        "get",
                        "--raw",
                        "/api/v1/namespaces/%s/pods?watch=1&timeoutSeconds=5&resourceVersion=%s"
                                .formatted(namespace, version))
                .output();
    }

    @Test
    void namespaceIsForgottenWithItsLastPolicyAndReadAgainWithANewOne() {
        String namespace = cluster.namespace();
        String node = cluster.addNodes("d", 1).getFirst();
        apply(policy(namespace), pod(namespace, "db-0", node));
        ConcurrentLinkedQueue<String> told = new ConcurrentLinkedQueue<>();
        try (LiveView live =
                LiveView.start(
                        cluster.client(),
                        LiveOptions.defaults(),
                        (_, namespaces, _, _, _) -> told.addAll(namespaces))) {
            cluster.await(() -> live.view().pod(namespace, "db-0") != null, "db-0 in the view");
            // Until then all changes are told as one.
            cluster.await(() -> live.notReady().isEmpty(), "a complete view");
            cluster.kubectl("delete", "dpp", "p", "-n", namespace).orThrow();
            cluster.await(() -> live.view().pod(namespace, "db-0") == null, "db-0 forgotten");
            apply(policy(namespace));
            cluster.await(() -> live.view().policy(namespace, "p") != null, "the policy again");

            assertThat(live.view().pod(namespace, "db-0")).isNotNull();
            cluster.await(() -> told.contains(namespace), "a change of the namespace");
        }
    }

    private CuttableProxy proxy() throws IOException {
        URI address = URI.create(cluster.client().getConfiguration().getMasterUrl());
        return new CuttableProxy(new InetSocketAddress(address.getHost(), address.getPort()));
    }

    private KubernetesClient through(CuttableProxy proxy) {
        return ClusterClient.of(
                new ConfigBuilder(cluster.client().getConfiguration())
                        .withMasterUrl("https://127.0.0.1:" + proxy.port())
                        .build());
    }

    private LiveView ready() {
        LiveView live = LiveView.start(cluster.client(), LiveOptions.defaults(), ViewListener.NONE);
        cluster.await(
                () -> live.notReady().isEmpty(),
                "a complete view; " + live.notReady().orElse("complete"));
        return live;
    }

    private Map<String, Object> content(LiveView live, String namespace) {
        return Views.content(
                live.view(),
                List.of(namespace),
                List.of("pv-" + namespace, "lh-" + namespace),
                namespace);
    }

    private Map<String, Object> dumped(String namespace) {
        try {
            String all =
                    cluster.kubectl(
                                    "get",
                                    "nodes,pods,pvc,pv,sts,dpp,volumes.longhorn.io,replicas.longhorn.io",
                                    "-A",
                                    "-o",
                                    "yaml")
                            .orThrow()
                            .output();
            Path file = Files.writeString(folder.resolve("dump.yaml"), all);
            Dump read =
                    Dump.read(
                            List.of(file),
                            new Dump.Options(
                                    StorageProfiles.builtIn(),
                                    Set.of(Dump.CONFIG_MAP),
                                    Dump.MAX_BYTES));
            assertThat(read.errors()).isEmpty();
            return Views.content(
                    read.view(),
                    List.of(namespace),
                    List.of("pv-" + namespace, "lh-" + namespace),
                    namespace);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private void apply(String... documents) {
        cluster.kubectl("apply", "-f", write(String.join("---\n", documents))).orThrow();
    }

    private String write(String text) {
        try {
            return Files.writeString(Files.createTempFile(folder, "objects", ".yaml"), text)
                    .toString();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
