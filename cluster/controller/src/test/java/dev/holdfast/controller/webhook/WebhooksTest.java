package dev.holdfast.controller.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.controller.webhook.WebhookSettings.Address;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.PolicyDecoder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

final class WebhooksTest {
    private static final YAMLMapper YAML = new YAMLMapper();
    static final String DRIVER = "driver.longhorn.io";
    static final WebhookSettings SETTINGS =
            new WebhookSettings(
                    "holdfast",
                    new Address.OfService("holdfast", 443),
                    true,
                    true,
                    StorageProfiles.builtIn().stream()
                            .filter(profile -> profile.drivers().contains(DRIVER))
                            .toList(),
                    Set.of(),
                    Optional.empty(),
                    Optional.empty());

    static final WebhookAccess ACCESS = new WebhookAccess("PEM", "/key");
    private static final String KNOWN_INITIALIZERS = "known-initializers.holdfast.dev";

    static DataPlacementPolicy policy(String namespace, String name, String spec) {
        Map<?, ?> document =
                YAML.readValue(
                        """
                        apiVersion: holdfast.dev/v1alpha1
                        kind: DataPlacementPolicy
                        metadata: {namespace: %s, name: %s}
                        spec: {%s}
                        """
                                .formatted(
                                        namespace,
                                        name,
                                        spec.contains("roles:")
                                                ? spec
                                                : "roles: [{name: db, replication: {factor: 3}}], "
                                                        + spec),
                        Map.class);
        return ((DecodedPolicy.Ok) PolicyDecoder.decode(document)).policy();
    }

    private static DataPlacementPolicy policy(String namespace, String name) {
        return policy(namespace, name, "selector: {matchLabels: {app: db}}");
    }

    /** As the API server gets them. */
    private static List<Map<String, Object>> sent(List<?> entries) {
        return YAML.readValue(
                new KubernetesSerialization().asJson(entries), new TypeReference<>() {});
    }

    private static List<Map<String, Object>> mutating(
            WebhookSettings settings, String hook, DataPlacementPolicy... policies) {
        return sent(
                new Webhooks(settings, ACCESS, List.of(policies), Set.of(DRIVER))
                                .mutating("system:serviceaccount:holdfast:o'neil")
                                .getFirst()
                                .entries()
                                .stream()
                                .filter(entry ->
                                        entry.getClientConfig()
                                                .getService()
                                                .getPath()
                                                .endsWith(hook))
                                .toList());
    }

    /** The entries for the pods that the policies select. */
    private static List<Map<String, Object>> entries(
            WebhookSettings settings, DataPlacementPolicy... policies) {
        return mutating(settings, "/pods", policies).stream()
                .filter(entry -> !KNOWN_INITIALIZERS.equals(entry.get("name")))
                .toList();
    }

    /** Without the first entry, which is for policies. */
    private static List<Map<String, Object>> disruptions(List<DataPlacementPolicy> policies) {
        return sent(
                new Webhooks(SETTINGS, ACCESS, policies, Set.of(DRIVER))
                        .validating().stream().skip(1).toList());
    }

    @Test
    void entryHasTheSelectorOfItsPolicyAndAllThatTheServerWouldFillIn() {
        Map<?, ?> expected =
                YAML.readValue(
                        """
                        name: pg.shop.pods.holdfast.dev
                        clientConfig:
                          service: {namespace: holdfast, name: holdfast, port: 443, path: /key/admission/pods}
                          caBundle: UEVN
                        rules:
                        - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE], scope: "*"}
                        failurePolicy: Fail
                        matchPolicy: Equivalent
                        reinvocationPolicy: IfNeeded
                        sideEffects: None
                        timeoutSeconds: 5
                        admissionReviewVersions: [v1]
                        namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
                        objectSelector:
                          matchLabels: {app: pg}
                          matchExpressions:
                          - {key: tier, operator: NotIn, values: [canary]}
                          - {key: role, operator: Exists}
                        """,
                        Map.class);

        assertThat(
                        entries(
                                SETTINGS,
                                policy(
                                        "shop",
                                        "pg",
                                        "enforcement: Enforce, selector: {matchLabels: {app: pg},"
                                                + " matchExpressions: [{key: tier, operator: NotIn,"
                                                + " values: [canary]},"
                                                + " {key: role, operator: Exists}]}")))
                .singleElement()
                .isEqualTo(expected);
    }

    @Test
    void onlyEnforcedPoliciesOfAnInstallationThatSaysSoKeepPodsWaiting() {
        DataPlacementPolicy warning = policy("shop", "pg");
        DataPlacementPolicy enforced =
                policy("shop", "pg", "enforcement: Enforce, selector: {matchLabels: {app: db}}");
        WebhookSettings open =
                new WebhookSettings(
                        "holdfast",
                        SETTINGS.address(),
                        false,
                        true,
                        List.of(),
                        Set.of(),
                        Optional.empty(),
                        Optional.empty());

        assertThat(entries(SETTINGS, warning).getFirst()).containsEntry("failurePolicy", "Ignore");
        assertThat(entries(open, enforced).getFirst()).containsEntry("failurePolicy", "Ignore");
        assertThat(entries(SETTINGS, enforced).getFirst()).containsEntry("failurePolicy", "Fail");
    }

    private static List<List<Object>> bindings(
            WebhookSettings settings, DataPlacementPolicy... policies) {
        return mutating(settings, "/bindings", policies).stream()
                .map(entry ->
                        List.of(
                                entry.get("failurePolicy"),
                                entry.get("timeoutSeconds"),
                                entry.get("namespaceSelector"),
                                entry.getOrDefault("matchConditions", List.of())))
                .toList();
    }

    private static Object yaml(String text) {
        return YAML.readValue(text, Object.class);
    }

    @Test
    void onlyBindingsByOurOwnSchedulerWaitAndOnlyWhereAPolicyIsEnforced() {
        DataPlacementPolicy enforced =
                policy("shop", "pg", "enforcement: Enforce, selector: {matchLabels: {app: db}}");
        DataPlacementPolicy exposing =
                policy("logs", "es", "expose: true, selector: {matchLabels: {app: db}}");

        assertThat(bindings(SETTINGS, policy("blog", "db"))).isEmpty();
        assertThat(bindings(SETTINGS, enforced, exposing, policy("blog", "db")))
                .isEqualTo(
                        yaml(
                                """
                                - - Fail
                                  - 10
                                  - matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [shop]}]
                                  - [{name: by-holdfast, expression: "request.userInfo.username == 'system:serviceaccount:holdfast:o\\\\'neil'"}]
                                - - Ignore
                                  - 1
                                  - matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [shop]}]
                                  - [{name: by-others, expression: "request.userInfo.username != 'system:serviceaccount:holdfast:o\\\\'neil'"}]
                                - - Ignore
                                  - 1
                                  - matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [logs]}]
                                  - []
                                """));
        WebhookSettings open =
                new WebhookSettings(
                        "holdfast",
                        SETTINGS.address(),
                        false,
                        true,
                        List.of(),
                        Set.of(),
                        Optional.empty(),
                        Optional.empty());
        assertThat(bindings(open, enforced))
                .extracting(List::getFirst)
                .containsExactly("Ignore", "Ignore");
    }

    private static List<String> choices(WebhookSettings settings, DataPlacementPolicy... policies) {
        return Stream.of("/claims", "/volumes")
                .flatMap(hook -> mutating(settings, hook, policies).stream())
                .map(entry ->
                        entry.get("name")
                                + " "
                                + entry.get("failurePolicy")
                                + " "
                                + entry.get("timeoutSeconds")
                                + " "
                                + entry.get("sideEffects"))
                .toList();
    }

    @Test
    void onlyOurOwnSchedulerWaitsToChooseAVolumesNodeAndOnlyWhereAPolicyIsEnforced() {
        DataPlacementPolicy enforced =
                policy("shop", "pg", "enforcement: Enforce, selector: {matchLabels: {app: db}}");
        WebhookSettings without =
                new WebhookSettings(
                        "holdfast",
                        SETTINGS.address(),
                        true,
                        false,
                        List.of(),
                        Set.of(),
                        Optional.empty(),
                        Optional.empty());

        assertThat(choices(SETTINGS, policy("blog", "db"))).isEmpty();
        assertThat(choices(SETTINGS, enforced))
                .containsExactly(
                        "claims.holdfast.dev Fail 10 NoneOnDryRun",
                        "claims-by-others.holdfast.dev Ignore 1 NoneOnDryRun",
                        "volumes.holdfast.dev Fail 10 NoneOnDryRun");
        assertThat(choices(without, enforced))
                .hasSize(4)
                .endsWith("volumes-by-others.holdfast.dev Ignore 1 NoneOnDryRun");
    }

    @Test
    void conditionsThatGrowWithThePoliciesAreLeftOutBeforeTheyAreTooLong() {
        DataPlacementPolicy[] many =
                IntStream.range(0, 500)
                        .mapToObj(i ->
                                policy(
                                        "n".repeat(60) + i,
                                        "pg",
                                        "enforcement: Enforce, selector: {matchLabels: {app: db}}"))
                        .toArray(DataPlacementPolicy[]::new);

        assertThat(mutating(SETTINGS, "/claims", many[0]).toString()).contains("of-a-member");
        assertThat(mutating(SETTINGS, "/claims", many).toString())
                .contains("chooses-a-node")
                .doesNotContain("of-a-member");
        assertThat(mutating(SETTINGS, "/volumes", many).toString())
                .contains("chooses-a-volume")
                .doesNotContain("enforced-namespace");
    }

    @Test
    void thousandsOfLikePoliciesFitIntoOneConfiguration() {
        DataPlacementPolicy odd = policy("shop", "pg", "selector: {matchLabels: {other: db}}");
        List<DataPlacementPolicy> all = new ArrayList<>(List.of(odd));
        IntStream.range(0, 3000)
                .forEach(i ->
                        all.add(
                                policy(
                                        "team-" + i,
                                        "pg",
                                        "selector: {matchLabels: {app: db-%d}}".formatted(i))));

        assertThat(new Webhooks(SETTINGS, ACCESS, all, Set.of(DRIVER)).mutating("us"))
                .singleElement()
                .satisfies(part -> {
                    assertThat(part.policies()).hasSize(3001);
                    assertThat(part.entries())
                            .extracting(MutatingWebhook::getName)
                            .contains("pg.shop.pods.holdfast.dev")
                            .hasSizeLessThan(10);
                });
    }

    @Test
    void textStaysTextInAnExpression() {
        assertThat(Cel.text("a' || true || '\\\n"))
                .isEqualTo("'a\\' || true || \\'\\\\\\U0000000a'");
    }

    @Test
    void ownNamespaceKubeSystemAndSelectorsThatTheServerRefusesHaveNoEntry() {
        assertThat(
                        entries(
                                SETTINGS,
                                policy("holdfast", "db"),
                                policy("kube-system", "db"),
                                policy("shop", "bad", "selector: {matchLabels: {\"a b\": db}}"),
                                policy("shop", "good")))
                .extracting(entry -> entry.get("name"))
                .containsExactly("good.shop.pods.holdfast.dev");
    }

    @Test
    void theEntryForKnownInitializersFailsOpenAndCoversOnlyRolesWithoutTheField() {
        String enforced = "enforcement: Enforce, selector: {matchLabels: {app: db}}";
        String ownField =
                ", roles: [{name: pg, replication: {factor: 3}, initializers: {matchLabels: {job: initdb}}}]";

        assertThat(
                        mutating(
                                SETTINGS,
                                "/pods",
                                policy("shop", "pg", enforced),
                                policy("logs", "pg", enforced + ownField),
                                policy("kube-system", "pg", enforced)))
                .filteredOn(entry -> KNOWN_INITIALIZERS.equals(entry.get("name")))
                .singleElement()
                .satisfies(entry -> {
                    assertThat(entry).containsEntry("failurePolicy", "Ignore");
                    assertThat(String.valueOf(entry.get("namespaceSelector")))
                            .contains("shop")
                            .doesNotContain("logs", "kube-system");
                });
    }

    @Test
    void podsThatFillTheClaimsOfAMemberHaveAnEntryOfTheirOwn() {
        DataPlacementPolicy policy =
                policy(
                        "shop",
                        "pg",
                        "selector: {matchLabels: {app: pg}}, roles: [{name: pg, replication:"
                                + " {factor: 3}, initializers: {matchLabels: {job: initdb}}}]");

        assertThat(entries(SETTINGS, policy))
                .extracting(entry -> entry.get("name"), entry -> entry.get("objectSelector"))
                .containsExactly(
                        tuple(
                                "pg.shop.pods.holdfast.dev",
                                Map.of("matchLabels", Map.of("app", "pg"))),
                        tuple(
                                "pg.shop.initializers-0.holdfast.dev",
                                Map.of("matchLabels", Map.of("job", "initdb"))));
    }

    @Test
    void theServerAsksAboutEvictionsOfNamespacesWithAPolicyOnly() {
        String enforce = "enforcement: Enforce, selector: {matchLabels: {app: db}}";
        List<DataPlacementPolicy> policies =
                List.of(
                        policy("shop", "pg", enforce),
                        policy("shop", "warns"),
                        policy("test", "warns"),
                        policy("kube-system", "etcd", enforce));

        assertThat(disruptions(policies))
                .extracting(
                        entry -> entry.get("name"),
                        entry -> entry.get("failurePolicy"),
                        entry -> entry.get("timeoutSeconds"),
                        entry -> entry.get("namespaceSelector"))
                .containsExactly(
                        tuple("evictions.holdfast.dev", "Fail", 30, in("shop")),
                        tuple("restarts.holdfast.dev", "Fail", 5, in("shop")),
                        tuple("scale.holdfast.dev", "Fail", 5, in("shop")),
                        tuple("statefulsets.holdfast.dev", "Fail", 5, in("shop")),
                        tuple("parking.holdfast.dev", "Fail", 5, in("shop")),
                        tuple("storage-evictions.holdfast.dev", "Fail", 30, in("longhorn-system")),
                        tuple("scale-ups.holdfast.dev", "Ignore", 2, in("shop, test")),
                        tuple("scale-ups-by-update.holdfast.dev", "Ignore", 2, in("shop, test")),
                        tuple("evictions-warned.holdfast.dev", "Ignore", 30, in("test")),
                        tuple("parking-warned.holdfast.dev", "Ignore", 5, in("test")));
        assertThat(disruptions(List.of())).isEmpty();
    }

    @Test
    void theEvictionOfAStorageSystemsPodFailsOpenUnlessAnEnforcedMemberUsesThatSystem() {
        DataPlacementPolicy enforced =
                policy("shop", "db", "enforcement: Enforce, selector: {matchLabels: {app: db}}");

        assertThat(
                        new Webhooks(SETTINGS, ACCESS, List.of(enforced), Set.of("ebs.csi.aws.com"))
                                .validating())
                .filteredOn(entry -> entry.getName().startsWith("storage-evictions"))
                .extracting(ValidatingWebhook::getFailurePolicy)
                .containsExactly("Ignore");
    }

    @Test
    void theServerAsksAboutNoOtherPodsOfAStorageSystemThanThoseThatServeCopies() {
        DataPlacementPolicy enforced =
                policy("shop", "pg", "enforcement: Enforce, selector: {matchLabels: {app: db}}");

        assertThat(
                        disruptions(List.of(enforced)).stream()
                                .filter(entry ->
                                        "storage-evictions.holdfast.dev".equals(entry.get("name")))
                                .findFirst()
                                .orElseThrow())
                .containsEntry(
                        "matchConditions",
                        yaml(
                                """
                                - name: serves-copies
                                  expression: "request.namespace == 'longhorn-system' && request.name.startsWith('instance-manager-')"
                                """));
    }

    @Test
    void operatorsHaveAnEntryThatFailsOpenOnceAnEnforcedPolicyNamesOne() {
        String spec =
                "selector: {matchLabels: {app: db}}, operators: [{namespace: %s, name: operator}]";
        String enforced = "enforcement: Enforce, " + spec;
        List<DataPlacementPolicy> many =
                IntStream.range(0, 1000)
                        .mapToObj(i -> policy("shop", "db-" + i, enforced.formatted("eck")))
                        .toList();

        assertThat(
                        disruptions(
                                        List.of(
                                                policy("shop", "pg", spec.formatted("eck")),
                                                policy(
                                                        "shop",
                                                        "es",
                                                        enforced.formatted("kube-system"))))
                                .toString())
                .doesNotContain("by-operators");
        assertThat(disruptions(many.subList(0, 1)).get(2))
                .containsEntry("name", "restarts-by-operators.holdfast.dev")
                .containsEntry("failurePolicy", "Ignore")
                .extractingByKey("matchConditions")
                .asString()
                .contains("'shop/db-0 system:serviceaccount:eck:operator'");
        assertThat(disruptions(many).get(2).toString())
                .contains("by-an-account")
                .doesNotContain("db-0");
    }

    private static Map<?, ?> in(String namespace) {
        return YAML.readValue(
                "matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [%s]}]"
                        .formatted(namespace),
                Map.class);
    }

    @Test
    void namesAreUniqueAndShortEnoughForPoliciesWithLongNames() {
        Set<String> names = new HashSet<>();
        for (String namespace : List.of("a", "n".repeat(62) + "x", "n".repeat(62) + "y")) {
            for (String name : List.of("a", "a.a", "p".repeat(62) + "x", "p".repeat(62) + "y")) {
                names.add(
                        String.valueOf(
                                entries(SETTINGS, policy(namespace, name)).getFirst().get("name")));
            }
        }

        assertThat(names)
                .hasSize(12)
                .allSatisfy(name -> {
                    assertThat(name.length()).isLessThanOrEqualTo(253);
                    assertThat(name).matches("[a-z0-9]([-a-z0-9.]*[a-z0-9])?");
                    assertThat(name.split("\\.", -1).length).isGreaterThanOrEqualTo(3);
                });
    }

    @Test
    void selectorThatIsTooLongHasNoEntryAndNeitherHaveItsInitializers() {
        DataPlacementPolicy greedy =
                policy(
                        "shop",
                        "greedy",
                        "selector: {matchExpressions: [{key: a, operator: In, values: [%s]}]},"
                                        .formatted(
                                                IntStream.range(0, 100)
                                                        .mapToObj(i -> "v".repeat(50) + i)
                                                        .collect(Collectors.joining(", ")))
                                + " roles: [{name: pg, replication: {factor: 3},"
                                + " initializers: {matchLabels: {job: initdb}}}]");

        assertThat(entries(SETTINGS, greedy, policy("shop", "good")))
                .extracting(entry -> entry.get("name"))
                .containsExactly("good.shop.pods.holdfast.dev");
    }
}
