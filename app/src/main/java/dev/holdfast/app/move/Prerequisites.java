package dev.holdfast.app.move;

import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.app.exit.ExitCode;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.move.check.Decision.Go;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What must be there before the first write: the user's rights, and a Holdfast that runs. */
record Prerequisites(KubernetesClient client, String namespace) {
    /** The configuration of the hook that holds a parked member. */
    private static final String POD_HOOK = "zz-holdfast-pods";

    /** One right; an empty name stands for all objects. */
    record Right(String verb, String group, String resource, String subresource, String name) {
        static Right patch(String statefulSet) {
            return new Right("patch", "apps", "statefulsets", "", statefulSet);
        }

        private String text() {
            return verb + " " + resource + (subresource.isEmpty() ? "" : "/" + subresource);
        }
    }

    /** Whether the user may read the pods of all namespaces, which tell the room on nodes. */
    boolean mayListAllPods() throws CommandFailed {
        return may("", new Right("list", "", "pods", "", ""));
    }

    void requireRights(Go go) throws CommandFailed {
        String owner = go.pod().owner().map(it -> it.name()).orElse("");
        Right evict = new Right("create", "", "pods", "eviction", go.pod().name());
        List<Right> rights =
                new ArrayList<>(
                        switch (go.way()) {
                            case WAIT -> List.<Right>of();
                            case EVICT -> List.of(evict);
                            case PARK, PARK_AND_EMPTY -> List.of(Right.patch(owner));
                            case EVICT_AND_EMPTY -> List.of(Right.patch(owner), evict);
                        });
        rights.add(new Right("get", "", "pods", "", go.pod().name()));
        for (String verb : List.of("get", "delete")) {
            go.claims()
                    .forEach(claim ->
                            rights.add(
                                    new Right(
                                            verb, "", "persistentvolumeclaims", "", claim.name())));
        }
        List<String> missing = new ArrayList<>();
        for (Right right : rights) {
            if (!may(namespace, right)) {
                missing.add(right.text());
            }
        }
        if (!missing.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    "you may not %s in namespace %s; nothing was changed"
                            .formatted(
                                    String.join(", ", missing.stream().distinct().toList()),
                                    namespace));
        }
    }

    private boolean may(String where, Right right) throws CommandFailed {
        var review =
                new SelfSubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withNewResourceAttributes()
                        .withNamespace(where)
                        .withVerb(right.verb)
                        .withGroup(right.group)
                        .withResource(right.resource)
                        .withSubresource(right.subresource)
                        .withName(right.name)
                        .endResourceAttributes()
                        .endSpec()
                        .build();
        return ApiMember.call(
                "ask for your rights",
                () ->
                        client.authorization()
                                .v1()
                                .selfSubjectAccessReview()
                                .create(review)
                                .getStatus()
                                .getAllowed());
    }

    /** Why Holdfast does not see the next pod of a policy's member; empty if it does. */
    Optional<String> withoutHoldfast(String policy) throws CommandFailed {
        // The status of a policy outlives the installation.
        if (hasNoPodHook()) {
            return Optional.of("Holdfast is not installed in this cluster");
        }
        @Nullable GenericKubernetesResource read =
                ApiMember.call(
                                "read policy " + policy,
                                () ->
                                        Optional.ofNullable(
                                                client.genericKubernetesResources(
                                                                Kinds.context(Kinds.POLICY))
                                                        .inNamespace(namespace)
                                                        .withName(policy)
                                                        .get()))
                        .orElse(null);
        if (read != null && read.get("status", "conditions") instanceof List<?> conditions) {
            for (Object each : conditions) {
                if (each instanceof Map<?, ?> condition
                        && "AdmissionReady".equals(condition.get("type"))) {
                    return "True".equals(condition.get("status"))
                            ? Optional.empty()
                            : Optional.of(
                                    "Holdfast is not ready for policy "
                                            + policy
                                            + ": "
                                            + condition.get("message"));
                }
            }
        }
        return Optional.of("no Holdfast in this cluster has taken up policy " + policy);
    }

    /** False also if the user may not look. */
    private boolean hasNoPodHook() throws CommandFailed {
        return ApiMember.call(
                "read the hooks",
                () -> {
                    try {
                        return client.admissionRegistration()
                                        .v1()
                                        .mutatingWebhookConfigurations()
                                        .withName(POD_HOOK)
                                        .get()
                                == null;
                    } catch (KubernetesClientException e) {
                        if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                            return false;
                        }
                        throw e;
                    }
                });
    }
}
