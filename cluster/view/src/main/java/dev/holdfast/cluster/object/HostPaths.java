package dev.holdfast.cluster.object;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.view.pod.HostPathVolume;
import dev.holdfast.view.pod.Software;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Tells which of a pod's hostPath volumes may hold the data of a database. Such data stays behind
 * when the pod moves to another node. But most hostPath volumes belong to agents that read logs or
 * sockets, and hold no data of their own. The kind of the pod's controller and the path tell the
 * two apart.
 */
public enum HostPaths {
    /** The pod has a claim, so its placement and its goals depend on no hostPath volume. */
    NONE,
    /**
     * No hostPath volume holds data, unless a policy selects the pod as a member of a database.
     * Most pods with this kind of controller, such as a DaemonSet, are agents.
     */
    OF_MEMBERS,

    /**
     * As {@link #OWN}, but the hostPaths of an operator's or a Job's pod do not make it a database.
     */
    OF_OTHERS,
    /**
     * Only hostPath volumes outside the system's directories may hold data, because most
     * Deployments with a hostPath are agents.
     */
    OWN,
    /** As {@link #OWN}, but a StatefulSet may use a raw device, too. */
    ALL;

    private static final List<String> ALL_CONTAINERS = List.of("containers", "initContainers");

    private static final List<String> SYSTEM =
            List.of(
                    "/etc/",
                    "/lib/",
                    "/proc/",
                    "/run/",
                    "/sys/",
                    "/var/log/",
                    "/var/run/",
                    "/var/lib/kubelet/",
                    "/var/lib/docker/containers/",
                    "/var/lib/containerd/",
                    "/usr/lib/modules/",
                    "/usr/share/zoneinfo/",
                    "/usr/share/ca-certificates/",
                    "/usr/src/",
                    "/boot/");

    /**
     * The kubelet's directory, which MicroK8s, k0s and others move. Where it has another name, only
     * the directories of CSI sockets tell it.
     */
    private static final Pattern OF_KUBELET =
            Pattern.compile(
                    ".*/kubelet/+((plugins|pods|device-plugins|pod-resources)/.*)?|.*/plugins_registry/.*|.*/plugins/([^/]*\\.)?(csi|driver)[.-][^/]*\\.[^/]+/.*");

    /** Nobody keeps data there who also has a claim. */
    private static final Pattern SCRATCH =
            Pattern.compile("(/var)?/tmp/+|/var/crash/.*|/dev/shm/+");

    /**
     * Returns the case that applies to the pods of a controller.
     *
     * @param owner the kind of the pod's controller, empty if it has none
     */
    public static HostPaths of(String owner) {
        return switch (owner) {
            case "StatefulSet" -> ALL;
            case "ReplicaSet", "" -> OWN;
            case "DaemonSet", "Node" -> OF_MEMBERS;
            default -> OF_OTHERS;
        };
    }

    /** Whether a pod without claims looks like a database because of these volumes. */
    boolean suggestDatabase(List<HostPathVolume> volumes) {
        return (this == OWN || this == ALL)
                && volumes.stream().anyMatch(volume -> volume.hasData() && !volume.ifMember());
    }

    /**
     * Returns the hostPaths that are lost with the node's disks, or left behind when the pod moves.
     * A device holds data for a StatefulSet without claims, and for a member with no other storage:
     * elsewhere it is a USB stick or a GPU. Whoever mounts the node's whole file system is an
     * agent.
     */
    List<HostPathVolume> volumes(Field spec, boolean hasClaims) {
        if (this == NONE) {
            return List.of();
        }
        List<Field> volumes =
                spec.at("volumes").items().stream()
                        .filter(volume ->
                                volume.at("hostPath").isPresent()
                                        && !isIgnored(directory(volume), hasClaims))
                        .toList();
        boolean hasOtherStorage =
                hasClaims
                        || (this != ALL
                                && volumes.stream()
                                        .anyMatch(volume ->
                                                !isDevice(volume) && isWritable(spec, volume)));
        return volumes.stream()
                .map(volume ->
                        new HostPathVolume(
                                volume.at("hostPath").at("path").text(),
                                volume.at("name").text(),
                                isWritable(spec, volume) && !(isDevice(volume) && hasOtherStorage),
                                this == OF_MEMBERS || (this != ALL && isDevice(volume)),
                                writers(spec, volume)))
                .toList();
    }

    /** Returns a volume's path on the node, with a slash appended. */
    private static String directory(Field volume) {
        return volume.at("hostPath").at("path").text() + "/";
    }

    private static boolean isDevice(Field volume) {
        return directory(volume).startsWith("/dev/");
    }

    private static boolean isIgnored(String path, boolean hasClaims) {
        return isSystem(path)
                || path.matches("/+")
                || (hasClaims && SCRATCH.matcher(path).matches());
    }

    private static List<String> writers(Field spec, Field volume) {
        return spec.at("containers").items().stream()
                .filter(container ->
                        container.at("volumeMounts").items().stream()
                                .anyMatch(mount ->
                                        mount.at("name").text().equals(volume.at("name").text())
                                                && !mount.at("readOnly").flag()))
                .map(container -> Software.Container.repositoryOf(container.at("image").text()))
                .toList();
    }

    private static boolean isSystem(String path) {
        // Docker's named volumes lie below its directory, and may hold data.
        return path.matches("/var/lib/(docker|containers)/+")
                || OF_KUBELET.matcher(path).matches()
                || SYSTEM.stream().anyMatch(path::startsWith);
    }

    private static boolean isWritable(Field spec, Field volume) {
        if (volume.at("hostPath").at("type").text().equals("Socket")) {
            return false;
        }
        List<Field> mounts =
                ALL_CONTAINERS.stream()
                        .flatMap(field -> spec.at(field).items().stream())
                        .flatMap(container -> container.at("volumeMounts").items().stream())
                        .filter(mount -> mount.at("name").text().equals(volume.at("name").text()))
                        .toList();
        // A volume is read-only only if it has mounts, and all of them say so.
        return mounts.isEmpty() || mounts.stream().anyMatch(mount -> !mount.at("readOnly").flag());
    }
}
