package dev.holdfast.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real nodes run containers, and leave this machine as it was. */
@Tag("full")
class BoxesKT {
    private static final List<String> KERNEL_SETTINGS =
            List.of(
                    "vm/overcommit_memory",
                    "vm/panic_on_oom",
                    "kernel/panic",
                    "kernel/panic_on_oops",
                    "net/ipv4/ip_forward");

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void aNodeKeepsItsDiskOverAPowerCutAndLeavesNothingBehind() {
        if (NodeKit.search() instanceof NodeKit.Search.Missing(String remedy)) {
            abort(remedy);
        }
        var settings =
                new Settings(
                        Scheduler.DEFAULT,
                        Duration.ofSeconds(10),
                        List.of(),
                        List.of(),
                        Path.of("target", "control-plane", BoxesKT.class.getName()));
        String before = linksMountsAndSettings();
        String cgroups = cgroups();
        Path workspace;

        try (LocalRunner runner = LocalRunner.start(NodeKit.search().orThrow(), settings)) {
            workspace = runner.kubeconfig().resolveSibling("");
            var cluster = new Cluster(runner);
            String node = cluster.addNodes("a", 1).getFirst();
            String namespace = cluster.namespace();
            cluster.addStorageClass("local");
            cluster.addVolume(
                    LocalVolume.on(node, "disk", "local", "1Gi").boundTo(namespace, "data"));
            cluster.client().resource(pod(namespace)).create();
            cluster.await(
                    () -> exec(cluster, namespace, "echo kept > /data/file").exitCode() == 0,
                    "the pod runs");
            assertThat(linksMountsAndSettings()).isEqualTo(before);

            cluster.failNode(node);
            assertThat(exec(cluster, namespace, "true").exitCode()).isNotZero();
            cluster.healNode(node);

            cluster.await(
                    () -> exec(cluster, namespace, "cat /data/file").output().equals("kept\n"),
                    "the pod reads its file again");
        }

        assertThat(linksMountsAndSettings()).isEqualTo(before);
        assertThat(cgroups()).isEqualTo(cgroups);
        assertThat(workspace).doesNotExist();
    }

    private static Pod pod(String namespace) {
        return new KubernetesSerialization()
                .unmarshal(
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: writer, namespace: %s}
                        spec:
                          containers: [{name: main, image: "%s", volumeMounts: [{name: data, mountPath: /data}]}]
                          volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                        """
                                .formatted(namespace, NodeImages.PAUSE),
                        Pod.class);
    }

    private static CommandResult exec(Cluster cluster, String namespace, String script) {
        return cluster.kubectl(
                "exec",
                "--request-timeout=10s",
                "-n",
                namespace,
                "writer",
                "--",
                "sh",
                "-c",
                script);
    }

    private static String linksMountsAndSettings() {
        return shell(
                "ip -brief link; ip route; cat /proc/self/mounts; cd /proc/sys; cat "
                        + String.join(" ", KERNEL_SETTINGS));
    }

    private static String cgroups() {
        return shell("find /sys/fs/cgroup -name 'holdfast-*' -o -name 'kubepods*' | sort");
    }

    private static String shell(String script) {
        return Commands.run(Await.PATIENCE, Map.of(), List.of("sh", "-c", script))
                .orThrow()
                .output();
    }
}
