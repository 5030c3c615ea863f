package dev.holdfast.status;

import dev.holdfast.policy.DomainValue;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeClasses;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the zones, racks and nodes that are down and keep members of a role from running. */
final class DownDomains {
    private final RoleContext context;
    private final Topology topology;

    /** For each labelled domain, the values that have nodes and no Ready one. */
    private final List<BitSet> down = new ArrayList<>();

    /** The values of the outermost domain that have a Ready node. */
    private final BitSet up = new BitSet();

    private DownDomains(RoleContext context) {
        this.context = context;
        this.topology = context.topology();
        NodeClasses classes = context.view().classes(context.policy().policy());
        for (int domain = 0; domain < topology.labelled(); domain++) {
            down.add(withoutReadyNode(classes, domain));
        }
    }

    /**
     * Each as the outermost value that is down as a whole, sorted.
     *
     * @param missing members that have no pod
     */
    static List<DomainValue> of(RoleContext context, Collection<PodState> missing) {
        return context.view().allReady() ? List.of() : new DownDomains(context).find(missing);
    }

    private BitSet withoutReadyNode(NodeClasses classes, int domain) {
        BitSet values = new BitSet();
        BitSet ready = domain == 0 ? up : new BitSet();
        for (int nodeClass = 0; nodeClass < classes.count(); nodeClass++) {
            if (classes.nodes(nodeClass).length > 0 && classes.cell(nodeClass) >= 0) {
                int value = topology.valueOfCell(domain, classes.cell(nodeClass));
                (classes.condition(nodeClass).ready() ? ready : values).set(value);
            }
        }
        values.andNot(ready);
        return topology.isUnlabelled(domain) ? new BitSet() : values;
    }

    private List<DomainValue> find(Collection<PodState> missing) {
        Set<DomainValue> found = new TreeSet<>(Comparator.comparing(DomainValue::id));
        List<PodState> waiting = new ArrayList<>(missing);
        BitSet occupied = new BitSet();
        for (PodState pod : context.members().all().values()) {
            int node = pod.node().map(context.view()::nodeId).orElse(-1);
            if (node < 0) {
                waiting.add(pod);
            } else if (!context.isAlive(node)) {
                found.add(around(node, pod.node().orElseThrow()));
            } else if (!down.isEmpty() && topology.value(0, node) >= 0) {
                occupied.set(topology.value(0, node));
            }
        }
        if (!down.isEmpty()) {
            waiting.forEach(pod ->
                    awaited(pod, occupied).stream().forEach(zone -> found.add(named(0, zone))));
        }
        return List.copyOf(found);
    }

    /**
     * The zones that a member without a node waits for: Kubernetes deletes the pods of a fenced
     * zone. A volume ties it to its own. Without one it waits only if all other zones have a
     * member.
     */
    private BitSet awaited(PodState pod, BitSet occupied) {
        BitSet zones = new BitSet();
        List<NodeAffinity> volumes = UsableNodes.volumeAffinities(context.view(), pod);
        if (volumes.isEmpty()) {
            return up.stream().allMatch(occupied::get) ? down.getFirst() : zones;
        }
        for (int node : context.view().matching(volumes.getFirst())) {
            int zone = topology.value(0, node);
            if (zone < 0 || !down.getFirst().get(zone)) {
                return new BitSet();
            }
            zones.set(zone);
        }
        return zones;
    }

    private DomainValue around(int node, String name) {
        for (int domain = 0; domain < down.size(); domain++) {
            int value = topology.value(domain, node);
            if (value >= 0 && down.get(domain).get(value)) {
                return named(domain, value);
            }
        }
        return DomainValue.node(name);
    }

    private DomainValue named(int domain, int value) {
        return new DomainValue(topology.domains().get(domain).name(), topology.name(domain, value));
    }
}
