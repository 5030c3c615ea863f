package dev.holdfast.cluster.object;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.StorageClassState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a storage.k8s.io/v1 StorageClass. */
final class StorageClassReader {
    /**
     * The parameters that tell the number of copies, by the provisioners whose volumes attach on
     * any node.
     */
    private static final Map<String, List<String>> COPIES =
            Map.of(
                    "driver.longhorn.io",
                    List.of("numberOfReplicas"),
                    "io.openebs.csi-mayastor",
                    List.of("repl"),
                    "pxd.portworx.com",
                    List.of("repl"),
                    "linstor.csi.linbit.com",
                    List.of(
                            "linstor.csi.linbit.com/placementCount",
                            "placementCount",
                            "linstor.csi.linbit.com/autoPlace",
                            "autoPlace"));

    private static final String DEFAULT = "storageclass.kubernetes.io/is-default-class";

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
                annotations.at(DEFAULT).text().equals("true"),
                annotations.at(WellKnown.STORED).text(),
                storageClass.at("provisioner").text(),
                copies(storageClass));
    }

    private static int copies(Field storageClass) {
        List<String> keys = COPIES.getOrDefault(storageClass.at("provisioner").text(), List.of());
        if (keys.isEmpty()) {
            return 0;
        }
        Function<String, String> parameter =
                key -> Objects.toString(storageClass.at("parameters").at(key).value(), "");
        boolean tied =
                parameter.apply("dataLocality").equals("strict-local")
                        || !storageClass.at("allowedTopologies").items().isEmpty()
                        || !Stream.of(
                                        "allowRemoteVolumeAccess",
                                        "linstor.csi.linbit.com/allowRemoteVolumeAccess")
                                .map(parameter)
                                .allMatch(Set.of("", "true")::contains);
        return tied
                ? 0
                : keys.stream()
                        .map(parameter)
                        .filter(count -> count.matches("[1-9][0-9]?"))
                        .findFirst()
                        .map(Integer::parseInt)
                        .orElse(1);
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
