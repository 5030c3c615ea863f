package dev.holdfast.controller.move;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.status.MoveNotes;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The leader's real task for moves, for a simulated cluster whose webhooks work and in which
 * nothing else runs.
 */
public final class MovingLeader {
    private final MoveNotes notes = new MoveNotes();
    private final MovesBack task;
    private ClusterView told = ClusterView.EMPTY;

    /** Evicts a pod, or tries that. Returns the refusal, if there is one. */
    public interface Evictor {
        Optional<String> evict(PodState pod, boolean dryRun);
    }

    public MovingLeader(InstantSource clock, Evictor evictor) {
        task =
                new MovesBack(
                        new Api(evictor),
                        PresetResources.NONE,
                        notes,
                        MoveTimes.USUAL,
                        _ -> true,
                        new SimpleMeterRegistry(),
                        () -> Schedulers.of(WellKnown.SCHEDULER),
                        () -> true,
                        () -> clock.millis() * 1_000_000,
                        clock);
    }

    private record Api(Evictor evictor) implements MoveApi {
        @Override
        public List<PodState> podsOn(String node) {
            return List.of();
        }

        @Override
        public List<PodState> podsWith(Map<String, String> labels) {
            return List.of();
        }

        @Override
        public boolean rollsOut(String namespace, String statefulSet) {
            return false;
        }

        @Override
        public boolean drains(Instant now) {
            return false;
        }

        @Override
        public Optional<String> evict(PodState pod, boolean dryRun) {
            return evictor.evict(pod, dryRun);
        }
    }

    /** Stores the statuses of a namespace's policies, and runs one round. */
    public void round(ClusterView view, String namespace) {
        view.policies(namespace).forEach(members -> store(members.policy()));
        if (!told.equals(view)) {
            task.changed(new LeaderTask.Changed(told, view, Set.of(), Set.of(namespace), Set.of()));
            told = view;
        }
        task.lead(view);
    }

    private void store(DataPlacementPolicy policy) {
        Optional<String> none = Optional.empty();
        List<PolicyStatus.Condition> conditions =
                Stream.of("AdmissionReady", "Ready")
                        .map(type ->
                                new PolicyStatus.Condition(
                                        type,
                                        PolicyStatus.Condition.Status.True,
                                        Optional.empty(),
                                        "",
                                        "",
                                        ""))
                        .toList();
        notes.stored(
                policy.key(),
                Optional.of(
                        new PolicyStatus(
                                policy.generation(),
                                none,
                                Optional.empty(),
                                none,
                                none,
                                none,
                                none,
                                List.of(),
                                conditions,
                                List.of(),
                                notes.of(policy.key()).map(MoveNotes.Note::history))));
    }

    /** Returns what the condition {@code MovingBack} of a policy says. */
    public Optional<MoveNotes.Note> note(String policy) {
        return notes.of(policy);
    }
}
