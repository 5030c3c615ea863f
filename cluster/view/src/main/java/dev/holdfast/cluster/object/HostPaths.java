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
     * No hostPath volume of a static pod holds data, unless a policy selects the pod as a member of
     * a database.
     */
    OF_MEMBERS,
    /**
     * As {@link #OF_MEMBERS} for a DaemonSet that is an agent, because it also mounts a system
     * directory, a socket or a device that is no disk. For any other, as {@link #OF_OTHERS}.
     */
    OF_DAEMONS,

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
                    "/opt/cni/",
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

    /**
     * Applications keep data in directories that they create there, such as {@code /etc/pihole}.
     */
    private static final Pattern OF_APPLICATIONS =
            Pattern.compile("/(etc(?!/(cni|kubernetes|systemd|iscsi)/)|usr/src)/[^/].*");

    /** Any application may mount these, so they do not make a DaemonSet an agent. */
    private static final Pattern OF_ANY_POD =
            Pattern.compile(
                    "/etc/(localtime|timezone|ssl|pki|ca-certificates)/.*|/usr/share/(zoneinfo|ca-certificates)/.*|/dev/((sd|vd|xvd|hd|nvme|mmcblk|md|dm-|loop)[^/]*|disk|mapper|shm)/.*");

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
            case "DaemonSet" -> OF_DAEMONS;
            case "Node" -> OF_MEMBERS;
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
        List<Field> all =
                spec.at("volumes").items().stream()
                        .filter(volume -> volume.at("hostPath").isPresent())
                        .toList();
        boolean isAgent =
                this == OF_MEMBERS
                        || (this == OF_DAEMONS
                                && all.stream().anyMatch(volume -> marksAgent(spec, volume)));
        List<Field> volumes =
                all.stream()
                        .filter(volume ->
                                !isIgnored(directory(volume), hasClaims)
                                        || (!isAgent && isOfApplication(spec, volume)))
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
                                isAgent || (this != ALL && isDevice(volume)),
                                writers(spec, volume),
                                !isAgent && !isWritable(spec, volume) && mayBeDirectory(volume)))
                .toList();
    }

    private static boolean marksAgent(Field spec, Field volume) {
        String path = directory(volume);
        return (isSocket(volume) || isDevice(volume) || isIgnored(path, false))
                && !OF_ANY_POD.matcher(path).matches()
                && !isOfApplication(spec, volume);
    }

    private static boolean isOfApplication(Field spec, Field volume) {
        return type(volume).equals("DirectoryOrCreate")
                && OF_APPLICATIONS.matcher(directory(volume)).matches()
                && !OF_ANY_POD.matcher(directory(volume)).matches()
                && isWritable(spec, volume);
    }

    private static boolean mayBeDirectory(Field volume) {
        return (type(volume).isEmpty() || type(volume).startsWith("Directory"))
                && !isSocket(volume)
                && !isDevice(volume);
    }

    private static boolean isSocket(Field volume) {
        return type(volume).equals("Socket") || directory(volume).endsWith(".sock/");
    }

    private static String type(Field volume) {
        return volume.at("hostPath").at("type").text();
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
        if (isSocket(volume)) {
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
