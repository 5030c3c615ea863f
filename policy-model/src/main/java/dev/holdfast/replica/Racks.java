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

/** The database's own racks in one replica group, as numbers, and which choices they leave. */
final class Racks {
    private final RoleContext context;
    private final Replication replication;
    private final GroupSites sites;
    private final Map<String, Integer> numbers = new HashMap<>();

    /** Members that run nowhere and could be in any rack. Each has a number of its own. */
    private final Map<String, Integer> guessed = new HashMap<>();

    Racks(RoleContext context, GroupSites sites) {
        this.context = context;
        this.replication = context.role().replication();
        this.sites = sites;
    }

    void clear() {
        numbers.clear();
        guessed.clear();
    }

    /** The rack of a member on a site; -1 is no site. */
    int of(PodState pod, int site) {
        if (replication.sharing() != Replication.By.Any || replication.rack().isEmpty()) {
            return 0;
        }
        Optional<String> label = replication.rackOf(pod.labels());
        if (label.isPresent()) {
            return number(label);
        }
        if (site >= 0 || isUnlabelled()) {
            return at(site);
        }
        Optional<String> only = onlyRack(pod);
        int rack = number(only.or(() -> Optional.of("?" + pod.name())));
        // Placement compares places and promises nothing, so a guess will do there.
        if (only.isEmpty() && !context.placing()) {
            guessed.put(pod.name(), rack);
        }
        return rack;
    }

    int at(int site) {
        if (isUnlabelled()) {
            return Unit.UNKNOWN;
        }
        int domain = domain();
        return number(domain < 0 ? Optional.of("") : sites.valueAt(domain, site));
    }

    /** Which of these members may hold the same piece of data. */
    ReplicaChoice choice(List<Unit> units, int size, Assume assume) {
        ReplicaChoice choice =
                ReplicaChoice.of(units, size, numbers.size(), replication.rack(), assume);
        return assume == Assume.BEST || guessed.isEmpty() || units.size() <= size
                ? choice
                : choice.withAnyRackFor(guessed.values(), replication.rack().orElseThrow());
    }

    /** What is unknown about the racks of these members, as far as it matters. */
    List<String> unknown(List<Unit> units, int size) {
        if (isUnlabelled()
                && units.size() > size
                && units.stream().anyMatch(unit -> unit.rack() == Unit.UNKNOWN)) {
            Domain domain = context.topology().domains().get(domain());
            return List.of("the racks are unknown, since " + Topology.noNodeHas(domain));
        }
        return tooWellGuessed(units, size).stream()
                .map(pod -> "the rack of " + pod + ", which runs nowhere")
                .toList();
    }

    private boolean isUnlabelled() {
        int domain = replication.sharing() == Replication.By.Any ? domain() : -1;
        return domain >= 0 && context.topology().isUnlabelled(domain);
    }

    /** The members for whom a rack of their own would be better than the truth may be. */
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

    /** The rack of a member that runs nowhere, when its volumes allow just one. */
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
