package dev.holdfast.app.status;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.object.PodReader;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.LonghornManagers;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that Longhorn's managers run. Without them its objects can still be read, but no longer
 * tell where the current copies are. The leader does not watch Longhorn's pods, so the command
 * lists them itself.
 */
final class LonghornCheck {
    private static final String NAME = "storage/longhorn";

    private LonghornCheck() {}

    /** Returns a check as it is, unless it says that Longhorn is well. */
    static Check confirm(Check check, KubernetesClient client) {
        if (!check.name().equals(NAME) || check.result() != Result.HOLD) {
            return check;
        }
        List<Change> pods = new ArrayList<>();
        try {
            ListRequest.of(Kinds.POD, "")
                    .labelled(Optional.of(LonghornManagers.SELECTOR))
                    .all(client, pod -> pods.add(new Change.PodPut(PodReader.ofTree(pod))));
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isForbidden(e)) {
                throw e;
            }
            return Check.ok(
                    NAME,
                    check.reason(),
                    check.text() + " Its managers were not checked: you may not list pods.");
        }
        return LonghornManagers.of(ClusterView.EMPTY.applyAll(pods))
                .stoppedIn()
                .map(LonghornCheck::stopped)
                .orElse(check);
    }

    private static Check stopped(String namespace) {
        return Check.fault(
                NAME,
                "ManagersDown",
                "No pod of %s is Ready in the namespace %s, so what Longhorn says about its copies may be out of date."
                        .formatted(LonghornManagers.MANAGER, namespace),
                ToDo.of(
                        "see why",
                        ShellCommand.of(
                                "kubectl",
                                "describe",
                                "daemonset",
                                LonghornManagers.MANAGER,
                                "-n",
                                namespace)));
    }
}
