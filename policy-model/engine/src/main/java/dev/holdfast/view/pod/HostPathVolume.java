package dev.holdfast.view.pod;

import java.util.List;

/**
 * A hostPath volume of a pod, outside the directories that every node has.
 *
 * @param name the volume's name in the pod
 * @param hasData whether the pod may keep data there. Otherwise the pod only needs it on its node,
 *     such as a device or a directory that it reads
 * @param ifMember whether it holds data only if a policy selects the pod. Otherwise the pod is an
 *     agent, such as most DaemonSets, or the device is no disk
 * @param writers the images, without their tags, of the containers that may write to it
 * @param readDirectory whether it is a directory that the pod only reads, and the pod is no agent
 */
public record HostPathVolume(
        String path,
        String name,
        boolean hasData,
        boolean ifMember,
        List<String> writers,
        boolean readDirectory) {
    public HostPathVolume {
        writers = List.copyOf(writers);
    }

    /** Creates a volume whose data does not depend on a policy. */
    public HostPathVolume(String path, String name, boolean hasData, List<String> writers) {
        this(path, name, hasData, false, writers, false);
    }

    /** Whether another member's hostPath is meant for the same data. */
    public boolean isLike(HostPathVolume other) {
        return path.equals(other.path) || name.equals(other.name);
    }

    /** Whether this is a device, or a directory of devices. */
    public boolean isDevice() {
        return path.equals("/dev") || path.startsWith("/dev/");
    }

    /** Returns the paths of some volumes, each once. */
    public static List<String> paths(List<HostPathVolume> volumes) {
        return volumes.stream().map(HostPathVolume::path).distinct().toList();
    }
}
