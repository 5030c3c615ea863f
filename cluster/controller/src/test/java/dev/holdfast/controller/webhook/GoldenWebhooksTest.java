package dev.holdfast.controller.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.LocalityNamespaces;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.generate.NewPods;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Every entry that the API server gets, so that no change goes unseen. {@code
 * -Dholdfast.regenerate=true} writes the file again.
 */
final class GoldenWebhooksTest {
    private static final Path GOLDEN = Path.of("src/test/resources/webhooks.yaml");

    @Test
    void entriesOfAPolicyThatWarnsAndOfOneThatEnforcesAreAsRecorded() throws IOException {
        List<DataPlacementPolicy> policies =
                List.of(
                        WebhooksTest.policy(
                                "shop",
                                "pg",
                                "enforcement: Enforce, selector: {matchLabels: {app: pg}}"),
                        WebhooksTest.policy("logs", "es", "selector: {matchLabels: {app: es}}"));
        WebhookSettings plain = WebhooksTest.SETTINGS;
        List<Preset> presets =
                Presets.builtIn().stream()
                        .filter(preset ->
                                Set.of("postgres", "kafka", "victoriametrics", "zookeeper")
                                        .contains(preset.name()))
                        .toList();
        WebhookSettings settings =
                new WebhookSettings(
                        plain.namespace(),
                        plain.address(),
                        true,
                        true,
                        plain.storage(),
                        plain.operators(),
                        Optional.of(
                                new WebhookSettings.FirstPods(
                                        new NewPods(presets), true, Set.of("kube-public"))),
                        Optional.of(
                                LocalityNamespaces.of(
                                        true, List.of(), List.of("holdfast", "longhorn-system"))));
        Webhooks webhooks =
                new Webhooks(settings, WebhooksTest.ACCESS, policies, Set.of(WebhooksTest.DRIVER));
        List<Object> entries = new ArrayList<>(webhooks.validating());
        entries.addAll(webhooks.forRoom("system:serviceaccount:holdfast:holdfast", List.of("a1")));
        webhooks.mutating("system:serviceaccount:holdfast:holdfast")
                .forEach(part -> entries.addAll(part.entries()));
        String seen = new KubernetesSerialization().asYaml(entries);

        if (Boolean.getBoolean("holdfast.regenerate")) {
            Files.writeString(GOLDEN, seen);
        }
        assertThat(GOLDEN).hasContent(seen);
    }
}
