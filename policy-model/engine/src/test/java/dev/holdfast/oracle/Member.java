package dev.holdfast.oracle;

import java.util.List;
import java.util.Map;

/**
 * One pod with its volumes.
 *
 * @param node where it is bound; empty if nowhere
 * @param kind whether there is a pod at all
 * @param spec of the pod
 */
record Member(
        String name,
        Map<String, String> labels,
        String node,
        boolean ready,
        boolean terminating,
        Kind kind,
        Tree spec,
        List<Volume> volumes) {

    enum Kind {
        POD,
        /** A claim with the members' labels and no pod. */
        CLAIM,
        /** Somebody who should be there, and of whom nothing is known: a voter with data. */
        MISSING
    }

    boolean placed() {
        return !node.isEmpty();
    }

    /** The same member, up on another node; nowhere if that is empty. */
    Member on(String other) {
        return new Member(name, labels, other, true, terminating, kind, spec, volumes);
    }

    /** The same pod, new. */
    Member begun() {
        return new Member(name, labels, node, true, false, kind, spec, volumes);
    }

    Member with(List<Volume> others) {
        return new Member(name, labels, node, ready, terminating, kind, spec, others);
    }
}
