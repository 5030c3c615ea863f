package dev.holdfast.presets.generate;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.GeneratedState;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Guesses;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.generate.Generation.LeftOut;
import dev.holdfast.presets.generate.Generation.Outcome;
import dev.holdfast.presets.recognition.PoolClaims;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.status.PolicyReview;
import dev.holdfast.view.Bystanders;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes a {@link Generation}. A policy follows its database at once, unless that would weaken it
 * for a cause that may pass.
 */
final class PolicyGenerator {
    private final ClusterView view;
    private final String namespace;
    private final Enforcement enforcement;
    private final List<Preset> presets;
    private final PresetResources resources;
    private final SteadyState lasting;
    private final GeneratedNotes notes;

    /** By the name of a stored policy: the workloads without claims that are its members now. */
    private final Map<String, Set<String>> joined = new HashMap<>();

    PolicyGenerator(
            ClusterView view,
            String namespace,
            Enforcement enforcement,
            List<Preset> presets,
            PresetResources resources) {
        this.view = view;
        this.namespace = namespace;
        this.enforcement = enforcement;
        this.presets = presets;
        this.resources = resources;
        this.lasting = new SteadyState(view, namespace, presets, resources);
        // A stored policy leaves them out by its rules, also where no label could.
        lasting.dropBystanders(resources);
        this.notes = new GeneratedNotes(view, namespace, lasting, presets, resources);
    }

    Generation generation() {
        Databases databases = Databases.of(lasting.in(ClusterView.EMPTY), presets, resources);
        List<PolicyDraft> drafts = PolicyDrafts.of(databases, _ -> true);
        List<PolicyDraft> ready = drafts.stream().filter(PolicyDraft::isReady).toList();
        List<Outcome> outcomes = new ArrayList<>();
        PolicyDrafts.name(ready, view, namespace)
                .forEach(stored -> outcomes.add(withoutDraft(stored, ready)));
        ClusterView onNodes = ready.isEmpty() ? view : lasting.in(view.onlyNodes());
        ready.forEach(draft -> outcomes.add(of(draft, onNodes)));
        return new Generation(
                outcomes,
                drafts.stream()
                        .filter(draft -> !draft.isReady() && !draft.members().isEmpty())
                        // An operator may be recreating their StatefulSet.
                        .filter(draft ->
                                outcomes.stream()
                                        .flatMap(outcome -> outcome.now().stream())
                                        .noneMatch(kept -> draft.hasPodsOf(kept.policy())))
                        .map(draft ->
                                new LeftOut(
                                        draft.name(), draft.members().getFirst(), draft.whyNot()))
                        .toList());
    }

    private Outcome of(PolicyDraft draft, ClusterView onNodes) {
        draft.fix(onNodes.apply(new Change.PolicyPut(draft.policy())));
        draft.enforce(enforcement, lasting.wanted());
        GeneratedState kept = notes.of(draft);
        List<String> former =
                formerClaims(
                        draft.selector(),
                        draft.stored().map(DataPlacementPolicy::formerClaims).orElse(List.of()));
        Optional<GeneratedPolicy> wanted =
                Optional.of(
                        new GeneratedPolicy(
                                draft.policy()
                                        .keptAs(kept)
                                        .with(draft.rules())
                                        .withFormerClaims(former),
                                Optional.of(draft.spec())));
        if (draft.stored().isEmpty()) {
            return new Outcome(draft.name(), Optional.empty(), wanted, wanted, List.of());
        }
        DataPlacementPolicy stored = draft.stored().get();
        joined.put(stored.name(), Bystanders.admitting(draft.members()));
        DataPlacementPolicy next = wanted.get().policy();
        LabelSelector selector = stored.spec().selector();
        List<String> unread = new ArrayList<>(kept.unread());
        unread.removeAll(stored.kept().orElseThrow().unread());
        boolean shrinks = shrinks(stored, next);
        boolean counted = !Guesses.isSized(draft.members(), lasting.wanted());
        if (!unread.isEmpty()
                || awaitsOwners(stored)
                || (shrinks && loses(stored))
                || (shrinks && counted && hasIdleClaims(selector))) {
            return held(stored, unread);
        }
        boolean doubts =
                stored.kept().orElseThrow().guess().isEmpty()
                        && (kept.guess().isPresent() || doubted(next) > doubted(stored));
        if (doubts && isRolling(selector)) {
            return held(stored, List.of());
        }
        if (doubts || (shrinks && counted)) {
            return later(stored, wanted);
        }
        if (onlyLosesGoals(stored, next) && !hasOutgrownItsGoals(stored, onNodes)) {
            DataPlacementPolicy noted =
                    stored.keptAs(kept).with(draft.rules()).withFormerClaims(former);
            wanted = Optional.of(GeneratedPolicy.held(noted, enforcement));
        }
        return new Outcome(stored.name(), Optional.of(stored), wanted, wanted, List.of());
    }

    private Outcome withoutDraft(DataPlacementPolicy stored, List<PolicyDraft> ready) {
        LabelSelector selector = stored.spec().selector();
        List<PodState> pods = lasting.pods(selector);
        if (view.policy(namespace, stored.name()) == null
                || pods.stream().anyMatch(this::hasWrittenPolicy)
                || ready.stream().anyMatch(draft -> draft.hasPodsOf(stored))) {
            return gone(stored);
        }
        List<String> unread = notes.unreadNow(stored, pods);
        if (!unread.isEmpty() || awaitsOwners(stored)) {
            return held(stored, unread);
        }
        if (!pods.isEmpty()) {
            return later(stored, Optional.empty());
        }
        if (notes.hasOwner(stored)) {
            return held(stored, List.of());
        }
        if (!stored.kept().orElseThrow().owners().isEmpty()) {
            return gone(stored);
        }
        // Only the claims tell whether pods without a known owner come back.
        return hasIdleClaims(selector) ? held(stored, List.of()) : later(stored, Optional.empty());
    }

    static Outcome gone(DataPlacementPolicy stored) {
        return new Outcome(
                stored.name(), Optional.of(stored), Optional.empty(), Optional.empty(), List.of());
    }

    private Outcome held(DataPlacementPolicy stored, List<String> unread) {
        Optional<GeneratedPolicy> same = Optional.of(same(stored));
        return new Outcome(stored.name(), Optional.of(stored), same, same, unread);
    }

    private Outcome later(DataPlacementPolicy stored, Optional<GeneratedPolicy> then) {
        Optional<GeneratedPolicy> same = Optional.of(same(stored));
        return new Outcome(stored.name(), Optional.of(stored), same, then, List.of());
    }

    private GeneratedPolicy same(DataPlacementPolicy stored) {
        return GeneratedPolicy.held(
                stored.with(stored.rules().admitting(joined.getOrDefault(stored.name(), Set.of())))
                        .withFormerClaims(
                                formerClaims(stored.spec().selector(), stored.formerClaims())),
                enforcement);
    }

    /**
     * Where the operator's resource does not tell, a claim is a former one until a pod mounts it.
     */
    private List<String> formerClaims(LabelSelector selector, List<String> before) {
        return lasting.pods(selector).stream()
                .findFirst()
                .flatMap(lasting::databaseOf)
                .flatMap(database -> PoolClaims.left(view, resources, database, selector))
                .orElseGet(() ->
                        before.stream()
                                .filter(claim -> view.podsOf(namespace, claim).isEmpty())
                                .toList());
    }

    /** A restored policy knows more than its pods tell, until their owners are restored, too. */
    private boolean awaitsOwners(DataPlacementPolicy stored) {
        return !stored.kept().orElseThrow().owners().isEmpty()
                && !notes.hasOwner(stored)
                && view.pods(namespace, stored.spec().selector()).stream()
                        .anyMatch(pod ->
                                pod.owner().isEmpty()
                                        && pod.labels().containsKey(WellKnown.VELERO_RESTORE));
    }

    private boolean loses(DataPlacementPolicy stored) {
        ClusterView with = ClusterView.EMPTY.apply(new Change.PolicyPut(stored));
        return lasting.wanted().loses(with.policy(stored.key()).orElseThrow());
    }

    private boolean hasWrittenPolicy(PodState pod) {
        return view.policiesOf(pod).stream().anyMatch(members -> members.policy().kept().isEmpty());
    }

    private boolean hasIdleClaims(LabelSelector selector) {
        return view.idleClaims(namespace).stream()
                .anyMatch(claim -> selector.matches(claim.labels()));
    }

    /** An operator updates one StatefulSet after the other, and their settings differ meanwhile. */
    private boolean isRolling(LabelSelector selector) {
        Map<Object, String> revisions = new HashMap<>();
        return view.pods(namespace, selector).stream()
                .filter(pod -> pod.ordinal().isPresent())
                .anyMatch(pod -> {
                    String own = pod.labels().getOrDefault("controller-revision-hash", "");
                    return !revisions.computeIfAbsent(pod.owner(), _ -> own).equals(own);
                });
    }

    private static long doubted(DataPlacementPolicy policy) {
        return policy.spec().roles().stream()
                .filter(role -> role.uncertain().isPresent() || role.onlyWarns())
                .count();
    }

    private static boolean shrinks(DataPlacementPolicy stored, DataPlacementPolicy next) {
        Map<String, Integer> factors = new HashMap<>();
        next.spec().roles().forEach(role -> factors.put(role.name(), role.replication().factor()));
        return stored.spec().roles().stream()
                .anyMatch(
                        role -> factors.getOrDefault(role.name(), 0) < role.replication().factor());
    }

    /** The database is the same, and the cluster has lost a zone or nodes. The goals stay. */
    private static boolean onlyLosesGoals(DataPlacementPolicy stored, DataPlacementPolicy next) {
        return binding(next) < binding(stored)
                && stored.spec().selector().equals(next.spec().selector())
                && data(stored).equals(data(next));
    }

    /**
     * With more members than copies and no racks, no zone helps. That is a change of the database.
     */
    private static boolean hasOutgrownItsGoals(DataPlacementPolicy stored, ClusterView onNodes) {
        ClusterView with = onNodes.apply(new Change.PolicyPut(stored));
        return new PolicyReview(with)
                .of(with.policy(stored.key()).orElseThrow()).stream()
                        .anyMatch(
                                finding -> finding.code().equals(PolicyCode.ANY_WITHOUT_RACK.id()));
    }

    private static long binding(DataPlacementPolicy policy) {
        List<Goal> goals =
                policy.spec().roles().stream().flatMap(role -> role.survive().stream()).toList();
        return goals.size() + goals.stream().filter(Goal::mustBePossible).count();
    }

    private static List<?> data(DataPlacementPolicy policy) {
        return policy.spec().roles().stream().map(PolicyGenerator::data).toList();
    }

    private static List<?> data(Role role) {
        return List.of(
                role.name(),
                role.selector(),
                role.replication(),
                role.quorum(),
                role.volume(),
                role.uncertain());
    }
}
