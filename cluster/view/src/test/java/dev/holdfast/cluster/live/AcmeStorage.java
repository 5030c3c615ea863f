package dev.holdfast.cluster.live;

import dev.holdfast.cluster.storage.InvalidProfileException;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageProfiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The profile and the objects of a made-up storage system. */
final class AcmeStorage {
    private AcmeStorage() {}

    /** The built-in profiles and that of a storage system with disks of this version. */
    static List<StorageProfile> profiles(Path folder, String version)
            throws IOException, InvalidProfileException {
        Path profile =
                Files.writeString(
                        folder.resolve("acme.yaml"),
                        """
                        name: acme
                        drivers: [csi.acme.example]
                        join: {by: VolumeHandle}
                        copies:
                          resource: {group: acme.example, version: %s, plural: disks, kind: Disk, namespaced: false}
                          key: metadata.name
                          node: spec.node
                          states: [{state: Current, when: [{path: spec.state, in: [OK]}]}]
                          usable: One
                        """
                                .formatted(version));
        return StorageProfiles.with(List.of(profile));
    }

    /** Disks are stored as v1, so that reading them as v1alpha1 converts them. */
    static String diskCrd(String conversion) {
        return """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: disks.acme.example}
        spec:
          group: acme.example
          scope: Cluster
          names: {plural: disks, singular: disk, kind: Disk, listKind: DiskList}
          conversion: {strategy: %s}
          versions:
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
          - {name: v1alpha1, served: true, storage: false, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
        """
                .formatted(conversion);
    }

    static String disk(String name, String node) {
        return """
        apiVersion: acme.example/v1
        kind: Disk
        metadata: {name: %s}
        spec: {node: %s, state: OK}
        """
                .formatted(name, node);
    }

    static String serverThatIsAway() {
        return """
        apiVersion: apiregistration.k8s.io/v1
        kind: APIService
        metadata: {name: v1.acme.example}
        spec:
          group: acme.example
          version: v1
          groupPriorityMinimum: 1000
          versionPriority: 10
          insecureSkipTLSVerify: true
          service: {namespace: default, name: away}
        """;
    }

    static String volume(String name) {
        return """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: %1$s}
        spec:
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          csi: {driver: csi.acme.example, volumeHandle: %1$s}
        """
                .formatted(name);
    }
}
