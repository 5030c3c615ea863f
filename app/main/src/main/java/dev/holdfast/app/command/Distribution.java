package dev.holdfast.app.command;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.document.Printable;
import java.util.List;

/**
 * The distributions of Kubernetes whose kube-scheduler can be configured. The names are those of
 * {@code --distribution}.
 */
enum Distribution {
    kubeadm("/etc/kubernetes/scheduler.conf"),
    k3s("/var/lib/rancher/k3s/server/cred/scheduler.kubeconfig"),
    rke2("/var/lib/rancher/rke2/server/cred/scheduler.kubeconfig"),
    talos("/system/secrets/kubernetes/kube-scheduler/kubeconfig");

    private final String kubeconfig;

    Distribution(String kubeconfig) {
        this.kubeconfig = kubeconfig;
    }

    /**
     * Returns the path of kube-scheduler's kubeconfig. With a wrong one the cluster would have no
     * scheduler, so this checks what the version tells: k3s and RKE2 put their names into it.
     *
     * @param version the API server's, such as {@code v1.33.4+k3s1}
     */
    String kubeconfigIn(String version) throws CommandFailed {
        for (Distribution named : List.of(k3s, rke2)) {
            if (version.contains("+" + named) != (this == named)) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "the cluster's version %s is not one of %s; check --distribution and --context, or give the path with --scheduler-kubeconfig"
                                .formatted(Printable.escape(version), this));
            }
        }
        return kubeconfig;
    }
}
