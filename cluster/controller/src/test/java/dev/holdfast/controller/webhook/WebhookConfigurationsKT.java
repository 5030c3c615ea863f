package dev.holdfast.controller.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.live.ChangeWatch;
import dev.holdfast.harness.Cluster;
import dev.holdfast.policy.DataPlacementPolicy;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchConditionBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The API server takes the webhook configurations, and the leader keeps them. */
final class WebhookConfigurationsKT extends RunningLeader {
    WebhookConfigurationsKT(Cluster cluster) {
        super(cluster);
    }

    /** With dry runs, because the leader would take the entries away again. */
    @Test
    void theServerTakesTheLongestConditionsAndAddsNothingToAnyEntry() {
        List<DataPlacementPolicy> many =
                IntStream.range(0, 400)
                        .mapToObj(i ->
                                WebhooksTest.policy(
                                        "shop",
                                        "db-" + i,
                                        "enforcement: Enforce, selector: {matchLabels: {app: db-%d}}, operators: [{name: operator-with-a-long-name-that-fills-the-condition}]"
                                                .formatted(i)))
                        .toList();
        for (boolean ownScheduler : List.of(true, false)) {
            Webhooks webhooks =
                    new Webhooks(
                            new WebhookSettings(
                                    "holdfast",
                                    new WebhookSettings.Address.OfService("holdfast", 443),
                                    true,
                                    ownScheduler,
                                    List.of(),
                                    Set.of(),
                                    Optional.empty(),
                                    Optional.empty()),
                            new WebhookAccess(authority, KEY),
                            many,
                            Set.of());
            MutatingWebhookConfiguration mutating = new MutatingWebhookConfiguration();
            mutating.setMetadata(new ObjectMetaBuilder().withName("trial").build());
            mutating.setWebhooks(webhooks.mutating("o'neil\n").getFirst().entries());
            ValidatingWebhookConfiguration validating = new ValidatingWebhookConfiguration();
            validating.setMetadata(mutating.getMetadata());
            validating.setWebhooks(webhooks.validating());

            assertThat(mutating.getWebhooks().toString())
                    .contains(ownScheduler ? "of-a-member" : "volumes-by-others");
            assertThat(cluster.client().resource(mutating).dryRun().create().getWebhooks())
                    .isEqualTo(mutating.getWebhooks());
            assertThat(cluster.client().resource(validating).dryRun().create().getWebhooks())
                    .isEqualTo(validating.getWebhooks());
        }
    }

    @Test
    void whatOthersChangeIsRepairedAndNothingIsWrittenWithoutNeed() {
        String namespace = cluster.namespace();
        apply(policy(namespace, "db", "Enforce"));
        cluster.await(() -> !entries(namespace).isEmpty(), "an entry for the policy");
        cluster.await(
                () -> configurations.readBack().equals(Optional.of(authority)),
                "the authority read back");
        List<MutatingWebhook> before = podHooks().getWebhooks();
        cluster.client()
                .admissionRegistration()
                .v1()
                .mutatingWebhookConfigurations()
                .withName(PODS)
                .edit(object -> {
                    MutatingWebhook entry = object.getWebhooks().getFirst();
                    entry.getClientConfig().setCaBundle(null);
                    entry.setMatchConditions(
                            List.of(
                                    new MatchConditionBuilder()
                                            .withName("never")
                                            .withExpression("false")
                                            .build()));
                    return object;
                });

        cluster.await(() -> podHooks().getWebhooks().equals(before), "the entry as before");
        String version = podHooks().getMetadata().getResourceVersion();
        WebhookConfigurations another =
                WebhookConfigurations.of(
                        client,
                        new WebhookSettings(
                                "holdfast",
                                new WebhookSettings.Address.OfUrl(
                                        before.getFirst()
                                                .getClientConfig()
                                                .getUrl()
                                                .replaceAll(KEY + "/admission/.*", "")),
                                true,
                                true,
                                List.of(),
                                Set.of(),
                                Optional.empty(),
                                Optional.empty()),
                        () -> Optional.of(new WebhookAccess(authority, KEY)));
        another.lead(view.get().view());
        assertThat(another.readBack()).contains(authority);
        assertThat(podHooks().getMetadata().getResourceVersion()).isEqualTo(version);
    }

    @Test
    void furtherObjectGoesWithTheFirstAndIsDeletedOnceItIsNotNeeded() {
        String second = PODS + "-2";
        new ConfigurationObjects(client, System::nanoTime).reconcileMutating(second, List.of());

        assertThat(configuration(second).getMetadata().getOwnerReferences())
                .singleElement()
                .satisfies(owner -> assertThat(owner.getName()).isEqualTo(PODS));
        apply(policy(cluster.namespace(), "db", "Warn"));
        cluster.await(() -> configuration(second) == null, "no second object");
    }

    @Test
    void fullObjectFitsIntoEtcd() {
        String letters = "v".repeat(60);
        List<DataPlacementPolicy> greedy =
                IntStream.range(0, 400)
                        .mapToObj(i ->
                                WebhooksTest.policy(
                                        "shop",
                                        "db-" + i,
                                        "selector: {matchExpressions: [{key: a"
                                                + i
                                                + ", operator: In,"
                                                + " values: [%s]}]}"
                                                        .formatted(
                                                                IntStream.range(100, 160)
                                                                        .mapToObj(n -> letters + n)
                                                                        .collect(
                                                                                Collectors.joining(
                                                                                        ", ")))))
                        .toList();
        Webhooks webhooks =
                new Webhooks(
                        new WebhookSettings(
                                "holdfast",
                                new WebhookSettings.Address.OfUrl("https://x"),
                                false,
                                true,
                                List.of(),
                                Set.of(),
                                Optional.empty(),
                                Optional.empty()),
                        new WebhookAccess(authority + authority, KEY),
                        greedy,
                        Set.of());
        List<ConfigurationPart> parts = webhooks.mutating("us");
        String name = PODS + "-5";

        assertThat(parts).hasSizeGreaterThan(1);
        ConfigurationObjects objects = new ConfigurationObjects(client, System::nanoTime);
        objects.reconcileMutating(name, parts.getFirst().entries());
        // The second time the API server stores who manages the fields once more.
        objects.reconcileMutating(name, parts.get(1).entries());
        assertThat(configuration(name).getWebhooks()).hasSameSizeAs(parts.get(1).entries());
        objects.deleteMutating(name);
    }

    @Test
    void theWatchTellsAChangeWithThePermissionsOfTheInstallation() {
        ChangeWatch watch = ConfigurationObjects.watch(client);
        try {
            for (String object :
                    List.of(
                            "mutatingwebhookconfiguration/" + PODS,
                            "validatingwebhookconfiguration/" + ValidatingEntries.NAME)) {
                cluster.await(watch::isQuiet, "both are watched");
                cluster.kubectl(
                                "annotate",
                                "--overwrite",
                                object,
                                "example.org/edit=" + UUID.randomUUID())
                        .orThrow();
                cluster.await(() -> !watch.isQuiet(), "the change of " + object);
            }
        } finally {
            watch.stop();
        }
    }
}
