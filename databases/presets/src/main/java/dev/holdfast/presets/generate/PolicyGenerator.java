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
import dev.holdfast.presets.facts.MoveWish;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.generate.Generation.LeftOut;
import dev.holdfast.presets.generate.Generation.Outcome;
import dev.holdfast.presets.recognition.PoolClaims;
import dev.holdfast.presets.recognition.Workload;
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
 * A generated policy must follow its database, for example when an etcd grows from 3 members to 5.
 * But a database also looks smaller or less certain for a while during a rolling update, a restore
 * or an outage. A policy that followed then would be weakened just when it is needed.
 *
 * <p>This class makes the {@link Generation} of one namespace. Each policy follows its database at
 * once, unless that would weaken it for a cause that may pass. Then the stored policy stays as it
 * is, or is changed only later.
 */
final class PolicyGenerator {
    private final ClusterView view;
    private final String namespace;
    private final Enforcement enforcement;
    private final List<Preset> presets;
    private final PresetResources resources;
    private final List<String> zones;
    private final SteadyState steadyState;
    private final GeneratedNotes notes;

    /** By the name of a stored policy: the workloads without claims that are its members now. */
    private final Map<String, Set<String>> joined = new HashMap<>();

    PolicyGenerator(
            ClusterView view,
            String namespace,
            Enforcement enforcement,
            List<Preset> presets,
            PresetResources resources,
            List<String> zones) {
        this.zones = zones;
        this.view = view;
        this.namespace = namespace;
        this.enforcement = enforcement;
        this.presets = presets;
        this.resources = resources;
        this.steadyState = new SteadyState(view, namespace, presets, resources);
        // Bystanders, such as exporters, only share a database's labels. A stored policy leaves
        // them out by its rules, also where no label could.
        steadyState.dropBystanders(resources);
        this.notes = new GeneratedNotes(view, namespace, steadyState, presets, resources);
    }

    /**
     * Drafts the policies from the steady state, and matches them with the stored ones by their
     * pods. Then it decides about each stored policy without a draft, and about each draft. Drafts
     * that cannot be applied are listed as left out.
     */
    Generation generation() {
        Databases databases = Databases.of(steadyState.in(ClusterView.EMPTY), presets, resources);
        List<PolicyDraft> drafts = PolicyDrafts.of(databases, _ -> true);
        List<PolicyDraft> ready = drafts.stream().filter(PolicyDraft::isReady).toList();
        List<Outcome> outcomes = new ArrayList<>();
        PolicyDrafts.name(ready, view, namespace)
                .forEach(stored -> outcomes.add(withoutDraft(stored, ready)));
        ClusterView onNodes = ready.isEmpty() ? view : steadyState.in(view.onlyNodes());
        ready.forEach(draft -> outcomes.add(of(draft, onNodes)));
        return new Generation(
                outcomes,
                drafts.stream()
                        .filter(draft -> !draft.isReady() && !draft.members().isEmpty())
                        // An operator may be recreating their StatefulSet.
                        .filter(draft ->
                                outcomes.stream()
                                        .flatMap(outcome -> outcome.now().stream())
                                        .noneMatch(other -> draft.hasPodsOf(other.policy())))
                        .map(draft ->
                                new LeftOut(
                                        draft.name(),
                                        draft.members().getFirst(),
                                        draft.whyNot(),
                                        new Workload(draft.members()).size(view) == 1))
                        .toList());
    }

    /** Decides whether a draft replaces its stored policy now, later or not at all. */
    private Outcome of(PolicyDraft draft, ClusterView onNodes) {
        draft.listZones(zones);
        draft.moveBackIf(
                MoveWish.of(view, resources, namespace, draft.members()) != MoveWish.REFUSED);
        draft.fix(onNodes.apply(new Change.PolicyPut(draft.policy())))
                .enforce(enforcement, steadyState.wanted());
        GeneratedState state = notes.of(draft);
        List<String> former =
                formerClaims(
                        draft.selector(),
                        draft.stored().map(DataPlacementPolicy::formerClaims).orElse(List.of()));
        Optional<GeneratedPolicy> wanted =
                Optional.of(
                        new GeneratedPolicy(
                                draft.policy()
                                        .withGeneratedState(state)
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
        List<String> unread = new ArrayList<>(state.unread());
        unread.removeAll(stored.generatedState().orElseThrow().unread());
        boolean shrinks = shrinks(stored, next);
        boolean sizeIsPodCount = !Guesses.isSized(draft.members(), steadyState.wanted());
        // The stored policy stays while the draft may know less: a resource can no longer be
        // listed, a restore is under way, or members that seem gone may still have data.
        if (!unread.isEmpty()
                || awaitsOwners(stored)
                || (shrinks && isLosingMembers(stored))
                || (shrinks && sizeIsPodCount && hasIdleClaims(selector))) {
            return unchangedOutcome(stored, unread);
        }
        // Settings differ between pods during a rolling update, which can look like a guess.
        boolean becomesGuess =
                stored.generatedState().orElseThrow().guess().isEmpty()
                        && (state.guess().isPresent() || guessedRoles(next) > guessedRoles(stored));
        if (becomesGuess && isRolling(selector)) {
            return unchangedOutcome(stored, List.of());
        }
        // A new guess or a lower count of pods may pass, so the change waits.
        if (becomesGuess || (shrinks && sizeIsPodCount)) {
            return later(stored, wanted);
        }
        if (onlyLosesGoals(stored, next) && !hasOutgrownItsGoals(stored, onNodes)) {
            DataPlacementPolicy noted =
                    stored.withGeneratedState(state).with(draft.rules()).withFormerClaims(former);
            wanted = Optional.of(GeneratedPolicy.unchanged(noted, enforcement));
        }
        return new Outcome(stored.name(), Optional.of(stored), wanted, wanted, List.of());
    }

    /**
     * Decides about a stored policy for which no database is found now. It is deleted if another
     * policy has its pods or its database is gone, and held while the database may come back.
     */
    private Outcome withoutDraft(DataPlacementPolicy stored, List<PolicyDraft> ready) {
        LabelSelector selector = stored.spec().selector();
        List<PodState> pods = steadyState.pods(selector);
        // The view does not list a stored policy that a person's policy overrides.
        if (view.policy(namespace, stored.name()) == null
                || pods.stream().anyMatch(this::hasWrittenPolicy)
                || ready.stream().anyMatch(draft -> draft.hasPodsOf(stored))) {
            return gone(stored);
        }
        List<String> unread = notes.unreadNow(stored, pods);
        if (!unread.isEmpty() || awaitsOwners(stored)) {
            return unchangedOutcome(stored, unread);
        }
        if (!pods.isEmpty()) {
            return later(stored, Optional.empty());
        }
        if (notes.hasOwner(stored)) {
            return unchangedOutcome(stored, List.of());
        }
        // The policy had owners and none is left, so its database was deleted.
        if (!stored.generatedState().orElseThrow().owners().isEmpty()) {
            return gone(stored);
        }
        // Only the claims tell whether pods without a known owner come back.
        return hasIdleClaims(selector)
                ? unchangedOutcome(stored, List.of())
                : later(stored, Optional.empty());
    }

    static Outcome gone(DataPlacementPolicy stored) {
        return new Outcome(
                stored.name(), Optional.of(stored), Optional.empty(), Optional.empty(), List.of());
    }

    /** The outcome in which a stored policy stays as it is. */
    private Outcome unchangedOutcome(DataPlacementPolicy stored, List<String> unread) {
        Optional<GeneratedPolicy> same = Optional.of(unchanged(stored));
        return new Outcome(stored.name(), Optional.of(stored), same, same, unread);
    }

    /**
     * The outcome in which a stored policy stays for now, and changes if the namespace stays as it
     * is.
     */
    private Outcome later(DataPlacementPolicy stored, Optional<GeneratedPolicy> then) {
        Optional<GeneratedPolicy> same = Optional.of(unchanged(stored));
        return new Outcome(stored.name(), Optional.of(stored), same, then, List.of());
    }

    private GeneratedPolicy unchanged(DataPlacementPolicy stored) {
        return GeneratedPolicy.unchanged(
                stored.with(stored.rules().admitting(joined.getOrDefault(stored.name(), Set.of())))
                        .withFormerClaims(
                                formerClaims(stored.spec().selector(), stored.formerClaims())),
                enforcement);
    }

    /**
     * Returns the claims that removed members have left behind. Where the operator's resource does
     * not tell, a claim that was noted as such stays one until a pod mounts it.
     */
    private List<String> formerClaims(LabelSelector selector, List<String> before) {
        return steadyState.pods(selector).stream()
                .findFirst()
                .flatMap(steadyState::databaseOf)
                .flatMap(database -> PoolClaims.left(view, resources, database, selector))
                .orElseGet(() ->
                        before.stream()
                                .filter(claim -> view.podsOf(namespace, claim).isEmpty())
                                .toList());
    }

    /**
     * Whether Velero has restored a policy's pods, but not yet their owners. Until then the
     * restored policy knows more than its pods tell.
     */
    private boolean awaitsOwners(DataPlacementPolicy stored) {
        return !stored.generatedState().orElseThrow().owners().isEmpty()
                && !notes.hasOwner(stored)
                && view.pods(namespace, stored.spec().selector()).stream()
                        .anyMatch(pod ->
                                pod.owner().isEmpty()
                                        && pod.labels().containsKey(WellKnown.VELERO_RESTORE));
    }

    /**
     * Whether members of a stored policy are being scaled away, or are stopped and still have their
     * data.
     */
    private boolean isLosingMembers(DataPlacementPolicy stored) {
        ClusterView with = ClusterView.EMPTY.apply(new Change.PolicyPut(stored));
        return steadyState.wanted().loses(with.policy(stored.key()).orElseThrow());
    }

    private boolean hasWrittenPolicy(PodState pod) {
        return view.policiesOf(pod).stream()
                .anyMatch(members -> members.policy().generatedState().isEmpty());
    }

    private boolean hasIdleClaims(LabelSelector selector) {
        return view.idleClaims(namespace).stream()
                .anyMatch(claim -> selector.matches(claim.labels()));
    }

    /**
     * Whether the pods of some selected StatefulSet have different revisions. An operator updates
     * one StatefulSet after the other, and their settings differ meanwhile.
     */
    private boolean isRolling(LabelSelector selector) {
        Map<Object, String> revisions = new HashMap<>();
        return view.pods(namespace, selector).stream()
                .filter(pod -> pod.ordinal().isPresent())
                .anyMatch(pod -> {
                    String own = pod.labels().getOrDefault("controller-revision-hash", "");
                    return !revisions.computeIfAbsent(pod.owner(), _ -> own).equals(own);
                });
    }

    private static long guessedRoles(DataPlacementPolicy policy) {
        return policy.spec().roles().stream()
                .filter(role -> role.uncertain().isPresent() || role.onlyWarns())
                .count();
    }

    /** Whether some role of the stored policy gets a smaller replication factor, or disappears. */
    private static boolean shrinks(DataPlacementPolicy stored, DataPlacementPolicy next) {
        Map<String, Integer> factors = new HashMap<>();
        next.spec().roles().forEach(role -> factors.put(role.name(), role.replication().factor()));
        return stored.spec().roles().stream()
                .anyMatch(
                        role -> factors.getOrDefault(role.name(), 0) < role.replication().factor());
    }

    /**
     * Whether the next policy differs only by fewer or weaker goals. The database is then the same,
     * and the cluster has lost a zone or nodes, so the stored goals stay.
     */
    private static boolean onlyLosesGoals(DataPlacementPolicy stored, DataPlacementPolicy next) {
        return goalStrength(next) < goalStrength(stored)
                && stored.spec().selector().equals(next.spec().selector())
                && stored.spec().domains().equals(next.spec().domains())
                && data(stored).equals(data(next));
    }

    /**
     * Whether the database now has more members than copies, and no racks, so that no spread over
     * zones helps. That is a change of the database, and the goals must follow it.
     */
    private static boolean hasOutgrownItsGoals(DataPlacementPolicy stored, ClusterView onNodes) {
        ClusterView with = onNodes.apply(new Change.PolicyPut(stored));
        return new PolicyReview(with)
                .of(with.policy(stored.key()).orElseThrow()).stream()
                        .anyMatch(
                                finding -> finding.code().equals(PolicyCode.ANY_WITHOUT_RACK.id()));
    }

    /** Counts a policy's goals. A goal that must be possible counts twice. */
    private static long goalStrength(DataPlacementPolicy policy) {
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
