package dev.holdfast.admission;

import dev.holdfast.placement.Placement;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DomainLabels;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.PolicyWait;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.ViewState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.node.ObjectNode;

/** The mutating webhook for pods that are created: prepares the members of a policy. */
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

    /** From the body of an AdmissionReview to the answer. */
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
                view.policies(pod.namespace()).stream()
                        .filter(policy -> policy.isInitializedBy(pod))
                        .toList();
        if (policies.isEmpty() && initialized.isEmpty()) {
            return view.awaitsPolicy(pod)
                    ? WebhookAnswer.notReady(review, ReasonCode.POLICY_PENDING.text())
                    : WebhookAnswer.untouched(review);
        }
        PreparedPod prepared = new PreparedPod(review.object(), schedulers.get());
        // This call shows that the API server has the entries of the pod's policy.
        List<PolicyMembers> placing = PolicyWait.policies(known, pod);
        if (!placing.isEmpty() && !PolicyWait.mayGetBetterPolicy(pod, placing)) {
            prepared.endWait();
        }
        if (policies.size() > 1) {
            String overlap = overlap(policies);
            if (policies.stream().anyMatch(PolicyMembers::isEnforced)) {
                return WebhookAnswer.denied(review, overlap);
            }
            prepared.warnings().add(overlap);
        }
        if (!policies.isEmpty() && !policies.getFirst().rolesOf(pod).isEmpty()) {
            prepared.forgetFormerPlace(node -> view.node(node) != null);
            prepared.forgetFormerRoutes();
            prepared.join(
                    policies.getFirst(),
                    view,
                    pod,
                    member -> dataNodes(view, member),
                    DomainLabels.siblingHasLabelsOnly(view, pod));
            if (StatefulSetState.parks(view, pod)) {
                prepared.park();
            }
        } else if (!initialized.isEmpty()) {
            prepared.schedule(initialized.stream().anyMatch(PolicyMembers::isEnforced));
            prepared.initialize(
                    initialized.getFirst(), view.topology(initialized.getFirst().policy()), pod);
        } else {
            prepared.warnings()
                    .add(
                            "policy %s selects this pod, but none of its roles does; it is not protected"
                                    .formatted(policies.getFirst().policy().key()));
        }
        return WebhookAnswer.allowed(
                review, JsonPatch.between(review.object(), prepared.tree()), prepared.warnings());
    }

    /**
     * A policy that was just made counts already: the first pods of a database often come with it.
     */
    private static ClusterView withPending(ClusterView view, PodState pod) {
        List<DataPlacementPolicy> readable = new ArrayList<>();
        view.pending(pod.namespace()).forEach(pending -> pending.policy().ifPresent(readable::add));
        ClusterView with = view;
        for (DataPlacementPolicy policy : readable) {
            with = with.apply(new Change.PolicyPut(policy));
        }
        return with;
    }

    private static String overlap(List<PolicyMembers> policies) {
        return ReasonCode.POLICIES_OVERLAP.text()
                + ": "
                + String.join(
                        " and ", policies.stream().map(policy -> policy.policy().key()).toList())
                + "; add a label to one selector that tells their pods apart";
    }

    private static List<String> dataNodes(ClusterView view, PodState member) {
        List<String> names = new ArrayList<>();
        for (int id : Placement.dataNodes(view, member)) {
            @Nullable NodeState node = view.node(id);
            if (node != null) {
                names.add(node.name());
            }
        }
        return names;
    }
}
