package dev.holdfast.guard;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.guard.CurrentState.CurrentClaim;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import dev.holdfast.view.storage.AccessModes;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An API server in memory: pods, claims, volumes and ledgers with versions. In a story every call
 * is one step, and the reply to one call may be lost. For the others that is the same as a crash of
 * who called.
 */
class SharedState implements CurrentState {
    /** The namespace of a storage system. */
    static final String STORAGE = "storage";

    static final Instant NOW = Instant.ofEpochSecond(1_000_000);

    private final @Nullable Interleavings steps;
    private final Map<String, Ledger> ledgers = new HashMap<>();
    private final Map<String, Ledger> before = new HashMap<>();
    private final Map<List<Object>, Optional<Ledger>> stuck = new HashMap<>();
    private final Map<String, CurrentPod> pods = new HashMap<>();
    private final Map<String, CurrentClaim> claims = new HashMap<>();
    private final Map<String, CurrentVolume> volumes = new HashMap<>();
    private ClusterView view;
    private int version;
    private boolean lost;

    final List<DisruptionBudget> budgets = new ArrayList<>();

    /** When the Leases of nodes were renewed. */
    final Map<String, Instant> leases = new ConcurrentHashMap<>();

    /** What was asked, in order. */
    final List<String> calls = Collections.synchronizedList(new ArrayList<>());

    /** One that always answers, at once. */
    SharedState(ClusterView view) {
        this(null, view);
    }

    SharedState(@Nullable Interleavings steps, ClusterView view) {
        this.steps = steps;
        this.view = view;
        view.forEachPod(pod -> pods.put(pod.name(), current(pod)));
        view.claims("ns")
                .forEach(claim -> claims.put(claim.name(), new CurrentClaim(claim, next())));
    }

    /** An instance that decides on its caller's thread, so many seconds after {@link #NOW}. */
    Guard guard(int second) {
        return guard(second, Runnable::run);
    }

    Guard guard(int second, Executor threads) {
        return new Guard(
                this,
                UnaryOperator.identity(),
                InstantSource.fixed(NOW.plusSeconds(second)),
                threads);
    }

    /** What an instance says about the eviction of a member. */
    Verdict evict(ClusterView seen, String pod, int second) throws IOException {
        return Guard.await(guard(second).evict(seen, "ns", pod, "", false));
    }

    /** Storage systems' pods serve copies of all volumes. */
    private CurrentPod current(PodState pod) {
        boolean storage = pod.namespace().equals(STORAGE);
        return new CurrentPod(
                pod, next(), Optional.empty(), storage ? Set.of(SmallCluster.DRIVER) : Set.of());
    }

    private String next() {
        return String.valueOf(++version);
    }

    /** Everything as it is in truth. */
    ClusterView view() {
        return view;
    }

    private void step() {
        if (steps != null) {
            steps.step();
        }
    }

    private <T> T call(String what, Supplier<T> call) throws IOException {
        step();
        calls.add(what);
        T reply = call.get();
        if (steps != null && !lost && steps.choose(2) == 1) {
            lost = true;
            throw new IOException("the reply is lost");
        }
        return reply;
    }

    /** As it is stored, without a step. */
    Ledger stored(String policy) {
        return ledgers.getOrDefault(policy, Ledger.empty("ns", policy));
    }

    @Override
    public Ledger ledger(String namespace, String policy) throws IOException {
        return call("ledger " + policy, () -> stored(policy));
    }

    /**
     * The last one; or for an actor whose watch is silent, the one before the last when it first
     * asked.
     */
    @Override
    public Ledger recentLedger(String namespace, String policy) throws IOException {
        @Nullable Ledger old = before.get(policy);
        return stuck.computeIfAbsent(
                        List.of(Thread.currentThread(), policy),
                        _ ->
                                Optional.ofNullable(old)
                                        .filter(_ -> steps != null && steps.choose(2) == 1))
                .orElseGet(() -> stored(policy));
    }

    @Override
    public boolean write(Ledger ledger) throws IOException {
        return call(
                "write " + ledger.policy(),
                () -> {
                    boolean current = ledger.version().equals(stored(ledger.policy()).version());
                    if (current) {
                        store(ledger);
                    }
                    return current;
                });
    }

    void store(Ledger ledger) {
        before.put(ledger.policy(), stored(ledger.policy()));
        ledgers.put(
                ledger.policy(),
                new Ledger(
                        ledger.namespace(),
                        ledger.policy(),
                        next(),
                        ledger.members(),
                        ledger.claims()));
    }

    @Override
    public Optional<CurrentPod> pod(String namespace, String name) throws IOException {
        return call("pod " + name, () -> Optional.ofNullable(pods.get(name)));
    }

    @Override
    public Optional<ReportState> report(String namespace, String name) throws IOException {
        return call("report " + name, () -> Optional.ofNullable(view.report(namespace, name)));
    }

    @Override
    public List<CurrentPod> selected(DataPlacementPolicy policy) throws IOException {
        return list(pod ->
                pod.namespace().equals(policy.namespace())
                        && policy.spec().selector().matches(pod.labels()));
    }

    @Override
    public List<CurrentPod> unbound(String namespace) throws IOException {
        return list(pod -> pod.namespace().equals(namespace) && pod.node().isEmpty());
    }

    private List<CurrentPod> list(Predicate<PodState> test) throws IOException {
        return call(
                "list", () -> pods.values().stream().filter(pod -> test.test(pod.pod())).toList());
    }

    @Override
    public Optional<CurrentClaim> claim(String namespace, String name) throws IOException {
        return call("claim " + name, () -> Optional.ofNullable(claims.get(name)));
    }

    @Override
    public Optional<CurrentVolume> volume(String name) throws IOException {
        return call("volume " + name, () -> Optional.of(storedVolume(name)));
    }

    private CurrentVolume storedVolume(String name) {
        return volumes.computeIfAbsent(name, _ -> new CurrentVolume("", next()));
    }

    /** No step: no story changes a Lease. */
    @Override
    public Optional<Instant> leaseRenewed(String node) {
        calls.add("lease " + node);
        return Optional.ofNullable(leases.get(node));
    }

    @Override
    public List<DisruptionBudget> budgets(String namespace) throws IOException {
        return call("budgets", () -> List.copyOf(budgets));
    }

    @Override
    public Optional<CurrentPod> touch(CurrentPod pod, String key, String value) throws IOException {
        return call(
                "touch",
                () ->
                        Optional.ofNullable(pods.get(pod.pod().name()))
                                .filter(stored -> stored.version().equals(pod.version()))
                                .map(stored ->
                                        put(
                                                stored.pod()
                                                        .with(fields -> {
                                                            fields.annotations =
                                                                    new HashMap<>(
                                                                            fields.annotations);
                                                            fields.annotations.put(key, value);
                                                        }))));
    }

    @Override
    public void cancel(String namespace, String claim, Ledger.ClaimEntry entry) throws IOException {
        var _ =
                call(
                        "cancel",
                        () -> {
                            if (entry.version().equals(version(claim, entry.volume()))) {
                                if (entry.volume().isEmpty()) {
                                    put(requireNonNull(claims.get(claim)).claim());
                                } else {
                                    volumes.put(entry.volume(), new CurrentVolume("", next()));
                                }
                            }
                            return true;
                        });
    }

    private String version(String claim, String volume) {
        return volume.isEmpty()
                ? requireNonNull(claims.get(claim)).version()
                : storedVolume(volume).version();
    }

    CurrentPod put(PodState pod) {
        CurrentPod changed = current(pod);
        pods.put(pod.name(), changed);
        view = view.apply(new Change.PodPut(pod));
        return changed;
    }

    void put(ClaimState claim) {
        claims.put(claim.name(), new CurrentClaim(claim, next()));
        view = view.apply(new Change.ClaimPut(claim));
    }

    /**
     * Binds a pod as the API server does if the webhook allowed it, maybe much later. It is not
     * Ready yet.
     */
    void bind(String name, String node, Verdict verdict) {
        if (verdict
                instanceof Verdict.Allowed(PodState allowed, String onVersion, List<String> _)) {
            step();
            @Nullable CurrentPod pod = pods.get(name);
            if (pod != null
                    && pod.pod().uid().equals(allowed.uid())
                    && pod.pod().node().isEmpty()
                    && pod.version().equals(onVersion)) {
                put(pod.pod().with(fields -> fields.node = Optional.of(node)));
            }
        }
    }

    /** What a scheduler is about to write for a claim. */
    VolumeChoice choice(String claim, VolumeChoice.Target target) {
        String volume = target instanceof VolumeChoice.OfVolume(String name) ? name : "";
        return new VolumeChoice(
                "ns",
                claim,
                requireNonNull(claims.get(claim)).claim().uid(),
                target,
                version(claim, volume));
    }

    /** Writes a choice as the API server does unless the webhook refused it, maybe much later. */
    void write(VolumeChoice choice, Verdict verdict) {
        if (!(verdict instanceof Verdict.Allowed || verdict instanceof Verdict.NotAsked)) {
            return;
        }
        step();
        if (choice.version().equals(version(choice.claim(), choice.volume()))) {
            switch (choice.target()) {
                case VolumeChoice.OfNode(String node) ->
                        put(requireNonNull(claims.get(choice.claim())).claim().selecting(node));
                case VolumeChoice.OfVolume(String name) ->
                        volumes.put(name, new CurrentVolume(choice.uid(), next()));
            }
        }
    }

    /** A provisioner gives up, and takes the selected node off the claim. */
    void withdraw(String name) {
        step();
        ClaimState claim = requireNonNull(claims.get(name)).claim();
        if (claim.selectedNode().isPresent()) {
            put(
                    new ClaimState(
                            "ns",
                            name,
                            claim.uid(),
                            claim.labels(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            false,
                            0,
                            AccessModes.ONE_NODE,
                            false,
                            ClaimState.Request.UNKNOWN));
        }
    }

    /** The selected nodes of claims, and the names of reserved volumes. */
    List<String> places() {
        List<String> places = new ArrayList<>();
        claims.values().forEach(claim -> claim.claim().selectedNode().ifPresent(places::add));
        volumes.forEach((name, volume) -> {
            if (!volume.claimUid().isEmpty()) {
                places.add(name);
            }
        });
        return places;
    }

    /** Deletes a pod, which nobody recreates. */
    void delete(String name) {
        step();
        pods.remove(name);
        view = view.apply(new Change.PodGone("ns", name));
    }

    /**
     * Deletes a pod, maybe long after the webhook allowed it; its controller recreates it at once.
     */
    void remake(String name, String uid) {
        step();
        CurrentPod old = requireNonNull(pods.get(name));
        if (old.pod().uid().equals(uid)) {
            put(
                    old.pod()
                            .with(pod -> {
                                pod.uid = uid + "'";
                                pod.node = Optional.empty();
                                pod.ready = false;
                            }));
        }
    }
}
