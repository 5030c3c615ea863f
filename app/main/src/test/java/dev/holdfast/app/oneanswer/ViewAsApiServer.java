package dev.holdfast.app.oneanswer;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.guard.CurrentState;
import dev.holdfast.guard.Ledger;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.facts.HealthSigns;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** An API server that has just what a view has, for the guard's dry runs. */
record ViewAsApiServer(ClusterView view, PresetResources resources) implements CurrentState {
    private static final String VERSION = "1";

    @Override
    public Ledger ledger(String namespace, String policy) {
        return Ledger.empty(namespace, policy);
    }

    @Override
    public Optional<CurrentPod> pod(String namespace, String name) {
        return pods(namespace, pod -> pod.name().equals(name)).stream().findFirst();
    }

    @Override
    public Optional<ReportState> report(String namespace, String name) {
        return Optional.ofNullable(view.report(namespace, name));
    }

    @Override
    public List<CurrentPod> selected(DataPlacementPolicy policy) {
        return pods(policy.namespace(), pod -> policy.spec().selector().matches(pod.labels()));
    }

    @Override
    public List<CurrentPod> unbound(String namespace) {
        return pods(namespace, PodState::isPending);
    }

    private List<CurrentPod> pods(String namespace, Predicate<PodState> wanted) {
        List<PodState> pods = new ArrayList<>();
        view.pods(namespace).forEach(pods::add);
        return pods.stream()
                .filter(wanted)
                .map(pod -> new CurrentPod(pod, VERSION, Optional.empty(), Set.of()))
                .toList();
    }

    @Override
    public Optional<CurrentClaim> claim(String namespace, String name) {
        return Optional.ofNullable(view.claim(namespace, name))
                .map(claim -> new CurrentClaim(claim, VERSION));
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
    public DatabaseFacts facts(ClusterView latest, PolicyMembers policy) {
        return HealthSigns.refreshed(latest, policy, Presets.builtIn(), resources);
    }

    @Override
    public boolean write(Ledger ledger) {
        throw new AssertionError("a dry run wrote a ledger");
    }

    @Override
    public Optional<CurrentPod> touch(CurrentPod pod, String key, String value) {
        throw new AssertionError("a dry run wrote a pod");
    }

    @Override
    public void cancel(String namespace, String claim, Ledger.ClaimEntry entry) {
        throw new AssertionError("a dry run wrote a PVC");
    }
}
