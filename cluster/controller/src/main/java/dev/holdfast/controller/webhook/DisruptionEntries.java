package dev.holdfast.controller.webhook;

import static dev.holdfast.controller.webhook.Cel.condition;

import dev.holdfast.autoscaling.Descheduling;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.ServiceAccount;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MatchCondition;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The webhook entries for requests that stop members on purpose: evictions, restarts, scale-downs
 * and parking.
 */
record DisruptionEntries(WebhookEntries entries) {
    /**
     * kubectl drain gives up when a webhook fails, and nobody else waits for an eviction. So a slow
     * answer is better than none; this is the longest that the API server allows.
     */
    private static final int EVICTION_TIMEOUT_SECONDS = 30;

    /** How long an instance that hangs can delay an operator that deletes a pod. */
    private static final int OPERATOR_TIMEOUT_SECONDS = 10;

    private static final MatchCondition IS_READY =
            condition(
                    "of-a-pod-that-serves",
                    "!has(oldObject.metadata.deletionTimestamp) && " + hasCondition("Ready"));

    /**
     * Matches the deletion of one pod of a StatefulSet, unless Kubernetes is cleaning up. Taint
     * eviction, pod garbage collection and preemption set DisruptionTarget first. A namespace is
     * emptied by one request without a name. Other controllers delete no pods of StatefulSets.
     */
    private static final String NOT_A_CLEANUP =
            "has(request.name) && request.name != ''"
                    + " && has(oldObject.metadata.ownerReferences)"
                    + " && oldObject.metadata.ownerReferences.exists(o, o.apiVersion == 'apps/v1' && o.kind == 'StatefulSet')"
                    + " && !("
                    + hasCondition("DisruptionTarget")
                    + ")";

    /**
     * @param drivers the CSI drivers that enforced members use
     */
    List<ValidatingWebhook> of(CoveredPolicies policies, Set<String> drivers) {
        List<ValidatingWebhook> all = new ArrayList<>();
        Set<String> enforced = policies.enforcedNamespaces();
        if (!enforced.isEmpty()) {
            all.add(enforcing(evictions("evictions"), enforced));
            all.add(enforcing(restarts(), enforced));
            operatorsRestarts(policies).ifPresent(all::add);
            all.add(enforcing(scales(), enforced));
            all.add(enforcing(statefulSets(), enforced));
            all.add(enforcing(parking("parking"), enforced));
            if (!entries.settings().storage().isEmpty()) {
                all.add(storage(drivers));
            }
        }
        Set<String> written = policies.namespaces(policy -> !policy.generated());
        if (!written.isEmpty()) {
            all.add(scaleUps("scale-ups", "scales", "statefulsets/scale", written));
            all.add(scaleUps("scale-ups-by-update", "statefulsets", "statefulsets", written));
        }
        Set<String> warned = policies.warnedNamespaces(_ -> true);
        if (!warned.isEmpty()) {
            all.add(
                    evictions("evictions-warned")
                            .withNamespaceSelector(WebhookSelectors.namespaces(warned))
                            .build());
            all.add(
                    parking("parking-warned")
                            .withNamespaceSelector(WebhookSelectors.namespaces(warned))
                            .build());
        }
        entries.settings()
                .locality()
                .ifPresent(locality ->
                        all.add(byDescheduler(List.of(enforced, warned, locality.never()))));
        return all;
    }

    /**
     * The entry for evictions by the descheduler in namespaces without a policy. It fails open, and
     * no drain waits for it.
     */
    private ValidatingWebhook byDescheduler(List<Set<String>> leftOut) {
        Set<String> namespaces = new TreeSet<>(entries.settings().unprepared());
        leftOut.forEach(namespaces::addAll);
        return evictions("evictions-by-descheduler")
                .withTimeoutSeconds(FirstPodEntries.TIMEOUT_SECONDS)
                .withNamespaceSelector(
                        new LabelSelectorBuilder()
                                .withMatchExpressions(WebhookSelectors.otherNamespaces(namespaces))
                                .build())
                .withMatchConditions(
                        condition(
                                "by-the-descheduler",
                                "%s && object.metadata.annotations[%s] == %s"
                                        .formatted(
                                                Cel.annotated("object", Descheduling.REQUESTED_BY),
                                                Cel.text(Descheduling.REQUESTED_BY),
                                                Cel.text(Descheduling.DESCHEDULER))))
                .build();
    }

    private ValidatingWebhook enforcing(ValidatingWebhookBuilder entry, Set<String> namespaces) {
        return entry.withFailurePolicy(entries.enforcing())
                .withNamespaceSelector(WebhookSelectors.namespaces(namespaces))
                .build();
    }

    /** An Eviction has no labels of the pod, so the API server asks about a whole namespace. */
    private ValidatingWebhookBuilder evictions(String name) {
        return entries.validating(
                        name, "evictions", WebhookEntries.rule("", "v1", "pods/eviction", "CREATE"))
                .withSideEffects(WebhookEntries.WRITES)
                .withTimeoutSeconds(EVICTION_TIMEOUT_SECONDS);
    }

    /**
     * Evictions of pods that serve copies of volumes, and of no other pod beside them. The entry
     * fails open unless an enforced member has such a volume.
     */
    private ValidatingWebhook storage(Set<String> drivers) {
        boolean used = false;
        Set<String> namespaces = new TreeSet<>();
        List<String> serves = new ArrayList<>();
        for (StorageProfile profile : entries.settings().storage()) {
            StorageProfile.Pods pods = profile.pods().orElseThrow();
            used |= !Collections.disjoint(drivers, profile.drivers());
            namespaces.add(pods.namespace());
            serves.add(
                    "request.namespace == %s && request.name.startsWith(%s)"
                            .formatted(Cel.text(pods.namespace()), Cel.text(pods.prefix())));
        }
        ValidatingWebhookBuilder entry =
                evictions("storage-evictions")
                        .withMatchConditions(condition("serves-copies", Cel.anyOf(serves)));
        return used
                ? enforcing(entry, namespaces)
                : entry.withNamespaceSelector(WebhookSelectors.namespaces(namespaces)).build();
    }

    /**
     * The entry for pods that the StatefulSet controller deletes. All controllers may share one
     * user, and to refuse the others would do harm. So the match condition tells them apart, which
     * also works while no instance answers. Only the garbage collector sends preconditions.
     */
    private ValidatingWebhookBuilder restarts() {
        String by =
                "%1$s == %2$s || %1$s == %3$s && !has(request.options.preconditions) && %4$s"
                        .formatted(
                                Cel.USER,
                                Cel.text(EvictionCaller.STATEFULSET_CONTROLLER),
                                Cel.text(EvictionCaller.CONTROLLER_MANAGER),
                                NOT_A_CLEANUP);
        return deletions("restarts")
                .withMatchConditions(condition("by-the-statefulset-controller", by), IS_READY);
    }

    /**
     * The entry for pods that an operator deletes. It fails open: only an instance can tell a
     * restart from the deletion of a database, which an operator may not try again.
     */
    private Optional<ValidatingWebhook> operatorsRestarts(CoveredPolicies policies) {
        Set<String> everywhere = new TreeSet<>(entries.settings().operators());
        List<String> named = new ArrayList<>();
        for (DataPlacementPolicy policy : policies.enforced()) {
            String key = policy.namespace() + "/" + policy.label();
            policy.operators().forEach(user -> named.add(key + " " + user));
        }
        if (everywhere.isEmpty() && named.isEmpty()) {
            return Optional.empty();
        }
        String orEverywhere = " || " + Cel.USER + " in " + Cel.list(everywhere);
        String exact =
                "request.namespace + '/' + oldObject.metadata.labels[%s] + ' ' + %s in %s"
                        .formatted(Cel.text(WellKnown.POLICY), Cel.USER, Cel.list(named));
        // If the list of users is too long, any ServiceAccount matches, and the webhook checks the
        // name.
        String anyAccount =
                "%1$s.startsWith(%2$s) && !%1$s.startsWith(%3$s)"
                        .formatted(
                                Cel.USER,
                                Cel.text(ServiceAccount.PREFIX),
                                Cel.text(ServiceAccount.user("kube-system", "")));
        return Optional.of(
                deletions("restarts-by-operators")
                        .withNamespaceSelector(
                                WebhookSelectors.namespaces(policies.enforcedNamespaces()))
                        .withTimeoutSeconds(OPERATOR_TIMEOUT_SECONDS)
                        .withMatchConditions(
                                Cel.ifShort("by-an-operator", exact + orEverywhere)
                                        .orElseGet(() ->
                                                condition(
                                                        "by-an-account",
                                                        anyAccount + orEverywhere)),
                                IS_READY,
                                condition("no-cleaning-up", NOT_A_CLEANUP))
                        .build());
    }

    private ValidatingWebhookBuilder deletions(String name) {
        return entries.validating(name, "restarts", WebhookEntries.rule("", "v1", "pods", "DELETE"))
                .withObjectSelector(WebhookSelectors.labelled(WellKnown.POLICY))
                .withSideEffects(WebhookEntries.WRITES);
    }

    private static String hasCondition(String type) {
        return "has(oldObject.status.conditions) && oldObject.status.conditions.exists(c, c.type == '%s' && c.status == 'True')"
                .formatted(type);
    }

    /**
     * An entry that only warns, and fails open. A generated policy follows a scale-up, and needs
     * none.
     */
    private ValidatingWebhook scaleUps(
            String name, String hook, String resource, Set<String> namespaces) {
        return updates(name, hook, resource)
                .withTimeoutSeconds(FirstPodEntries.TIMEOUT_SECONDS)
                .withNamespaceSelector(WebhookSelectors.namespaces(namespaces))
                .withMatchConditions(
                        condition(
                                "more-replicas",
                                "%1$s > %2$s && %2$s > 0%3$s"
                                        .formatted(
                                                replicas("object"),
                                                replicas("oldObject"),
                                                resource.endsWith("/scale")
                                                        ? ""
                                                        : " && "
                                                                + start("object")
                                                                + " <= "
                                                                + start("oldObject"))))
                .build();
    }

    /** A Scale has no labels of its StatefulSet either. */
    private ValidatingWebhookBuilder scales() {
        return updates("scale", "scales", "statefulsets/scale")
                .withMatchConditions(
                        condition(
                                "fewer-replicas",
                                replicas("object") + " < " + replicas("oldObject")));
    }

    /**
     * The entry for an update after which a StatefulSet has a higher first ordinal, or a lower last
     * one.
     */
    private ValidatingWebhookBuilder statefulSets() {
        String loses =
                "%2$s > 0 && (%3$s > %4$s || %3$s + %1$s < %4$s + %2$s)"
                        .formatted(
                                replicas("object"),
                                replicas("oldObject"),
                                start("object"),
                                start("oldObject"));
        return updates("statefulsets", "statefulsets", "statefulsets")
                .withMatchConditions(condition("loses-ordinals", loses));
    }

    /** The API server may leave out a number that is 0. */
    private static String replicas(String object) {
        return "(has(%1$s.spec.replicas) ? %1$s.spec.replicas : 0)".formatted(object);
    }

    private static String start(String object) {
        return "(has(%1$s.spec.ordinals) && has(%1$s.spec.ordinals.start) ? %1$s.spec.ordinals.start : 0)"
                .formatted(object);
    }

    /** The entry for an update that changes which members a StatefulSet's annotation parks. */
    private ValidatingWebhookBuilder parking(String name) {
        String value = ".metadata.annotations[" + Cel.text(WellKnown.PARKED) + "]";
        String others =
                "!(%1$s) || oldObject%2$s != object%2$s"
                        .formatted(Cel.annotated("oldObject", WellKnown.PARKED), value);
        return updates(name, "parking", "statefulsets")
                .withMatchConditions(
                        condition("parks", Cel.annotated("object", WellKnown.PARKED)),
                        condition("others", others));
    }

    private ValidatingWebhookBuilder updates(String name, String hook, String resource) {
        return entries.validating(name, hook, WebhookEntries.rule("apps", "v1", resource, "UPDATE"))
                .withSideEffects(WebhookEntries.WRITES);
    }
}
