package dev.holdfast.app.status;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.live.ProtectedNamespaces;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.NearestWord;
import dev.holdfast.reason.ToDo;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the namespaces that a user meant to switch on, and that Holdfast ignores: the label has an
 * invalid value, its key is misspelt, or it is an annotation. The leader watches only the two
 * correct keys, so the command lists the namespaces itself.
 */
final class LabelsCheck {
    private static final List<String> KEYS = List.of(WellKnown.PROTECT, WellKnown.LOCALITY);

    private LabelsCheck() {}

    /** Returns a fault if there are such namespaces. Empty also if the user may not list them. */
    static Optional<Check> read(KubernetesClient client) {
        List<String> mistakes = new ArrayList<>();
        try {
            ListRequest.of(Kinds.NAMESPACE, "")
                    .all(client, namespace -> mistakes.addAll(mistakes(namespace)));
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isForbidden(e)) {
                throw e;
            }
        }
        return of(mistakes);
    }

    static Optional<Check> of(List<String> mistakes) {
        return mistakes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Check.fault(
                                "labels",
                                "InvalidLabels",
                                "Holdfast ignores these namespaces: %s."
                                        .formatted(
                                                InstallationText.some(mistakes, mistakes.size())),
                                ToDo.of(
                                        "label them %s=Warn, Enforce or Off, or %s=Preferred, Required or Off"
                                                .formatted(
                                                        WellKnown.PROTECT, WellKnown.LOCALITY))));
    }

    /** Returns a clause for each mistake in the metadata of a Namespace. */
    static List<String> mistakes(Map<?, ?> namespace) {
        Field metadata = Field.root(namespace).at("metadata");
        Map<String, String> labels = new TreeMap<>(metadata.at("labels").texts());
        List<String> found = new ArrayList<>();
        labels.forEach((key, value) -> {
            if (KEYS.contains(key) ? !isValid(key, value) : meant(key, labels).isPresent()) {
                found.add(
                        KEYS.contains(key)
                                ? "%s=%s is invalid".formatted(key, value)
                                : "%s is not %s".formatted(key, meant(key, labels).orElseThrow()));
            }
        });
        new TreeSet<>(metadata.at("annotations").texts().keySet())
                .stream()
                        .filter(key -> meant(key, labels).isPresent())
                        .forEach(key -> found.add(key + " is an annotation, not a label"));
        return found.stream()
                .map(mistake -> "%s (%s)".formatted(metadata.at("name").text(), mistake))
                .toList();
    }

    private static boolean isValid(String key, String value) {
        return key.equals(WellKnown.PROTECT)
                ? ProtectedNamespaces.isKnown(value)
                : DataLocality.Mode.of(value).isPresent();
    }

    /**
     * Returns the label that a key resembles in both its parts, unless the namespace has that too.
     */
    private static Optional<String> meant(String key, Map<String, String> labels) {
        String name = key.substring(key.indexOf('/') + 1);
        return NearestWord.to(key, KEYS)
                .filter(label ->
                        !labels.containsKey(label)
                                && NearestWord.to(
                                                name,
                                                List.of(label.substring(label.indexOf('/') + 1)))
                                        .isPresent());
    }
}
