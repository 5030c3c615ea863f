package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Manifests;
import dev.holdfast.app.Run;
import dev.holdfast.app.service.Running;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an installation, with the permissions of the chart, sees of protected namespaces. */
@Tag("full")
@ControlPlane(scheduler = Scheduler.MANUAL)
class NamespaceLabelKT {
    private static final String WORKLOAD =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: files}
            spec:
              replicas: 1
              selector: {matchLabels: {app: files}}
              template:
                metadata: {labels: {app: files}}
                spec: {containers: [{name: files, image: homemade}]}
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;

    private final Cluster cluster;
    private final String namespace;
    @TempDir private Path folder;

    NamespaceLabelKT(Cluster cluster) {
        this.cluster = cluster;
        this.namespace = cluster.namespace();
    }

    @Test
    void theLabelDecidesWhetherAWorkloadThatNoPresetKnowsIsShown()
            throws IOException, CommandFailed {
        cluster.addNodes("a", 1);
        cluster.kubectl("apply", "-k", Manifests.INSTALL).orThrow();
        Path workload = Files.writeString(folder.resolve("files.yaml"), WORKLOAD);
        cluster.kubectl("apply", "-n", namespace, "-f", workload.toString()).orThrow();

        try (Running running = start("Off")) {
            assertThat(shows(running)).isFalse();

            label("holdfast.dev/protect=Warn");
            await(() -> shows(running), "the workload in the answer");

            label("holdfast.dev/protect=yes");
            await(() -> !shows(running), "an answer without it");
            await(() -> events().contains("Set it to Warn, Enforce or Off."), "the warning");

            label("holdfast.dev/protect=enforce");
            await(() -> shows(running), "the workload in the answer again");

            label("holdfast.dev/protect-");
            await(() -> !shows(running), "an answer without it again");
        }
        try (Running running = start("Warn")) {
            assertThat(shows(running)).isTrue();
        }
    }

    private Running start(String protect) throws CommandFailed {
        Path kubeconfig =
                cluster.kubeconfigFor(
                        Manifests.ACCOUNT,
                        "system:serviceaccounts",
                        "system:serviceaccounts:holdfast");
        return Running.ready(
                Running.settingsFor(kubeconfig)
                        .with("leader.namespace", "holdfast")
                        .with("protect", protect)
                        .configuration());
    }

    private boolean shows(Running running) {
        Run run =
                Run.of(
                        "survive",
                        "--server=http://127.0.0.1:" + running.service().pagePort(),
                        "--token-file=" + token());
        return run.out().contains(namespace + "/files");
    }

    /** Of an account that may list all pods. */
    private Path token() {
        try {
            return Files.writeString(
                    folder.resolve("token"),
                    cluster.kubectl("create", "token", "holdfast", "-n", "holdfast")
                            .orThrow()
                            .output());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String events() {
        return cluster.kubectl("get", "events", "-n", namespace).orThrow().output();
    }

    private void label(String change) {
        cluster.kubectl("label", "--overwrite", "namespace", namespace, change).orThrow();
    }

    private void await(BooleanSupplier condition, String what) {
        cluster.await(condition, Duration.ofSeconds(40), what);
    }
}
