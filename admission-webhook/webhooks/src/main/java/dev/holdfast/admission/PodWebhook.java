package dev.holdfast.admission;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.KnownInitializer;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.ViewState;
import dev.holdfast.view.rules.PolicyWait;
import dev.holdfast.view.rules.RefusingPolicies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.node.ObjectNode;

/**
 * The mutating webhook for new pods that a policy selects. It applies the {@link MemberEdits}, and
 * refuses a pod that two policies select if one of them is enforced.
 */
public final class PodWebhook {
    static final AdmissionReview.Rule RULE = new AdmissionReview.Rule("Pod", Set.of("CREATE"));
    private static final TypeReference<Map<String, Object>> TREE = new TypeReference<>() {};

    private final Supplier<ViewState> views;
    private final Function<Map<?, ?>, PodState> reader;
    private final Supplier<Schedulers> schedulers;

    /**
     * @param views the cluster as it is known when a call comes
     * @param reader reads a Pod from its plain tree; throws a RuntimeException whose message says
     *     what is wrong with it
     * @param schedulers as they are when a call comes
     */
    public PodWebhook(
            Supplier<ViewState> views,
            Function<Map<?, ?>, PodState> reader,
            Supplier<Schedulers> schedulers) {
        this.views = views;
        this.reader = reader;
        this.schedulers = schedulers;
    }

    /** Answers the AdmissionReview of a new pod. */
    public WebhookAnswer review(byte[] body) {
        return answer(body, views, reader, this::review);
    }

    /** What a webhook says about a new pod in a cluster that is known. */
    @FunctionalInterface
    interface Reviewer {
        WebhookAnswer review(AdmissionReview review, PodState pod, ClusterView view)
                throws BadReview;
    }

    static WebhookAnswer answer(
            byte[] body,
            Supplier<ViewState> views,
            Function<Map<?, ?>, PodState> reader,
            Reviewer reviewer) {
        try {
            AdmissionReview review = AdmissionReview.read(body, RULE);
            PodState pod = pod(review, review.object(), reader);
            return switch (views.get()) {
                case ViewState.Ready(ClusterView view) -> reviewer.review(review, pod, view);
                case ViewState.Incomplete(String reason) ->
                        WebhookAnswer.notReady(
                                review, ReasonCode.VIEW_INCOMPLETE.text() + ": " + reason);
                case ViewState.Stale(String reason, var _) ->
                        WebhookAnswer.notReady(
                                review, ReasonCode.VIEW_STALE.text() + ": " + reason);
            };
        } catch (BadReview e) {
            return WebhookAnswer.badRequest(e);
        }
    }

    /** The pod with the name that it will have, as far as that is known. */
    static PodState pod(
            AdmissionReview review, ObjectNode tree, Function<Map<?, ?>, PodState> reader)
            throws BadReview {
        ObjectNode named = tree.objectNode().setAll(tree);
        if (tree.has("metadata")) {
            named.set("metadata", tree.get("metadata").deepCopy());
        }
        named.withObjectProperty("metadata")
                .put("name", review.name())
                .put("namespace", review.namespace());
        try {
            return reader.apply(AdmissionJson.MAPPER.convertValue(named, TREE));
        } catch (RuntimeException e) {
            throw new BadReview(
                    BadReview.Kind.REQUEST, "the pod cannot be read: " + e.getMessage());
        }
    }

    private WebhookAnswer review(AdmissionReview review, PodState pod, ClusterView known) {
        ClusterView view = known.policiesOf(pod).isEmpty() ? withPending(known, pod) : known;
        List<PolicyMembers> policies = PolicyMembers.counts(pod) ? view.policiesOf(pod) : List.of();
        List<PolicyMembers> initialized =
                view.candidatePolicies(pod).stream()
                        .filter(policy -> policy.isInitializedBy(pod))
                        .toList();
        if (policies.isEmpty() && initialized.isEmpty()) {
            return RefusingPolicies.areLoading(view, pod)
                    ? WebhookAnswer.notReady(review, ReasonCode.POLICY_PENDING.text())
                    : WebhookAnswer.untouched(review);
        }
        List<PodEdit> edits = new ArrayList<>();
        // This call proves that the policy's webhooks are in force, so the pod need not wait for
        // them.
        List<PolicyMembers> placing = PolicyWait.policies(known, pod);
        if (!placing.isEmpty() && !PolicyWait.mayGetBetterPolicy(pod, placing)) {
            edits.add(PodEdits.withoutAnnotations(WellKnown.AWAITS_POLICY, WellKnown.PLACED_BY));
        }
        if (policies.size() > 1) {
            String overlap = overlap(policies);
            if (policies.stream().anyMatch(PolicyMembers::isEnforced)) {
                return WebhookAnswer.denied(review, overlap);
            }
            edits.add(PodEdits.warning(overlap));
        }
        EditScope scope = EditScope.of(review.object());
        if (!policies.isEmpty() && !policies.getFirst().rolesOf(pod).isEmpty()) {
            edits.addAll(
                    new MemberEdits(view, policies.getFirst(), schedulers.get(), scope).of(pod));
        } else if (!initialized.isEmpty()) {
            edits.addAll(initializerEdits(view, initialized, pod, scope));
        } else {
            edits.add(
                    PodEdits.warning(
                            "policy %s selects this pod, but none of its roles does; it is not protected"
                                    .formatted(policies.getFirst().policy().key())));
        }
        return PodDraft.edited(review, edits).toAnswer();
    }

    /**
     * A pod that fills a member's claim, or finds its node, is placed like the member. It waits for
     * Holdfast's scheduler only if an enforced policy names it in {@code initializers}.
     */
    private List<PodEdit> initializerEdits(
            ClusterView view, List<PolicyMembers> policies, PodState pod, EditScope scope) {
        Schedulers current = schedulers.get();
        PolicyMembers policy = policies.getFirst();
        Map<String, ObjectNode> spread =
                scope.allows(EditScope.COMMON)
                        ? SpreadConstraints.ofInitializer(
                                view.topology(policy.policy()), policy, pod)
                        : Map.of();
        boolean enforced =
                !KnownInitializer.isCanary(pod)
                        && policies.stream()
                                .anyMatch(
                                        each -> each.isEnforced() && each.namesAsInitializer(pod));
        return List.of(
                PodEdits.schedulerName(current, pod, enforced),
                PodEdits.memberResource(current, enforced),
                PodEdits.topologySpreadConstraints(spread));
    }

    /**
     * A policy that was just made counts already: the first pods of a database often come with it.
     */
    private static ClusterView withPending(ClusterView view, PodState pod) {
        List<DataPlacementPolicy> readable = new ArrayList<>();
        view.pending(pod.namespace()).forEach(pending -> pending.policy().ifPresent(readable::add));
        return view.applyEach(readable, Change.PolicyPut::new);
    }

    private static String overlap(List<PolicyMembers> policies) {
        return ReasonCode.POLICIES_OVERLAP.text()
                + ": "
                + String.join(
                        " and ", policies.stream().map(policy -> policy.policy().key()).toList())
                + "; add a label to one selector that tells their pods apart";
    }
}
