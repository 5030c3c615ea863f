package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.Preset;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The roles in manifests/ and what the code asks the API server for. */
final class RolesTest {
    /** GROUP/RESOURCE of everything for which a rule of the ClusterRole has exactly these verbs. */
    private static Set<String> granted(String... verbs) {
        Set<String> granted = new TreeSet<>();
        for (JsonNode rule : Manifests.the("ClusterRole", "holdfast").path("rules")) {
            if (rule.path("verbs")
                    .valueStream()
                    .map(JsonNode::asString)
                    .toList()
                    .equals(List.of(verbs))) {
                for (JsonNode resource : rule.path("resources")) {
                    granted.add(
                            rule.path("apiGroups").path(0).asString() + "/" + resource.asString());
                }
            }
        }
        return granted;
    }

    @Test
    void everyResourceThatABuiltInProfileReadsIsGrantedAndNoOther() {
        Set<String> expected =
                new TreeSet<>(
                        Set.of(
                                "/namespaces",
                                "/nodes",
                                "/persistentvolumes",
                                "/persistentvolumeclaims",
                                "/pods",
                                "apps/statefulsets",
                                "storage.k8s.io/storageclasses",
                                "storage.k8s.io/csinodes",
                                "storage.k8s.io/csidrivers",
                                "holdfast.dev/dataplacementpolicies",
                                "holdfast.dev/datareports"));
        StorageProfiles.builtIn()
                .forEach(profile ->
                        Stream.concat(profile.resources().stream(), profile.settings().stream())
                                .forEach(each -> expected.add(each.group() + "/" + each.plural())));

        assertThat(granted("get", "list", "watch")).isEqualTo(expected);
    }

    @Test
    void everyResourceThatABuiltInPresetReadsMayBeWatchedButNoConfigMap() {
        Set<String> expected = new TreeSet<>(Set.of("apps/deployments", "batch/cronjobs"));
        Presets.builtIn().stream()
                .flatMap(Preset::kinds)
                .forEach(kind -> expected.add(kind.group() + "/" + kind.plural()));

        assertThat(granted("list", "watch")).isEqualTo(expected);
    }

    @Test
    void whatIsNotWatchedMayOnlyBeListed() {
        assertThat(granted("list"))
                .containsExactly(
                        "/limitranges",
                        "/resourcequotas",
                        "karpenter.sh/nodeclaims",
                        "longhorn.io/backingimages",
                        "policy/poddisruptionbudgets",
                        "scheduling.k8s.io/priorityclasses");
    }

    @Test
    void theClusterRoleNamesNeitherSecretsNorConfigMaps() {
        assertThat(Manifests.the("ClusterRole", "holdfast").path("rules").toString())
                .doesNotContain("secrets", "configmaps", "*");
    }
}
