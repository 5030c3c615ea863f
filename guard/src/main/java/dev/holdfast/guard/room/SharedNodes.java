package dev.holdfast.guard.room;

import dev.holdfast.fit.Occupant;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the bindings to nodes that two schedulers want at once. What cannot be read refuses
 * nothing. Safe for concurrent use.
 */
public final class SharedNodes {
    /** For so long the other scheduler may go first. */
    static final Duration YIELD = Duration.ofSeconds(1);

    private static final int LOOKS = 20;

    /** By then a binding that was let through is stored, or has failed. */
    static final Duration IN_FLIGHT = Duration.ofSeconds(2);

    private final UnboundPods unbound;
    private final ClearedRoom cleared;
    private final Pods current;
    private final InstantSource time;
    private final Consumer<Duration> sleep;

    /** Bindings that were let through, and that a list may not show yet; by the pod's uid. */
    private final Map<String, Passed> passed = new HashMap<>();

    private record Passed(Occupant pod, String node, Instant until) {}

    /** The pods as the API server has them now. */
    public interface Pods {
        /** Empty if there is none of this name. */
        Optional<Occupant> named(String namespace, String name) throws IOException;

        /** Those of a node that have not ended. */
        List<Occupant> on(String node) throws IOException;
    }

    /**
     * A scheduler's request.
     *
     * @param uid empty when it does not say
     * @param ours whether it is to be judged as one of our scheduler
     */
    public record Binding(String namespace, String name, String uid, NodeState node, boolean ours) {
        String key() {
            return namespace + "/" + name;
        }
    }

    /**
     * @param sleep blocks the calling thread
     */
    public SharedNodes(
            UnboundPods unbound,
            ClearedRoom cleared,
            Pods current,
            InstantSource time,
            Consumer<Duration> sleep) {
        this.unbound = unbound;
        this.cleared = cleared;
        this.current = current;
        this.time = time;
        this.sleep = sleep;
    }

    /** Whether {@link #refusal} may have anything to say. This reads nothing. */
    public boolean concerns(Binding binding) {
        return !holdsOn(binding.node, !binding.ours).isEmpty()
                || (binding.ours && unbound.isContested(binding.key()));
    }

    /** Why the pod must not be bound now. It may block for {@link #YIELD} and three reads. */
    public Optional<ReasonCode> refusal(Binding binding) {
        try {
            Optional<Occupant> pod = unbound.find(binding.key(), binding.uid);
            if (pod.isEmpty()) {
                pod = current.named(binding.namespace, binding.name);
            }
            return pod.isEmpty() || unbound.isOurs(pod.get()) != binding.ours
                    ? Optional.empty()
                    : refusal(binding, pod.get());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private Optional<ReasonCode> refusal(Binding binding, Occupant pod) throws IOException {
        NodeState node = binding.node;
        boolean contested = binding.ours && unbound.isContested(binding.key());
        // Before the list, so that a pod that is bound meanwhile is in one of the two.
        List<Occupant> rivals = contested ? unbound.rivals() : List.of();
        List<ClearedRoom.Hold> holds = holdsOn(node, !binding.ours);
        List<Occupant> there = current.on(node.name());
        if (contested && yieldTo(rivals, pod, node, withPassed(pod, node, there))) {
            holds = holdsOn(node, false);
            there = current.on(node.name());
        }
        return decide(binding, pod, contested, holds, there);
    }

    /** Waits for the pods of others that want the same room; returns whether there were any. */
    private boolean yieldTo(
            List<Occupant> waiting, Occupant pod, NodeState node, List<Occupant> there) {
        boolean held =
                holdsOn(node, true).stream().anyMatch(hold -> hold.pod().uid().equals(pod.uid()));
        List<Occupant> rivals =
                waiting.stream()
                        .filter(other ->
                                !(held && other.priority() < pod.priority())
                                        && other.mayUse(node)
                                        && other.fits(node, there))
                        .toList();
        if (!pod.fits(node, there) || pod.fits(node, union(there, rivals.stream()))) {
            return false;
        }
        for (int look = 0; look < LOOKS && rivals.stream().anyMatch(this::stillWaits); look++) {
            sleep.accept(YIELD.dividedBy(LOOKS));
        }
        return true;
    }

    private boolean stillWaits(Occupant pod) {
        return unbound.find(pod.pod().key(), pod.uid()).isPresent();
    }

    /** One after the other: pods that each fit alone may not fit together. */
    private synchronized Optional<ReasonCode> decide(
            Binding binding,
            Occupant pod,
            boolean contested,
            List<ClearedRoom.Hold> holds,
            List<Occupant> listed) {
        List<Occupant> there = withPassed(pod, binding.node, listed);
        if (takesClearedRoom(pod, binding.node, holds, there)) {
            return Optional.of(ReasonCode.ROOM_CLEARED);
        }
        if (contested && !pod.fits(binding.node, there)) {
            unbound.refused(binding.key());
            return Optional.of(ReasonCode.ROOM_TAKEN);
        }
        passed.put(pod.uid(), new Passed(pod, binding.node.name(), time.instant().plus(IN_FLIGHT)));
        return Optional.empty();
    }

    private synchronized List<Occupant> withPassed(
            Occupant pod, NodeState node, List<Occupant> listed) {
        passed.remove(pod.uid());
        passed.values().removeIf(each -> time.instant().isAfter(each.until));
        return union(
                listed,
                passed.values().stream()
                        .filter(each -> each.node.equals(node.name()))
                        .map(Passed::pod));
    }

    /**
     * The nodes whose room others have cleared, and on which a pod of ours would take it. This goes
     * by the last read of each node, and does not block.
     *
     * @param asked is called only while others hold room
     * @param victims the UIDs of the pods that it would preempt
     */
    public Set<String> closedTo(
            ClusterView view, Supplier<Optional<Occupant>> asked, Set<String> victims) {
        Map<String, List<ClearedRoom.Hold>> byNode =
                cleared.holds(false).stream()
                        .filter(ClearedRoom.Hold::waits)
                        .collect(Collectors.groupingBy(ClearedRoom.Hold::node));
        Optional<Occupant> pod =
                byNode.isEmpty() ? Optional.empty() : asked.get().filter(unbound::isOurs);
        Set<String> closed = new HashSet<>();
        byNode.forEach((name, holds) -> {
            @Nullable NodeState node = view.node(name);
            if (pod.isPresent()
                    && node != null
                    && takesClearedRoom(
                            pod.get(),
                            node,
                            holds,
                            holds.getFirst().there().stream()
                                    .filter(each -> !victims.contains(each.uid()))
                                    .toList())) {
                closed.add(name);
            }
        });
        return closed;
    }

    /** At equal priority our pod gives way, as it would in one kube-scheduler. */
    private boolean takesClearedRoom(
            Occupant pod, NodeState node, List<ClearedRoom.Hold> holds, List<Occupant> there) {
        List<Occupant> before =
                holds.stream()
                        .filter(hold ->
                                hold.waits()
                                        || there.stream()
                                                .anyMatch(each ->
                                                        each.uid().equals(hold.pod().uid())))
                        .map(ClearedRoom.Hold::pod)
                        .filter(other ->
                                other.priority() > pod.priority()
                                        || (other.priority() == pod.priority()
                                                && unbound.isOurs(pod)))
                        .toList();
        List<Occupant> then = union(before, there.stream().filter(each -> !each.leaves()));
        return before.stream()
                .anyMatch(other ->
                        pod.keepsOut(
                                other,
                                node,
                                then.stream()
                                        .filter(each -> !each.uid().equals(other.uid()))
                                        .toList()));
    }

    private List<ClearedRoom.Hold> holdsOn(NodeState node, boolean ours) {
        return cleared.holds(ours).stream()
                .filter(hold -> hold.node().equals(node.name()))
                .toList();
    }

    private static List<Occupant> union(List<Occupant> some, Stream<Occupant> more) {
        Set<String> seen = new HashSet<>();
        return Stream.concat(some.stream(), more).filter(each -> seen.add(each.uid())).toList();
    }
}
