package dev.holdfast.controller.webhook;

import dev.holdfast.controller.webhook.WebhookSettings.Address;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.RuleWithOperations;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.RuleWithOperationsBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfigBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * What all entries have in common. Everything that the API server would fill in is spelled out, so
 * that what is read back equals what was written. A new entry fails open.
 */
record WebhookEntries(WebhookSettings settings, WebhookAccess access) {
    static final String IGNORE = "Ignore";

    /** The webhook writes something, except for a dry run. */
    static final String WRITES = "NoneOnDryRun";

    private static final String SUFFIX = ".holdfast.dev";
    private static final int TIMEOUT_SECONDS = 5;
    private static final KubernetesSerialization MODELS = new KubernetesSerialization();

    /** The {@code failurePolicy} of entries that enforce something. */
    String enforcing() {
        return settings.failClosed() ? "Fail" : IGNORE;
    }

    /** A mutating entry has the fields of a validating one and one more, but no common type. */
    MutatingWebhookBuilder mutating(String name, String hook, RuleWithOperations rule) {
        return MODELS.convertValue(validating(name, hook, rule).build(), MutatingWebhook.class)
                .edit()
                .withReinvocationPolicy("Never");
    }

    ValidatingWebhookBuilder validating(String name, String hook, RuleWithOperations rule) {
        return new ValidatingWebhookBuilder()
                .withName(name + SUFFIX)
                .withClientConfig(client(hook))
                .withRules(rule)
                .withFailurePolicy(IGNORE)
                .withMatchPolicy("Equivalent")
                .withNamespaceSelector(new LabelSelector())
                .withObjectSelector(new LabelSelector())
                .withSideEffects("None")
                .withTimeoutSeconds(TIMEOUT_SECONDS)
                .withAdmissionReviewVersions("v1");
    }

    static RuleWithOperations rule(
            String group, String version, String resource, String... operations) {
        return new RuleWithOperationsBuilder()
                .withApiGroups(group)
                .withApiVersions(version)
                .withResources(resource)
                .withOperations(operations)
                .withScope("*")
                .build();
    }

    private WebhookClientConfig client(String hook) {
        String path = access.path() + "/admission/" + hook;
        WebhookClientConfigBuilder client =
                switch (settings.address()) {
                    case Address.OfService(String name, int port) ->
                            new WebhookClientConfigBuilder()
                                    .withNewService()
                                    .withNamespace(settings.namespace())
                                    .withName(name)
                                    .withPort(port)
                                    .withPath(path)
                                    .endService();
                    case Address.OfUrl(String base) ->
                            new WebhookClientConfigBuilder().withUrl(base + path);
                };
        if (!access.caBundle().isEmpty()) {
            byte[] pem = access.caBundle().getBytes(StandardCharsets.UTF_8);
            client.withCaBundle(Base64.getEncoder().encodeToString(pem));
        }
        return client.build();
    }
}
