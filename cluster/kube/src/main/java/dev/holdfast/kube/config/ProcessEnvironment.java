package dev.holdfast.kube.config;

import io.fabric8.kubernetes.client.Config;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * What a process finds around it.
 *
 * @param kubeconfigs those of {@code KUBECONFIG}, or {@code ~/.kube/config}; they need not exist
 * @param serviceAccount the folder with the token of a pod
 */
record ProcessEnvironment(
        List<Path> kubeconfigs,
        Map<String, String> variables,
        Path serviceAccount,
        InstantSource clock) {

    static ProcessEnvironment ofProcess() {
        return new ProcessEnvironment(
                Config.getKubeconfigFilenames().stream()
                        .filter(name -> !name.isEmpty())
                        .map(Path::of)
                        .toList(),
                System.getenv(),
                Path.of("/var/run/secrets/kubernetes.io/serviceaccount"),
                InstantSource.system());
    }

    /** Empty when it is not set. */
    String variable(String name) {
        return variables.getOrDefault(name, "");
    }

    /** Without the variables, which may have passwords. */
    @Override
    public String toString() {
        return "Environment" + kubeconfigs;
    }
}
