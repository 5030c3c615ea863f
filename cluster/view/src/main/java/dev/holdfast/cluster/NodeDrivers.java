package dev.holdfast.cluster;

import dev.holdfast.view.NodeState.MissingDrivers;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A pod cannot mount a volume on a node where the volume's CSI driver does not run. This class
 * tracks the drivers that each CSINode lists, and tells which ones a node lacks. A driver counts as
 * missing only on a node that has a CSINode, and only while another node lists it.
 */
final class NodeDrivers {
    private final Map<String, Set<String>> byNode = new HashMap<>();

    /** By driver, how many nodes list it. */
    private final Map<String, Integer> counts = new TreeMap<>();

    private boolean trusted = true;

    /**
     * Sets the drivers of a node. Returns whether other nodes change, too: a driver has its first
     * node, or has lost its last.
     *
     * @param listed null if the node has no CSINode
     */
    boolean put(String node, @Nullable Set<String> listed) {
        Set<String> known = Set.copyOf(counts.keySet());
        @Nullable Set<String> before =
                listed == null ? byNode.remove(node) : byNode.put(node, listed);
        if (before != null) {
            before.forEach(driver -> counts.merge(driver, -1, Integer::sum));
        }
        if (listed != null) {
            listed.forEach(driver -> counts.merge(driver, 1, Integer::sum));
        }
        counts.values().removeIf(count -> count == 0);
        return !known.equals(counts.keySet());
    }

    /** Sets whether the CSINodes can be believed, and returns whether that is a change. */
    boolean trust(boolean now) {
        boolean changed = now != trusted;
        trusted = now;
        return changed;
    }

    MissingDrivers missingOn(String node, long readySince) {
        @Nullable Set<String> own = byNode.get(node);
        return !trusted || own == null || own.size() == counts.size()
                ? MissingDrivers.NONE
                : new MissingDrivers(
                        counts.keySet().stream().filter(driver -> !own.contains(driver)).toList(),
                        readySince);
    }
}
