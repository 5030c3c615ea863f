package dev.holdfast.harness;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * CloudNativePG as a process beside simulated pods. The operator calls the addresses of pods, so it
 * runs in a closed network, where {@link InstanceManagers} answer.
 */
final class OperatorProcess implements AutoCloseable {
    private static final int WEBHOOK_PORT = 9443;

    private final ClosedNetwork network = new ClosedNetwork();
    private final ComponentProcess operator;
    private final InstanceManagers instances;

    OperatorProcess(Cluster cluster, CloudNativePg built) {
        Site site = cluster.site();
        giveAddresses(cluster);
        network.letOut(cluster.client().getMasterUrl().getPort());
        install(built, site.workspace());
        this.operator =
                new ComponentProcess(
                        "cloudnative-pg",
                        network.command(
                                "env",
                                "--chdir=" + built.directory(),
                                "./manager",
                                "controller",
                                "--metrics-bind-address=0"),
                        URI.create(""),
                        Map.of(
                                "KUBECONFIG",
                                site.kubeconfigOfAccount(CloudNativePg.NAMESPACE, "cnpg-manager")
                                        .toString(),
                                "OPERATOR_NAMESPACE",
                                CloudNativePg.NAMESPACE,
                                "OPERATOR_IMAGE_NAME",
                                CloudNativePg.IMAGE,
                                "WEBHOOK_CERT_DIR",
                                site.workspace().directory().toString()),
                        site.logs(),
                        site.watchdog());
        this.instances = new InstanceManagers(cluster, network.listen(InstanceManagers.PORT));
    }

    void start() {
        operator.start();
    }

    /** Fails at once if the process has ended. */
    void requireRunning() {
        if (!operator.isRunning()) {
            throw new ControlPlaneException(
                    "CloudNativePG has ended; its log ends:\n" + operator.tail());
        }
    }

    String tail() {
        return operator.tailWithName();
    }

    private static void giveAddresses(Cluster cluster) {
        int number = 0;
        for (Node node : cluster.client().nodes().list().getItems()) {
            cluster.client()
                    .resource(node)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"spec\": {\"podCIDR\": \"%s\"}}"
                                    .formatted(ClosedNetwork.podRange(++number)));
        }
    }

    /** All but the Deployment, with webhooks that lead to the process. */
    private void install(CloudNativePg built, Workspace workspace) {
        workspace
                .certificates()
                .serving("cloudnative-pg")
                .write(workspace.directory(), "apiserver");
        String authority =
                Base64.getEncoder()
                        .encodeToString(
                                Credential.pem(workspace.certificates().authority().certificate())
                                        .getBytes(StandardCharsets.US_ASCII));
        String server = "https://127.0.0.1:" + network.letIn(WEBHOOK_PORT);
        List<HasMetadata> objects =
                built.manifest().stream()
                        .filter(object -> !(object instanceof Deployment))
                        .toList();
        CloudNativePg.webhooks(objects)
                .forEach(hook -> {
                    hook.setUrl(server + hook.getService().getPath());
                    hook.setService(null);
                    hook.setCaBundle(authority);
                });
        built.install(objects);
    }

    @Override
    public void close() {
        try (network;
                instances) {
            operator.kill();
        }
    }
}
