package dev.holdfast.controller.webhook;

import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.cluster.live.LiveOptions;
import dev.holdfast.cluster.live.LiveView;
import dev.holdfast.controller.LeaderWork;
import dev.holdfast.controller.event.PolicyEvents;
import dev.holdfast.controller.member.MemberReconciler;
import dev.holdfast.controller.status.PolicyStatuses;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.PemFiles;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A leader with the permissions of the installation, on a real API server. */
@ControlPlane
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class RunningLeader {
    protected static final String PODS = "zz-holdfast-pods";
    protected static final String KEY = "/0123456789abcdef";

    protected final Cluster cluster;
    protected final Set<String> called = new ConcurrentSkipListSet<>();
    protected final AtomicReference<LiveView> view = new AtomicReference<>();
    private HttpsServer hooks;
    protected KubernetesClient client;
    protected WebhookConfigurations configurations;
    protected PolicyStatuses statuses;
    private LeaderWork work;
    protected String authority;

    protected RunningLeader(Cluster cluster) {
        this.cluster = cluster;
    }

    @BeforeAll
    protected void start(@TempDir Path directory) throws IOException, GeneralSecurityException {
        cluster.kubectl("apply", "-k", "../../manifests/install").orThrow();
        PemFiles pem = PemFiles.make(directory, "hooks");
        authority = Files.readString(pem.certificate());
        hooks = AllowingHooks.serve(cluster.hostAddress(), pem, KEY, called);
        Path kubeconfig =
                cluster.kubeconfigFor(
                        "system:serviceaccount:holdfast:holdfast", "system:serviceaccounts");
        client = ClusterClient.of(Config.fromKubeconfig(kubeconfig.toFile()));
        String url = "https://" + cluster.hostAddress() + ":" + hooks.getAddress().getPort();
        configurations =
                WebhookConfigurations.of(
                        client,
                        new WebhookSettings(
                                "holdfast",
                                new WebhookSettings.Address.OfUrl(url),
                                true,
                                true,
                                List.of(),
                                Set.of(),
                                Optional.empty(),
                                Optional.empty()),
                        () -> Optional.of(new WebhookAccess(authority, KEY)));
        statuses =
                PolicyStatuses.of(
                        client,
                        () -> view.get().refused(),
                        Optional.empty(),
                        () -> Schedulers.of(""),
                        new PolicyEvents(client, "upkeep", Clock.systemUTC()),
                        () -> true);
        work =
                LeaderWork.start(
                        "upkeep",
                        () -> view.get() != null && view.get().notReady().isEmpty(),
                        List.of(
                                configurations,
                                statuses,
                                MemberReconciler.of(
                                        client, configurations.coverage()::covers, () -> true)));
        view.set(LiveView.start(client, LiveOptions.defaults(), work));
    }

    @AfterAll
    protected void stop() {
        view.get().close();
        work.close();
        client.close();
        hooks.stop(0);
    }

    protected void apply(String documents) {
        try {
            Path file = Files.writeString(Files.createTempFile("objects", ".yaml"), documents);
            cluster.kubectl("apply", "-f", file.toString()).orThrow();
            Files.delete(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    protected static String policy(String namespace, String name, String enforcement) {
        return """
        apiVersion: holdfast.dev/v1alpha1
        kind: DataPlacementPolicy
        metadata: {name: %s, namespace: %s}
        spec:
          enforcement: %s
          selector: {matchLabels: {db: %s}}
          roles: [{name: db, replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]
        ---
        """
                .formatted(name, namespace, enforcement, name);
    }

    MutatingWebhookConfiguration podHooks() {
        return configuration(PODS);
    }

    MutatingWebhookConfiguration configuration(String name) {
        return cluster.client()
                .admissionRegistration()
                .v1()
                .mutatingWebhookConfigurations()
                .withName(name)
                .get();
    }

    Set<String> entries(String namespace) {
        return podHooks().getWebhooks().stream()
                .map(MutatingWebhook::getName)
                .filter(name -> name.contains("." + namespace + "."))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
