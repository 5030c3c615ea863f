package dev.holdfast.operations.move;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.Permission;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.operations.drain.KubeletLeases;
import dev.holdfast.operations.drain.ResyncPermissions;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks before a move's first write that it can finish: the user has all permissions, and Holdfast
 * is installed and will steer the new pod.
 */
record MovePrerequisites(KubernetesClient client, String namespace) {
    /** The configuration of the webhook that holds a parked member. */
    private static final String POD_HOOK = "zz-holdfast-pods";

    /** Whether the user may read the pods of all namespaces, which tell the room on nodes. */
    boolean mayListAllPods() throws CommandFailed {
        return may(Permission.to("list", "", "pods"));
    }

    /**
     * Throws if the user lacks a permission that this kind of move needs.
     *
     * @param policy the name of the member's policy, which {@link #withoutHoldfast} reads
     */
    void requirePermissions(Go go, String policy) throws CommandFailed {
        Permission patch =
                Permission.to("patch", "apps", "statefulsets")
                        .named(go.pod().owner().map(it -> it.name()).orElse(""));
        Permission evict = Permission.toEvict().named(go.pod().name());
        List<Permission> needed =
                new ArrayList<>(
                        switch (go.way()) {
                            case WAIT -> List.<Permission>of();
                            case EVICT -> List.of(evict);
                            case PARK, PARK_AND_EMPTY -> List.of(patch);
                            case EVICT_AND_EMPTY -> List.of(patch, evict);
                        });
        needed.add(Permission.to("get", "", "pods").named(go.pod().name()));
        needed.add(Permission.to("get", Kinds.POLICY.group(), Kinds.POLICY.plural()).named(policy));
        for (String verb : List.of("get", "delete")) {
            go.claims()
                    .forEach(claim ->
                            needed.add(
                                    Permission.to(verb, "", "persistentvolumeclaims")
                                            .named(claim.name())));
        }
        needed.replaceAll(permission -> permission.in(namespace));
        if (!go.claims().isEmpty()) {
            needed.add(KubeletLeases.PERMISSION);
            needed.add(Permission.to("list", "", "persistentvolumes"));
        }
        List<Permission> missing = new ArrayList<>();
        for (Permission permission : needed) {
            if (!may(permission)) {
                missing.add(permission);
            }
        }
        if (!missing.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    "you may not %s; nothing was changed. %s"
                            .formatted(Permission.text(missing), ResyncPermissions.EXAMPLE));
        }
    }

    private boolean may(Permission permission) throws CommandFailed {
        return ApiServerMember.call("check your permissions", () -> permission.isGranted(client));
    }

    /**
     * Returns why Holdfast would not see the next pod of a policy's member, or empty if it would.
     */
    Optional<String> withoutHoldfast(String policy) throws CommandFailed {
        // The status of a policy outlives the installation.
        if (hasNoPodHook()) {
            return Optional.of("Holdfast is not installed in this cluster");
        }
        @Nullable GenericKubernetesResource read =
                ApiServerMember.call(
                                "read policy " + policy,
                                () ->
                                        Optional.ofNullable(
                                                client.genericKubernetesResources(
                                                                Kinds.POLICY.context())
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
        return Optional.of("no Holdfast in this cluster has reconciled policy " + policy);
    }

    /**
     * Returns whether the pod webhook is known to be missing. False if the user may not read it.
     */
    private boolean hasNoPodHook() throws CommandFailed {
        return ApiServerMember.call(
                "read the webhooks",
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
