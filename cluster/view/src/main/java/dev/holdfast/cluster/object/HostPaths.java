package dev.holdfast.cluster.object;

import java.util.List;
import java.util.stream.Stream;

/** Which of a pod's hostPath volumes may hold the data of a database. */
enum HostPaths {
    /** None: the pod has a claim for its data. */
    NONE,
    /** None, unless a policy says that the pod is a member: most pods of its kind are agents. */
    OF_MEMBERS,
    /** Those outside the directories of the system: most Deployments with a hostPath are agents. */
    OWN,
    /** All: a StatefulSet may use a raw device, too. */
    ALL;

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
     * Those of a pod without claims.
     *
     * @param owner the kind of what controls it, empty if nothing does
     */
    static HostPaths of(String owner) {
        return switch (owner) {
            case "StatefulSet" -> ALL;
            case "ReplicaSet", "" -> OWN;
            default -> OF_MEMBERS;
        };
    }

    /** Whether a pod may write to one of them. */
    boolean haveData(Field spec) {
        return switch (this) {
            case NONE, OF_MEMBERS -> false;
            case OWN ->
                    written(spec).anyMatch(path -> !isSystem(path) && !path.startsWith("/dev/"));
            case ALL -> written(spec).findAny().isPresent();
        };
    }

    /**
     * Whether the data of a member stays on its node. A directory of the system is no such sign.
     */
    boolean outlivePod(Field spec) {
        return this != NONE && written(spec).anyMatch(path -> !isSystem(path));
    }

    private static Stream<String> written(Field spec) {
        return spec.at("volumes").items().stream()
                .filter(volume -> volume.at("hostPath").isPresent() && isWritable(spec, volume))
                .map(volume -> volume.at("hostPath"))
                .filter(hostPath -> !hostPath.at("type").text().equals("Socket"))
                .map(hostPath -> hostPath.at("path").text() + "/");
    }

    private static boolean isSystem(String path) {
        // Docker's named volumes lie below its directory, and may hold data.
        return path.matches("/var/lib/(docker|containers)/+")
                || SYSTEM.stream().anyMatch(path::startsWith);
    }

    private static boolean isWritable(Field spec, Field volume) {
        List<Field> mounts =
                spec.at("containers").items().stream()
                        .flatMap(container -> container.at("volumeMounts").items().stream())
                        .filter(mount -> mount.at("name").text().equals(volume.at("name").text()))
                        .toList();
        return mounts.isEmpty() || mounts.stream().anyMatch(mount -> !mount.at("readOnly").flag());
    }
}
