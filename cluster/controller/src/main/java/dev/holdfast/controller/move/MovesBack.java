package dev.holdfast.controller.move;

import dev.holdfast.controller.Reconciler;
import dev.holdfast.controller.event.MoveEventWriter;
import dev.holdfast.controller.move.MoveStep.Wait;
import dev.holdfast.controller.status.MoveNotes;
import dev.holdfast.policy.MoveBack;
import dev.holdfast.policy.MoveBackStatus;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Schedulers;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Moves the members of policies with {@code spec.moveBack}, one of each policy at a time. A move is
 * in the policy's status before its pod is evicted, so a new leader keeps the limits.
 *
 * <p>A move improves a missed goal. Placements are compared by the units that are missing after the
 * worst failure, then by the units in the fullest zone, then by how many zones are that full; racks
 * and nodes likewise. So members never move in circles. A new instance counts {@code after} from
 * its own start.
 *
 * <p>Under a generated policy, a move may also bring a remote member to its copies. That makes no
 * placement worse by this order.
 */
public final class MovesBack extends Reconciler {
    /** The least time between two reconciles of one policy. */
    static final Duration GAP = Duration.ofSeconds(1);

    private final MoveNotes notes;
    private final MoveEvents events;
    private final MoveMetrics metrics;
    private final Supplier<Schedulers> schedulers;

    private final InstantSource clock;

    private final MoveRoom room;
    private final DefaultMoves defaults;
    private final PolicyMoves.Shared shared;
    private final StableNodes nodes = new StableNodes();
    private final Map<String, PolicyMoves> policies = new HashMap<>();

    /** The API server was asked in this round. That ends it, which bounds the requests. */
    private boolean asked;

    private @Nullable Schedulers lastSchedulers;

    MovesBack(
            MoveApi api,
            PresetResources resources,
            MoveNotes notes,
            MoveTimes times,
            Predicate<MoveEventWriter.Event> recorder,
            MeterRegistry registry,
            Supplier<Schedulers> schedulers,
            BooleanSupplier mayWrite,
            LongSupplier nanos,
            InstantSource clock) {
        super("move members back", GAP, mayWrite, nanos);
        this.notes = notes;
        this.events = new MoveEvents(recorder);
        this.metrics = new MoveMetrics(registry);
        this.schedulers = schedulers;

        this.clock = clock;

        this.room = new MoveRoom(api);
        this.defaults = new DefaultMoves(resources, times);
        this.shared = new PolicyMoves.Shared(api, room, defaults, nodes, events, metrics, mayWrite);
    }

    /**
     * Returns the task for a real API server. The caller closes the client.
     *
     * @param resources has the Deployments that are watched
     * @param notes those of the task that writes the statuses
     * @param events for this task alone
     * @param mayWrite asked again just before each eviction
     */
    public static MovesBack of(
            KubernetesClient client,
            PresetResources resources,
            MoveNotes notes,
            MoveTimes times,
            MoveEventWriter events,
            Supplier<Schedulers> schedulers,
            BooleanSupplier mayWrite,
            MeterRegistry registry) {
        return new MovesBack(
                new ApiServerMoves(client),
                resources,
                notes,
                times,
                events::write,
                registry,
                schedulers,
                mayWrite,
                System::nanoTime,
                InstantSource.system());
    }

    @Override
    public void changed(Changed change) {
        if (!change.now().sharesNodesWith(change.before())) {
            nodes.see(change.now(), clock.instant());
        }
        super.changed(change);
    }

    @Override
    protected Collection<String> allKeys(ClusterView view) {
        return policies(view);
    }

    @Override
    protected Collection<String> keysOf(Changed change) {
        return change.policies().stream()
                .filter(key -> policies.containsKey(key) || wanted(change.now(), key) != null)
                .toList();
    }

    /** Null for a policy that is gone, or moves no members. */
    private static @Nullable PolicyMembers wanted(ClusterView view, String key) {
        return view.policy(key)
                .filter(members -> members.policy().spec().moveBack().isPresent())
                .orElse(null);
    }

    @Override
    protected void reset() {
        room.clear();
        policies.keySet().forEach(notes::remove);
        policies.keySet().forEach(defaults::forget);
        policies.clear();
        metrics.clear();
    }

    /** No change of the view tells that the scheduler asks Holdfast again. */
    @Override
    protected void beforeRound(ClusterView view) {
        Schedulers now = schedulers.get();
        if (!now.equals(lastSchedulers)) {
            lastSchedulers = now;
            policies.keySet().forEach(this::enqueue);
        }
    }

    @Override
    protected boolean endsRound() {
        return asked;
    }

    @Override
    protected void afterRound() {
        asked = false;
        events.write();
    }

    @Override
    protected Optional<Duration> reconcile(ClusterView view, String key) {
        @Nullable PolicyMembers members = wanted(view, key);
        if (members == null) {
            policies.remove(key);
            notes.remove(key);
            room.release(key);
            defaults.forget(key);
            metrics.forget(key);
            return Optional.empty();
        }
        Optional<PolicyStatus> stored = notes.stored(key);
        if (stored.isEmpty()) {
            return Optional.of(GAP);
        }
        Instant now = clock.instant();
        MoveBackStatus written = stored.get().moveBack().orElse(MoveBackStatus.NONE);
        PolicyMoves moves =
                policies.computeIfAbsent(key, _ -> new PolicyMoves(shared, written, now));
        MoveBack wanted = members.policy().spec().moveBack().orElseThrow();
        NextMove next = new NextMove(view, members, wanted, schedulers.get(), defaults, now);
        Wait wait = moves.step(next, stored.get());
        asked = moves.takeAsked();
        defaults.note(next, new MoveHistory(moves.history()));
        notes.put(
                key,
                new MoveNotes.Note(
                        wait.state().kind == MoveState.Kind.PROGRESSING,
                        wait.state().name(),
                        wait.message(),
                        moves.history(),
                        moves.aim().filter(_ -> wait.state().kind == MoveState.Kind.PROGRESSING),
                        wait.command()));
        metrics.note(key, wait.state());
        return wait.again();
    }
}
