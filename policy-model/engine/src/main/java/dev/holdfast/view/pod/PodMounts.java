package dev.holdfast.view.pod;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where the containers of a pod mount the volumes that can hold data. That tells whether an
 * emptyDir beside a PersistentVolumeClaim has the data, or only temporary files.
 *
 * @param emptyDirs the names of the pod's emptyDir volumes
 * @param paths the mount paths by the name of each emptyDir, claim and hostPath. A volume that no
 *     container mounts is absent, and a dump may lack all paths
 */
public record PodMounts(Set<String> emptyDirs, Map<String, List<String>> paths) {

    /** The mounts of a pod without such volumes. */
    public static final PodMounts NONE = new PodMounts(Set.of(), Map.of());

    public PodMounts {
        emptyDirs = Set.copyOf(emptyDirs);
        paths = Map.copyOf(paths);
    }

    /** Returns where the containers mount a volume. */
    public List<String> pathsOf(String volume) {
        return paths.getOrDefault(volume, List.of());
    }
}
