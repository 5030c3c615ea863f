package dev.holdfast.admission;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.guard.ControllerEvictions;
import dev.holdfast.guard.CurrentState;
import dev.holdfast.guard.CurrentState.CurrentClaim;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.Ledger;
import dev.holdfast.guard.MemberOwners;
import dev.holdfast.guard.Refusal;
import dev.holdfast.guard.Restarts;
import dev.holdfast.guard.ScaleDowns;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.ViewState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/** An API server with one ledger, and the pods and claims of a view. */
class MemoryState implements CurrentState, MemberOwners {
    static final Instant NOW = Instant.parse("2026-12-17T12:00:00Z");
    static final Duration PATIENCE = Duration.ofSeconds(29);

    /** The annotations that every pod has. */
    final Map<String, String> annotations = new HashMap<>();

    final List<Refusal> refusals = new ArrayList<>();
    ClusterView view;
    Ledger ledger = Ledger.empty("ns", "p");

    /** Runs the guard's turns. */
    Executor threads = Runnable::run;

    MemoryState(ClusterView view) {
        this.view = view;
    }

    private GuardCalls calls() {
        return new GuardCalls(() -> new ViewState.Ready(view), refusals::add);
    }

    private Guard guard() {
        return new Guard(this, UnaryOperator.identity(), InstantSource.fixed(NOW), threads);
    }

    GuardWebhooks hooks() {
        return new GuardWebhooks(
                calls(),
                guard(),
                new ControllerEvictions(
                        _ -> List.of(),
                        () -> Schedulers.of(WellKnown.SCHEDULER),
                        true,
                        InstantSource.system()));
    }

    WorkloadWebhooks workloads() {
        return new WorkloadWebhooks(
                calls(),
                guard(),
                new Restarts(guard(), this, this, _ -> {}),
                new ScaleDowns(this, this),
                Set.of(),
                InstantSource.fixed(NOW));
    }

    @Override
    public Ledger ledger(String namespace, String policy) throws IOException {
        return ledger;
    }

    @Override
    public boolean write(Ledger written) {
        ledger = written;
        return true;
    }

    private CurrentPod current(PodState pod) {
        return new CurrentPod(pod, "1", Exemption.of(annotations), Set.of());
    }

    @Override
    public Optional<CurrentPod> pod(String namespace, String name) {
        return Optional.ofNullable(view.pod(namespace, name)).map(this::current);
    }

    @Override
    public Optional<ReportState> report(String namespace, String name) {
        return Optional.ofNullable(view.report(namespace, name));
    }

    @Override
    public List<CurrentPod> selected(DataPlacementPolicy policy) {
        return view.pods(policy.namespace()).stream().map(this::current).toList();
    }

    @Override
    public List<CurrentPod> unbound(String namespace) {
        return view.pods(namespace).stream()
                .filter(PodState::isPending)
                .map(this::current)
                .toList();
    }

    @Override
    public Optional<CurrentClaim> claim(String namespace, String name) {
        return Optional.ofNullable(view.claim(namespace, name))
                .map(claim -> new CurrentClaim(claim, "1"));
    }

    @Override
    public Optional<CurrentVolume> volume(String name) {
        return Optional.of(new CurrentVolume("", "1"));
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
    public Optional<CurrentPod> touch(CurrentPod pod, String key, String value) {
        throw new AssertionError("no pod is let onto two nodes here");
    }

    @Override
    public void cancel(String namespace, String claim, Ledger.ClaimEntry entry) {
        throw new AssertionError("no PVC is let onto two nodes here");
    }

    @Override
    public Optional<Owner> statefulSet(String namespace, String name) {
        return Optional.ofNullable(view.owner(namespace, name))
                .map(set -> new Owner(set, false, Optional.empty()));
    }

    @Override
    public boolean isDeleted(String namespace) {
        return false;
    }
}
