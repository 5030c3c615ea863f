package dev.holdfast.replica;

import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Replication;
import dev.holdfast.quorum.Assume;
import dev.holdfast.quorum.ReplicaChoice;
import dev.holdfast.quorum.Unit;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Numbers the racks of one replica group, as the database itself sees them. Cassandra and Kafka
 * spread the copies of each piece of data over their racks, so the racks limit which members can
 * hold the same piece.
 *
 * <p>A member's rack comes from a pod label, or else from a failure domain of its node, such as the
 * zone. Racks matter only where the database chooses the holders ({@code by: Any}).
 *
 * <p>A missing member's rack is unknown unless a label or a volume shows it. A goal then holds if
 * it holds for every possible rack, and fails if it fails with the member in a rack of its own. A
 * scheduled pod that has never been Ready may also be in any rack; its goals fail only if they fail
 * with the pod in its node's rack. If no node has the label of the racks' domain, the racks are
 * unknown.
 */
final class Racks {
    private final RoleContext context;
    private final Replication replication;
    private final Assume assume;
    private final GroupSites sites;
    private final Map<String, Integer> numbers = new HashMap<>();

    /**
     * By pod name, the racks of members that do not run and could be in any rack. Each gets a rack
     * of its own.
     */
    private final Map<String, Integer> guessed = new HashMap<>();

    /** The names of the pods that have a node, have not been Ready, and may be in any rack. */
    private final Set<String> starting = new HashSet<>();

    Racks(RoleContext context, Assume assume, GroupSites sites) {
        this.assume = assume;
        this.context = context;
        this.replication = context.role().replication();
        this.sites = sites;
    }

    void clear() {
        numbers.clear();
        guessed.clear();
        starting.clear();
    }

    /**
     * Returns the number of a member's rack.
     *
     * @param site where it runs, as numbered by {@link GroupSites}; -1 for nowhere
     */
    int of(PodState pod, int site) {
        if (replication.sharing() != Replication.By.Any || replication.rack().isEmpty()) {
            return 0;
        }
        Optional<String> label = replication.rackOf(pod.labels());
        if (label.isPresent()) {
            return number(label);
        }
        if (isUnlabelled() || (site >= 0 && (assume == Assume.BEST || !mayHaveMoved(pod)))) {
            return at(site);
        }
        if (site >= 0) {
            starting.add(pod.name());
        }
        Optional<String> only = onlyRack(pod);
        int rack = number(only.or(() -> Optional.of("?" + pod.name())));
        // Placement compares places and promises nothing, so a guess will do there.
        if (only.isEmpty() && !context.placing()) {
            guessed.put(pod.name(), rack);
        }
        return rack;
    }

    /**
     * Whether a member has yet to start on its node, and may have come from another rack. Until it
     * starts, the database places data by the member's earlier rack.
     */
    private boolean mayHaveMoved(PodState pod) {
        return pod.past() == PodState.Past.NEVER_READY
                && !context.placing()
                && domain() >= 0
                && !UsableNodes.volumesFixNode(context.view(), pod)
                && onlyRack(pod).isEmpty();
    }

    int at(int site) {
        if (isUnlabelled()) {
            return Unit.UNKNOWN;
        }
        int domain = domain();
        return number(domain < 0 ? Optional.of("") : sites.valueAt(domain, site));
    }

    /** Returns which sets of these members may hold the same piece of data. */
    ReplicaChoice choice(List<Unit> units, int size) {
        return choice(units, size, assume);
    }

    private ReplicaChoice choice(List<Unit> units, int size, Assume assume) {
        ReplicaChoice choice =
                ReplicaChoice.of(units, size, numbers.size(), replication.rack(), assume);
        return assume == Assume.BEST || guessed.isEmpty() || units.size() <= size
                ? choice
                : choice.withAnyRackFor(guessed.values(), replication.rack().orElseThrow());
    }

    /** Returns a clause for each unknown rack that could change an answer. */
    List<String> unknown(List<Unit> units, int size) {
        if (isUnlabelled()
                && units.size() > size
                && units.stream().anyMatch(unit -> unit.rack() == Unit.UNKNOWN)) {
            Domain domain = context.topology().domains().get(domain());
            return List.of("the racks are unknown, since " + Topology.noNodeHas(domain));
        }
        return Stream.concat(
                        tooWellGuessed(units, size).stream(),
                        units.size() > size ? starting.stream() : Stream.empty())
                .distinct()
                .map(pod ->
                        "the rack of "
                                + pod
                                + (starting.contains(pod)
                                        ? ", which has not started on its node"
                                        : ", which runs nowhere"))
                .toList();
    }

    private boolean isUnlabelled() {
        int domain = replication.sharing() == Replication.By.Any ? domain() : -1;
        return domain >= 0 && context.topology().isUnlabelled(domain);
    }

    /** Returns the members whose guessed rack makes the group look better than it may be. */
    private Set<String> tooWellGuessed(List<Unit> units, int size) {
        if (guessed.isEmpty()) {
            return Set.of();
        }
        ReplicaChoice worst = choice(units, size, Assume.WORST);
        ReplicaChoice best = choice(units, size, Assume.BEST);
        return worst.least() == best.least() && worst.most() == best.most()
                ? Set.of()
                : guessed.keySet();
    }

    private int domain() {
        return replication.rack().flatMap(rack -> context.domain(rack.domain())).orElse(-1);
    }

    private int number(Optional<String> name) {
        return name.map(known -> numbers.computeIfAbsent(known, _ -> numbers.size()))
                .orElse(Unit.UNKNOWN);
    }

    /** Returns the rack of a member that does not run, if its volumes allow only one. */
    private Optional<String> onlyRack(PodState pod) {
        Topology topology = context.topology();
        int domain = domain();
        if (domain < 0 || domain == topology.labelled()) {
            return Optional.empty();
        }
        List<NodeAffinity> affinities = UsableNodes.volumeAffinities(context.view(), pod);
        Optional<String> emptyZone =
                domain == 0 ? UsableNodes.emptyZone(topology, affinities) : Optional.empty();
        if (emptyZone.isPresent()) {
            return emptyZone;
        }
        Set<Integer> values = new HashSet<>();
        for (int node : UsableNodes.matching(context, affinities, _ -> true)) {
            values.add(topology.value(domain, node));
        }
        return values.size() == 1 && !values.contains(Topology.UNKNOWN)
                ? Optional.of(topology.name(domain, values.iterator().next()))
                : Optional.empty();
    }
}
