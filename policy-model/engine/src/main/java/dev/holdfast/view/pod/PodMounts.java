package dev.holdfast.view.pod;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Where the containers of a pod mount the volumes that can hold data. That tells whether an
 * emptyDir beside a PersistentVolumeClaim has the data, and whether a successor finds the data.
 *
 * @param emptyDirs the names of the pod's emptyDir volumes
 * @param mounts those of emptyDirs, claims and hostPaths, in the order of the containers. A dump
 *     may lack all
 */
public record PodMounts(Set<String> emptyDirs, List<Mount> mounts) {

    /** The mounts of a pod without such volumes. */
    public static final PodMounts NONE = new PodMounts(Set.of(), List.of());

    /**
     * A directory of a volume, as a container sees it.
     *
     * @param path where it is in the container
     * @param subPath where it is in the volume; empty for the volume's root
     */
    public record Mount(String volume, String path, String subPath) {
        public Mount {
            path = withoutLastSlash(path);
            subPath = withoutLastSlash(subPath);
        }

        private static String withoutLastSlash(String path) {
            return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        }
    }

    public PodMounts {
        emptyDirs = Set.copyOf(emptyDirs);
        mounts = List.copyOf(mounts);
    }

    /** Returns the mounts of one volume. */
    public List<Mount> of(String volume) {
        return mounts.stream().filter(mount -> mount.volume.equals(volume)).toList();
    }

    /** Returns where the containers mount a volume. */
    public List<String> pathsOf(String volume) {
        return of(volume).stream().map(Mount::path).toList();
    }

    /** Finds a container's directory in the volume that is mounted there, or nearest above it. */
    public Optional<Mount> find(String directory) {
        return mounts.stream()
                .filter(mount -> (directory + "/").startsWith(mount.path + "/"))
                .reduce((one, other) -> other.path.length() > one.path.length() ? other : one)
                .map(mount -> {
                    String within = mount.subPath + directory.substring(mount.path.length());
                    return new Mount(
                            mount.volume,
                            directory,
                            within.startsWith("/") ? within.substring(1) : within);
                });
    }
}
