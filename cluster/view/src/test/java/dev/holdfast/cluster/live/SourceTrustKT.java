package dev.holdfast.cluster.live;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.storage.InvalidProfileException;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.CuttableProxy;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.Thorough;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.VolumeState;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a real API server refuses, or does not say in time, is believed less and less. */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
@Timeout(300)
class SourceTrustKT {
    private static final String USER = "watcher";
    private static final List<String> RIGHTS =
            List.of(
                    "namespaces",
                    "nodes",
                    "persistentvolumes",
                    "pods",
                    "persistentvolumeclaims",
                    "statefulsets",
                    "storageclasses",
                    "csinodes",
                    "csidrivers",
                    "dataplacementpolicies",
                    "volumes",
                    "replicas",
                    "disks");

    private final Cluster cluster;
    private final CuttableProxy proxy;
    private final KubernetesClient client;
    @TempDir private Path folder;

    SourceTrustKT(Cluster cluster) throws IOException {
        this.cluster = cluster;
        cluster.applyCrd(Files.readString(LiveObjects.CRD));
        LiveObjects.applyLonghorn(cluster);
        cluster.await(
                () -> cluster.kubectl("get", "replicas.longhorn.io,dpp", "-A").exitCode() == 0,
                "custom resources in discovery");
        // The view would watch, and name, the namespaces of earlier tests too.
        cluster.kubectl("delete", "dpp", "--all", "-A").orThrow();
        URI server = URI.create(cluster.client().getConfiguration().getMasterUrl());
        proxy = new CuttableProxy(new InetSocketAddress(server.getHost(), server.getPort()));
        Path kubeconfig =
                proxy.kubeconfig(
                        cluster.kubeconfigFor(USER), Files.createTempFile("kubeconfig", ".yaml"));
        client = ClusterClient.of(Config.fromKubeconfig(Files.readString(kubeconfig)));
        Files.delete(kubeconfig);
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        proxy.close();
    }

    @Test
    void revokedRightMakesCopiesStaleAndThenUnknownUntilItIsGrantedAgain() {
        String namespace = cluster.namespace();
        List<String> nodes = cluster.addNodes("a", 2);
        grantAllBut("");
        apply(LiveObjects.policy(namespace), LiveObjects.longhorn(namespace, nodes));
        try (LiveView live = watch(Duration.ofSeconds(6), Duration.ofSeconds(20))) {
            await(() -> listed(live, namespace, "longhorn"), "copies");

            grantAllBut("replicas");
            proxy.cut();
            proxy.fix();
            await(() -> listed(live, namespace, "longhorn (stale)"), "stale copies");
            await(
                    () ->
                            copies(live, namespace) instanceof Copies.Unknown(String cause, _, _, _)
                                    && cause.startsWith(
                                            "longhorn: replicas.longhorn.io could not be watched: answered 403: ")
                                    && cause.contains("is forbidden")
                                    && cause.endsWith(", for longer than PT20S"),
                    "unknown copies with their cause");
            assertThat(state(live, "replicas.longhorn.io").problem()).isPresent();
            assertThat(state(live, "nodes").problem()).isEmpty();
            assertThat(live.tooOld()).isEmpty();

            grantAllBut("");
            await(() -> listed(live, namespace, "longhorn"), "fresh copies again");
            await(() -> state(live, "replicas.longhorn.io").problem().isEmpty(), "no problem");
        }
    }

    @Test
    void followsWhetherACsiDriverAttachesItsVolumes() {
        grantAllBut("");
        try (LiveView live = watch(Duration.ofSeconds(30), Duration.ofMinutes(5))) {
            apply(
                    "apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata: {name: nfs.example}\nspec: {}\n");
            await(() -> live.view().requiresAttachment("nfs.example"), "the default of the field");

            cluster.kubectl("delete", "csidriver", "nfs.example").orThrow();
            await(() -> !live.view().requiresAttachment("nfs.example"), "the driver is gone");
        }
    }

    @Test
    @Thorough
    void csiNodesThatMayNoLongerBeListedExcludeNothing() {
        List<String> nodes = cluster.addNodes("a", 2);
        String csiNode =
                "apiVersion: storage.k8s.io/v1\nkind: CSINode\nmetadata: {name: %s}\nspec: {drivers: [%s]}\n";
        grantAllBut("");
        apply(
                csiNode.formatted(nodes.getFirst(), "{name: csi.example, nodeID: id}"),
                csiNode.formatted(nodes.getLast(), ""));
        try (LiveView live = watch(Duration.ofSeconds(30), Duration.ofMinutes(5))) {
            await(() -> live.notReady().isEmpty(), "a complete view");
            Supplier<List<String>> missing =
                    () -> requireNonNull(live.view().node(nodes.getLast())).missing().names();
            assertThat(missing.get()).containsExactly("csi.example");

            grantAllBut("csinodes");
            proxy.cut();
            proxy.fix();

            await(() -> missing.get().isEmpty(), "no missing driver");
        } finally {
            cluster.kubectl("delete", "csinodes", "--all").orThrow();
        }
    }

    @Test
    void revokedRightToWhatEveryRuleNeedsMakesTheViewTooOldUntilItIsGrantedAgain() {
        String namespace = cluster.namespace();
        grantAllBut("");
        apply(LiveObjects.policy(namespace));
        try (LiveView live = watch(Duration.ofSeconds(5), Duration.ofSeconds(10))) {
            await(() -> live.view().policy(namespace, "p") != null, "the policy");

            grantAllBut("pods");
            proxy.cut();
            proxy.fix();
            await(
                    () ->
                            live.tooOld()
                                    .equals(
                                            Optional.of(
                                                    "pods of namespace "
                                                            + namespace
                                                            + " cannot be watched")),
                    "a view that is too old");
            assertThat(live.silence()).isGreaterThan(Duration.ofSeconds(10));

            grantAllBut("");
            await(() -> live.tooOld().isEmpty(), "a view to be believed");
            assertThat(live.silence()).isLessThan(Duration.ofSeconds(5));
        }
    }

    @Test
    void storageWhoseGroupCannotBeDiscoveredIsUnknownAndHoldsNothingUp()
            throws IOException, InvalidProfileException {
        grantAllBut("");
        String name = cluster.namespace();
        apply(AcmeStorage.serverThatIsAway(), AcmeStorage.volume(name));
        await(
                () -> cluster.kubectl("get", "--raw", "/apis/acme.example/v1").exitCode() != 0,
                "a group that cannot be discovered");
        LiveOptions options =
                options(Duration.ofSeconds(30), Duration.ofMinutes(5))
                        .with(AcmeStorage.profiles(folder, "v1"), List.of());
        try (LiveView live = LiveView.start(client, options, ViewListener.NONE)) {
            await(() -> live.notReady().isEmpty(), "a complete view");
            await(
                    () ->
                            live.view().volume(name) != null
                                    && requireNonNull(live.view().volume(name)).copies()
                                            instanceof Copies.Unknown(String cause, _, _, _)
                                    && cause.startsWith(
                                            "acme: it is not known whether the API server serves"
                                                    + " disks.acme.example: answered 503"),
                    "unknown copies with their cause");
            assertThat(state(live, "disks.acme.example").problem()).isPresent();
            assertThat(live.silence()).isLessThan(Duration.ofSeconds(5));

            cluster.kubectl("delete", "apiservice", "v1.acme.example").orThrow();
            await(
                    () ->
                            live.sources().stream()
                                    .noneMatch(
                                            each -> each.resource().equals("disks.acme.example")),
                    "a group that is known not to be served");
            // The view follows the list of sources.
            await(
                    () ->
                            requireNonNull(live.view().volume(name))
                                    .copies()
                                    .equals(
                                            new Copies.Unknown(
                                                    "no Disk object was found; a dump must include disks.acme.example")),
                    "unknown copies with their new cause");
        }
    }

    @Test
    @Thorough
    void conversionWebhookThatIsBrokenMakesCopiesStaleAndThenUnknownUntilItWorks()
            throws IOException, InvalidProfileException {
        grantAllBut("");
        String name = cluster.namespace();
        String node = cluster.addNodes("c", 1).getFirst();
        cluster.applyCrd(AcmeStorage.diskCrd("None"));
        await(
                () -> cluster.kubectl("get", "disks.v1alpha1.acme.example").exitCode() == 0,
                "disks in discovery");
        apply(AcmeStorage.volume(name), AcmeStorage.disk(name, node));
        LiveOptions options =
                options(Duration.ofSeconds(6), Duration.ofSeconds(20))
                        .with(AcmeStorage.profiles(folder, "v1alpha1"), List.of());
        try (LiveView live = LiveView.start(client, options, ViewListener.NONE)) {
            await(() -> sourceOf(live, name).equals("acme"), "the copy");

            apply(
                    AcmeStorage.diskCrd(
                            "Webhook, webhook: {conversionReviewVersions: [v1],"
                                    + " clientConfig: {url: 'https://127.0.0.1:1/convert'}}"));
            await(() -> sourceOf(live, name).equals("acme (stale)"), "a stale copy");
            await(
                    () ->
                            requireNonNull(live.view().volume(name)).copies()
                                            instanceof Copies.Unknown(String cause, _, _, _)
                                    && cause.contains("conversion webhook for acme.example/v1"),
                    "an unknown copy with the cause");
            assertThat(live.tooOld()).isEmpty();

            apply(AcmeStorage.diskCrd("None"));
            await(() -> sourceOf(live, name).equals("acme"), "the copy again");
        } finally {
            cluster.kubectl("delete", "crd", "disks.acme.example").orThrow();
        }
    }

    private static String sourceOf(LiveView live, String volume) {
        VolumeState state = live.view().volume(volume);
        return state != null && state.copies() instanceof Copies.Listed listed
                ? listed.source()
                : "";
    }

    @Test
    void whatIsNotReadyYetIsSaidWithItsCause() {
        proxy.cut();
        try (LiveView live = watch(Duration.ofSeconds(30), Duration.ofMinutes(5))) {
            await(
                    () -> live.notReady().orElse("").startsWith("cannot reach the API server: "),
                    "a cause");
        }
    }

    @Test
    @Thorough
    void viewConvergesThroughASlowApiServer() {
        String namespace = cluster.namespace();
        String node = cluster.addNodes("b", 1).getFirst();
        grantAllBut("");
        apply(LiveObjects.policy(namespace), LiveObjects.pod(namespace, "db-0", node));
        proxy.delay(Duration.ofMillis(500));
        try (LiveView live = watch(Duration.ofSeconds(30), Duration.ofMinutes(5))) {
            await(
                    () -> live.notReady().isEmpty() && live.view().pod(namespace, "db-0") != null,
                    "a complete view");
            apply(LiveObjects.pod(namespace, "db-1", node));
            await(() -> live.view().pod(namespace, "db-1") != null, "db-1 in the view");
            assertThat(live.tooOld()).isEmpty();
            assertThat(live.silence()).isLessThan(Duration.ofSeconds(30));
        }
    }

    private LiveView watch(Duration staleAfter, Duration lostAfter) {
        return LiveView.start(client, options(staleAfter, lostAfter), ViewListener.NONE);
    }

    private static LiveOptions options(Duration staleAfter, Duration lostAfter) {
        return LiveOptions.defaults().believedFor(staleAfter, lostAfter);
    }

    private static Copies copies(LiveView live, String namespace) {
        VolumeState volume = live.view().volume("lh-" + namespace);
        return volume == null ? new Copies.Unknown("not seen yet") : volume.copies();
    }

    private static boolean listed(LiveView live, String namespace, String source) {
        return copies(live, namespace)
                        instanceof Copies.Listed(List<Copy> copies, int _, var _, String said, _)
                && copies.size() == 2
                && said.equals(source);
    }

    private static SourceState state(LiveView live, String resource) {
        return live.sources().stream()
                .filter(each -> each.resource().equals(resource))
                .findFirst()
                .orElseThrow();
    }

    /** Permissions to list and watch; returns when the API server goes by them. */
    private void grantAllBut(String missing) {
        List<String> granted = new ArrayList<>(RIGHTS);
        granted.remove(missing);
        apply(
                """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: %1$s}
                rules:
                - apiGroups: ["", apps, storage.k8s.io, holdfast.dev, longhorn.io, acme.example]
                  resources: [%2$s]
                  verbs: [get, list, watch]
                """
                        .formatted(USER, String.join(", ", granted)),
                """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: %1$s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %1$s}
                subjects: [{kind: User, name: %1$s}]
                """
                        .formatted(USER));
        await(
                () ->
                        may("nodes")
                                && may("pods") != missing.equals("pods")
                                && may("replicas.longhorn.io") != missing.equals("replicas"),
                "permissions without " + missing);
    }

    private boolean may(String resource) {
        return cluster.kubectl("auth", "can-i", "watch", resource, "-A", "--as=" + USER).exitCode()
                == 0;
    }

    private void await(BooleanSupplier condition, String what) {
        cluster.await(condition, what);
    }

    private void apply(String... documents) {
        try {
            Path file =
                    Files.writeString(
                            Files.createTempFile(folder, "objects", ".yaml"),
                            String.join("---\n", documents));
            cluster.kubectl("apply", "-f", file.toString()).orThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
