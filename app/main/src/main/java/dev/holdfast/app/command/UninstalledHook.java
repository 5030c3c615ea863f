package dev.holdfast.app.command;

import dev.holdfast.controller.autoscaler.HintRemoval;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.status.Wording;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * What the chart's Job runs after {@code helm uninstall}. It removes the hints for autoscalers, and
 * ends with 0 whatever happens, so that the uninstallation succeeds.
 */
@Command(name = "__uninstalled", hidden = true)
public final class UninstalledHook implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
        try (KubernetesClient client = ClusterClient.of(Config.autoConfigure(null))) {
            List<String> left = HintRemoval.run(client);
            if (!left.isEmpty()) {
                warn(Wording.names(left) + " could not be changed");
            }
        } catch (IOException | KubernetesClientException e) {
            warn(String.valueOf(e.getMessage()));
        }
        return ExitCode.OK;
    }

    private void warn(String cause) {
        spec.commandLine()
                .getErr()
                .println(
                        "Hints for autoscalers are left: "
                                + cause
                                + ". To remove them, see docs/how-to/autoscalers.md");
    }
}
