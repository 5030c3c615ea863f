package dev.holdfast.app.stories;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.guard.CurrentState;
import dev.holdfast.guard.Ledger;
import dev.holdfast.guard.MemberOwners;
import dev.holdfast.harness.longhorn.LonghornModel;
import dev.holdfast.harness.longhorn.LonghornObjects;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** What the guard reads and writes. It has one caller at a time, so no write conflicts. */
final class ApiServer implements CurrentState, MemberOwners {
    private final Supplier<ClusterView> view;
    private final BiFunction<ClusterView, PolicyMembers, DatabaseFacts> facts;
    private final Map<String, Ledger> ledgers = new HashMap<>();

    /** The annotations that the guard has written, by the pod's uid. */
    private final Map<String, Map<String, String>> notes = new HashMap<>();

    ApiServer(
            Supplier<ClusterView> view,
            BiFunction<ClusterView, PolicyMembers, DatabaseFacts> facts) {
        this.facts = facts;
        this.view = view;
    }

    private CurrentPod current(PodState pod) {
        Map<String, String> annotations = new HashMap<>(pod.annotations());
        annotations.putAll(notes.getOrDefault(pod.uid(), Map.of()));
        return new CurrentPod(
                pod.with(fields -> fields.annotations = annotations),
                "",
                Optional.empty(),
                pod.namespace().equals(LonghornObjects.NAMESPACE)
                        ? Set.of(LonghornModel.DRIVER)
                        : Set.of());
    }

    @Override
    public Ledger ledger(String namespace, String policy) {
        return ledgers.getOrDefault(policy, Ledger.empty(namespace, policy));
    }

    @Override
    public boolean write(Ledger ledger) {
        ledgers.put(ledger.policy(), ledger);
        return true;
    }

    @Override
    public Optional<CurrentPod> pod(String namespace, String name) {
        return Optional.ofNullable(view.get().pod(namespace, name)).map(this::current);
    }

    @Override
    public List<CurrentPod> selected(DataPlacementPolicy policy) {
        return view.get().pods(policy.namespace(), policy.spec().selector()).stream()
                .map(this::current)
                .toList();
    }

    @Override
    public List<CurrentPod> unbound(String namespace) {
        return view.get().pods(namespace).stream()
                .filter(PodState::isPending)
                .map(this::current)
                .toList();
    }

    @Override
    public Optional<CurrentClaim> claim(String namespace, String name) {
        return Optional.ofNullable(view.get().claim(namespace, name))
                .map(claim -> new CurrentClaim(claim, ""));
    }

    @Override
    public Optional<Owner> statefulSet(String namespace, String name) {
        return Optional.ofNullable(view.get().owner(namespace, name))
                .map(set -> new Owner(set, false, Optional.empty()));
    }

    @Override
    public Optional<CurrentPod> touch(CurrentPod pod, String key, String value) {
        notes.computeIfAbsent(pod.pod().uid(), _ -> new HashMap<>()).put(key, value);
        return Optional.of(current(pod.pod()));
    }

    @Override
    public DatabaseFacts facts(ClusterView latest, PolicyMembers policy) {
        return facts.apply(latest, policy);
    }

    // --- what stories do not have

    @Override
    public Optional<ReportState> report(String namespace, String name) {
        return Optional.empty();
    }

    @Override
    public Optional<CurrentVolume> volume(String name) {
        return Optional.empty();
    }

    @Override
    public Optional<Instant> leaseRenewed(String node) {
        return Optional.empty();
    }

    @Override
    public List<DisruptionBudget> budgets(String namespace) {
        return List.of();
    }

    @Override
    public void cancel(String namespace, String claim, Ledger.ClaimEntry entry) {}

    @Override
    public boolean isDeleted(String namespace) {
        return false;
    }
}
