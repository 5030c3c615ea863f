package dev.holdfast.cluster.object;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.SharedValues;
import dev.holdfast.view.pod.PodMounts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads the {@link PodMounts} of a pod or a pod template. */
final class MountsReader {

    private static final List<String> DISKS =
            List.of("emptyDir", "persistentVolumeClaim", "ephemeral", "hostPath");

    private MountsReader() {}

    /**
     * Reads the mounts of a pod's spec.
     *
     * @param claimTemplates the names of a StatefulSet's claim templates, each of which takes the
     *     place of a volume of its name
     */
    static PodMounts read(Field spec, Set<String> claimTemplates) {
        Set<String> disks = new HashSet<>(claimTemplates);
        Set<String> emptyDirs = new HashSet<>();
        for (Field volume : spec.at("volumes").items()) {
            String name = volume.at("name").text();
            if (DISKS.stream().anyMatch(kind -> volume.at(kind).isPresent())
                    && disks.add(name)
                    && volume.at("emptyDir").isPresent()) {
                emptyDirs.add(name);
            }
        }
        if (disks.isEmpty()) {
            return PodMounts.NONE;
        }
        List<PodMounts.Mount> mounts = new ArrayList<>();
        for (Field container : spec.at("containers").items()) {
            for (Field mount : container.at("volumeMounts").items()) {
                String name = mount.at("name").text();
                if (disks.contains(name)) {
                    String subPath = mount.at("subPath").text() + mount.at("subPathExpr").text();
                    mount.at("mountPath")
                            .nonEmptyText()
                            .ifPresent(
                                    path -> mounts.add(new PodMounts.Mount(name, path, subPath)));
                }
            }
        }
        return SharedValues.of(new PodMounts(emptyDirs, mounts));
    }
}
