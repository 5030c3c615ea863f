package dev.holdfast.eviction.storage;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.UnknownRemedies;
import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.volume.CopyMoves;
import dev.holdfast.eviction.volume.StorageNode;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.RoleHealth;
import dev.holdfast.status.Survival;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.VolumeState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether databases can do without the copies of their volumes on one node.
 *
 * <p>For example, a pod runs on node A, and its Longhorn volume has its last healthy replica on
 * node B. Draining B evicts no pod of the database, and still stops it. {@link #ofNode} judges the
 * drain of the node. {@link #ofPod} judges the eviction of the storage system's own pod there. For
 * one thread.
 */
public final class StorageDrain {
    /** Limits the reasons about unknown copies, of which there may be one for each member. */
    private static final int MOST_CAUSES = 3;

    private final ClusterView view;
    private final List<PolicyMembers> policies;
    private final Predicate<PolicyMembers> asked;
    private @Nullable NeededCopies needed;

    /** Judges the volumes under no policy. Null if the question is only about policies. */
    private final @Nullable OtherVolumes others;

    /** Creates the question for those policies of a view that pass a test. */
    public StorageDrain(ClusterView view, Predicate<PolicyMembers> asked) {
        this(view, asked, view.allPolicies(), null);
    }

    private StorageDrain(
            ClusterView view,
            Predicate<PolicyMembers> asked,
            List<PolicyMembers> among,
            @Nullable OtherVolumes others) {
        this.view = view;
        this.others = others;
        this.asked = asked;
        this.policies = among.stream().filter(asked).toList();
    }

    /** Returns the same question in a later view, about only some policies and volumes. */
    StorageDrain narrowed(ClusterView later, List<PolicyMembers> some, List<VolumeState> volumes) {
        return new StorageDrain(
                later,
                asked,
                some,
                others == null ? null : new OtherVolumes(later, volumes::forEach));
    }

    /**
     * Creates the question for all policies, and for the volumes under no policy. This looks at
     * every volume.
     */
    public static StorageDrain ofEverything(ClusterView view) {
        return new StorageDrain(
                view, _ -> true, view.allPolicies(), new OtherVolumes(view, view::forEachVolume));
    }

    /**
     * Creates the question for the enforced policies that have copies on a node. Only those may
     * refuse the eviction of the storage system's pod.
     */
    public static StorageDrain enforcedOn(ClusterView view, StorageNode node) {
        return new StorageDrain(view, policy -> policy.isEnforced() && node.concerns(view, policy));
    }

    /** The policies that are asked. */
    public List<PolicyMembers> policies() {
        return policies;
    }

    /**
     * Whether a storage system's pod may be evicted. The copies on its node go, and so do the
     * members that are attached there.
     */
    public EvictionAnswer ofPod(StorageNode node, Instant now) {
        List<Reason> unknown = pendingPolicies();
        for (PolicyMembers policy : policies) {
            for (PodState member : policy.members()) {
                if (DataVolume.allOf(view, member).stream().anyMatch(node::listsNoCopiesOf)) {
                    unknown.add(
                            Reason.of(
                                    ReasonCode.EVICTION_UNKNOWN,
                                    "the storage system does not say where the copies of %s are"
                                            .formatted(member.key()),
                                    "let Holdfast read the storage system: a dump must have its resources"));
                }
            }
        }
        EvictionAnswer answer =
                unknown.isEmpty()
                        ? Eviction.withoutCopiesOn(view, policies, node.name(), now)
                        : new EvictionAnswer(EvictionResult.UNKNOWN, unknown, List.of());
        return others == null ? answer : answer.and(others.without(node.name(), node::serves));
    }

    /**
     * Whether the volumes under no policy can do without a node. It is a yes if they are not part
     * of the question.
     */
    EvictionAnswer ofOtherVolumes(String node) {
        return others == null ? EvictionAnswer.ALLOWED : others.without(node, _ -> true);
    }

    /**
     * Returns a reason for each policy that is still loading, because its members may have copies
     * on any node.
     */
    private List<Reason> pendingPolicies() {
        List<Reason> reasons = new ArrayList<>();
        view.forEachPending(pending -> {
            if (pending.policy()
                    .map(known -> known.spec().enforcement() == PolicySpec.Enforcement.Enforce)
                    .orElse(true)) {
                reasons.add(
                        Reason.of(
                                ReasonCode.POLICY_PENDING,
                                "policy %s/%s is not fully loaded yet"
                                        .formatted(pending.namespace(), pending.name()),
                                "try again"));
            }
        });
        return reasons;
    }

    /**
     * Whether the copies on a node may go when it is drained, wherever their members run.
     *
     * @param evicted the pods that go at the same time; {@link Eviction} judges those
     */
    public EvictionAnswer ofNode(String node, List<PodState> evicted, Instant now) {
        EvictionAnswer answer = ofRunningMembers(node, evicted, now);
        if (!answer.allowed()) {
            return answer;
        }
        for (PodState pod : needed().on(node)) {
            Result writes =
                    RoleHealth.isHealthy(view.at(now), pod)
                                    || evicted.contains(pod)
                                    || mayPause(pod)
                            ? Result.HOLD
                            : writesOf(pod, now);
            if (writes != Result.HOLD) {
                return EvictionAnswer.unknown(
                        "%s needs its copy on %s to start, and %s"
                                .formatted(
                                        pod.key(),
                                        node,
                                        writes == Result.FAIL
                                                ? "its database is down"
                                                : "whether its database works without it is unknown"),
                        List.of(CopyMoves.remedy(view, node, List.of(pod))));
            }
        }
        return answer.and(ofUnknownCopies(List.of(node), List.of()));
    }

    /**
     * Returns unknown if some member's copies are unknown, and may be on one of these nodes.
     *
     * @param judged pods whose databases have an answer already
     */
    EvictionAnswer ofUnknownCopies(List<String> nodes, List<PodState> judged) {
        return needed().unread().stream()
                .filter(unread ->
                        nodes.stream()
                                .map(view::node)
                                .anyMatch(node ->
                                        node == null || node.mayHaveCopyOf(unread.volume())))
                .filter(unread -> judged.stream().noneMatch(unread.policy()::selects))
                .limit(MOST_CAUSES)
                .map(this::unknown)
                .reduce(EvictionAnswer.ALLOWED, EvictionAnswer::and);
    }

    private EvictionAnswer unknown(NeededCopies.Unread unread) {
        return EvictionAnswer.unknown(
                "the copies of %s are unknown: %s. Any node may hold one of them"
                        .formatted(unread.pod().key(), unread.cause()),
                UnknownRemedies.ofVolumes(view, unread.policy(), List.of(unread.pod())));
    }

    /**
     * Returns the members that cannot run without a copy on a node, as {@code namespace/name},
     * sorted.
     */
    public List<String> neededBy(String node) {
        return needed().on(node).stream().map(PodState::key).distinct().sorted().toList();
    }

    /**
     * Removes the advice to exempt a pod that also needs a copy on one of these nodes. The
     * exemption would not let the node go.
     */
    EvictionAnswer withoutUselessExemptions(EvictionAnswer answer, List<String> nodes) {
        return answer.withReasons(reason -> {
            List<Remedy> useful =
                    reason.remedies().stream()
                            .filter(remedy ->
                                    !(remedy instanceof Remedy.Exempt(String namespace, String pod)
                                            && nodes.stream()
                                                    .anyMatch(node ->
                                                            neededBy(node)
                                                                    .contains(
                                                                            namespace + "/"
                                                                                    + pod))))
                            .toList();
            return useful.isEmpty()
                    ? reason
                    : new Reason(reason.code(), reason.message(), reason.field(), useful);
        });
    }

    private NeededCopies needed() {
        if (needed == null) {
            needed = new NeededCopies(view, policies);
        }
        return needed;
    }

    /**
     * Judges the databases whose members stop without the copies on a node, while the evicted pods
     * are down, too.
     */
    private EvictionAnswer ofRunningMembers(String node, List<PodState> evicted, Instant now) {
        List<PodState> needing = needed().on(node);
        if (needing.isEmpty()) {
            return EvictionAnswer.ALLOWED;
        }
        ClusterView drained = view;
        for (PodState pod : evicted) {
            if (!needing.contains(pod)) {
                drained = drained.apply(new Change.PodPut(pod.with(down -> down.ready = false)));
            }
        }
        Map<String, PolicyMembers> concerned = new TreeMap<>();
        for (PodState pod : needing) {
            drained.policiesOf(pod).forEach(policy -> concerned.put(policy.policy().key(), policy));
        }
        concerned
                .keySet()
                .retainAll(
                        policies.stream()
                                .map(policy -> policy.policy().key())
                                .collect(Collectors.toSet()));
        Optional<String> quorum = needed().quorumNeeding(node);
        String what =
                quorum.map(system ->
                                "the vote of node %s in the quorum of %s".formatted(node, system))
                        .orElse("the copies of volumes on " + node);
        List<EvictionAnswer> answers = new ArrayList<>();
        for (PolicyMembers policy : concerned.values()) {
            Remedy first =
                    quorum.isPresent()
                            ? new Remedy.AddStorageNode(quorum.get())
                            : CopyMoves.remedy(
                                    view, node, needing.stream().filter(policy::selects).toList());
            answers.add(
                    Eviction.withoutCopiesOn(drained, List.of(policy), node, now)
                            .withReasons(reason -> explainedBy(what, first, reason)));
        }
        return EvictionAnswer.ofAll(answers);
    }

    /**
     * Says in a reason which copies cause it, and advises to copy them. A doubt whether the volume
     * works comes first, because such a volume cannot be copied.
     */
    private static Reason explainedBy(String what, Remedy copy, Reason reason) {
        List<Remedy> remedies = new ArrayList<>();
        reason.remedies().stream()
                .filter(StorageRemedy.CheckVolumes.class::isInstance)
                .forEach(remedies::add);
        remedies.add(copy);
        reason.remedies().stream().filter(RiskRemedy.class::isInstance).forEach(remedies::add);
        return Reason.of(
                reason.code(), "without %s, %s".formatted(what, reason.message()), remedies);
    }

    private boolean mayPause(PodState pod) {
        return view.policiesOf(pod).stream()
                .allMatch(policy ->
                        policy.rolesOf(pod).stream()
                                .allMatch(role ->
                                        AcceptedPauses.areAccepted(
                                                view,
                                                policy,
                                                policy.roles().get(role).role().name())));
    }

    /** Whether the databases of a pod can be written now. */
    private Result writesOf(PodState pod, Instant now) {
        Result worst = Result.HOLD;
        for (PolicyMembers policy : view.policiesOf(pod)) {
            for (int role : policy.rolesOf(pod)) {
                worst =
                        Result.worse(
                                worst,
                                Survival.role(view.at(now), policy, role).exposure().write());
            }
        }
        return worst;
    }

    /**
     * Whether the storage system of some member has stopped reporting, so that its list of copies
     * may be outdated.
     */
    public static boolean isSilent(ClusterView view, PolicyMembers policy) {
        return mountedVolumes(view, policy).stream()
                .anyMatch(volume -> volume.copies() instanceof Listed listed && listed.stale());
    }

    static List<VolumeState> mountedVolumes(ClusterView view, PolicyMembers policy) {
        return policy.members().stream()
                .flatMap(member -> DataVolume.allOf(view, member).stream())
                .map(DataVolume::volume)
                .filter(Objects::nonNull)
                .toList();
    }
}
