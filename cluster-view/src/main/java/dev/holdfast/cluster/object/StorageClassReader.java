package dev.holdfast.cluster.object;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.StorageClassState;
import java.util.List;

/** Reads a storage.k8s.io/v1 StorageClass. */
final class StorageClassReader {
    private static final List<String> DEFAULT =
            List.of(
                    "storageclass.kubernetes.io/is-default-class",
                    "storageclass.beta.kubernetes.io/is-default-class");

    private StorageClassReader() {}

    static StorageClassState read(Field storageClass) {
        boolean makesVolumes =
                !storageClass.at("provisioner").text().equals(StorageClassState.NO_PROVISIONER);
        Field annotations = storageClass.at("metadata").at("annotations");
        return new StorageClassState(
                Metadata.name(storageClass),
                makesVolumes
                        ? new NodeAffinity(
                                storageClass.at("allowedTopologies").items().stream()
                                        .map(StorageClassReader::term)
                                        .toList())
                        : NodeAffinity.ANYWHERE,
                !storageClass.at("volumeBindingMode").text().equals("WaitForFirstConsumer"),
                DEFAULT.stream().anyMatch(key -> annotations.at(key).text().equals("true")),
                annotations.at(WellKnown.STORED).text(),
                storageClass.at("provisioner").text(),
                new LayoutReader(storageClass).read(),
                Metadata.seconds(storageClass.at("metadata").at("creationTimestamp")));
    }

    private static NodeAffinity.Term term(Field topology) {
        return new NodeAffinity.Term(
                topology.at("matchLabelExpressions").items().stream()
                        .map(label ->
                                new NodeAffinity.Requirement(
                                        label.at("key").requiredText(),
                                        "In",
                                        label.at("values").textItems()))
                        .toList(),
                List.of());
    }
}
