package dev.holdfast.harness;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A container's command as one of this machine. Its volumes are folders, and its network is one
 * loopback address: where arguments, variables and ConfigMaps name a mount path, 127.0.0.1 or
 * 0.0.0.0, they get the folder or the address instead.
 */
final class LocalContainer {
    private final Container container;
    private final Path folder;
    private final String address;
    private final Path kubeconfig;
    private final Map<String, String> replacements = new HashMap<>();
    private final Pattern replaced;

    /**
     * @param folder where the pod's volumes are
     * @param kubeconfig instead of the credentials that a pod finds in its cluster
     */
    LocalContainer(Container container, Path folder, String address, Path kubeconfig) {
        this.container = container;
        this.folder = folder;
        this.address = address;
        this.kubeconfig = kubeconfig;
        for (VolumeMount mount : container.getVolumeMounts()) {
            replacements.put(mount.getMountPath(), folder.resolve(mount.getName()).toString());
        }
        replacements.put("127.0.0.1", address);
        replacements.put("0.0.0.0", address);
        // As in a KubeSchedulerConfiguration that is for the cluster it runs in.
        replacements.put("kubeconfig: \"\"", "kubeconfig: " + kubeconfig);
        this.replaced =
                Pattern.compile(
                        replacements.keySet().stream()
                                .sorted(Comparator.comparingInt(String::length).reversed())
                                .map(Pattern::quote)
                                .collect(Collectors.joining("|", "(?<![\\w.-])(", ")(?![\\w.-])")));
    }

    /** Writes the volumes that it mounts, as the API server has them now. */
    void writeVolumes(KubernetesClient client, String namespace, PodSpec spec) {
        List<String> mounted =
                container.getVolumeMounts().stream().map(VolumeMount::getName).toList();
        spec.getVolumes().stream()
                .filter(volume -> mounted.contains(volume.getName()))
                .forEach(volume -> {
                    try {
                        write(client, namespace, volume);
                    } catch (IOException e) {
                        throw new UncheckedIOException("cannot write " + volume.getName(), e);
                    }
                });
    }

    private void write(KubernetesClient client, String namespace, Volume volume)
            throws IOException {
        Path directory = Files.createDirectories(folder.resolve(volume.getName()));
        if (volume.getConfigMap() != null) {
            String name = volume.getConfigMap().getName();
            ConfigMap map =
                    found(
                            "ConfigMap",
                            name,
                            client.configMaps().inNamespace(namespace).withName(name).get());
            for (var file : map.getData().entrySet()) {
                Files.writeString(directory.resolve(file.getKey()), local(file.getValue()));
            }
        } else if (volume.getSecret() != null) {
            String name = volume.getSecret().getSecretName();
            Secret secret =
                    found(
                            "Secret",
                            name,
                            client.secrets().inNamespace(namespace).withName(name).get());
            for (var file : secret.getData().entrySet()) {
                Files.write(
                        directory.resolve(file.getKey()),
                        Base64.getDecoder().decode(file.getValue()));
            }
        } else if (volume.getEmptyDir() == null) {
            throw new ControlPlaneException(
                    "volume " + volume.getName() + " is no ConfigMap, Secret or emptyDir");
        }
    }

    private static <T> T found(String kind, String name, @Nullable T object) {
        if (object == null) {
            throw new ControlPlaneException(
                    "the pod mounts " + kind + " " + name + ", which is not there");
        }
        return object;
    }

    /**
     * The command line.
     *
     * @param holdfast stands for the entry point of the image holdfast
     */
    List<String> command(Binaries binaries, List<String> holdfast) {
        var command = new ArrayList<String>();
        switch (image()) {
            case "holdfast" -> {
                command.addAll(holdfast);
                container.getArgs().forEach(argument -> command.add(local(argument)));
                command.add("--host=" + address);
            }
            case "kube-scheduler" -> {
                command.add(binaries.of("kube-scheduler"));
                container.getCommand().stream()
                        .skip(1)
                        .forEach(argument -> command.add(local(argument)));
                container.getArgs().forEach(argument -> command.add(local(argument)));
                command.add("--bind-address=" + address);
                command.add("--authentication-kubeconfig=" + kubeconfig);
                command.add("--authorization-kubeconfig=" + kubeconfig);
            }
            default ->
                    throw new ControlPlaneException(
                            "no program for the image " + container.getImage());
        }
        return command;
    }

    /** Without registry, tag and digest. */
    private String image() {
        String image = container.getImage();
        return image.substring(image.lastIndexOf('/') + 1).replaceFirst("[:@].*", "");
    }

    /** The container's variables, and where clients find the API server. */
    Map<String, String> environment(String podName) {
        var environment = new HashMap<String, String>();
        for (EnvVar variable : container.getEnv()) {
            if (variable.getValueFrom() != null) {
                throw new ControlPlaneException(
                        "variable "
                                + variable.getName()
                                + " has valueFrom, which is not supported");
            }
            environment.put(
                    variable.getName(), local(Objects.requireNonNullElse(variable.getValue(), "")));
        }
        environment.put("KUBECONFIG", kubeconfig.toString());
        environment.put("HOSTNAME", podName);
        return environment;
    }

    private String local(String text) {
        return replaced.matcher(text)
                .replaceAll(match ->
                        Matcher.quoteReplacement(
                                Objects.requireNonNull(replacements.get(match.group()))));
    }
}
