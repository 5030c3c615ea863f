package dev.holdfast.move;

import dev.holdfast.view.PodState;
import java.util.List;

/**
 * A member that may be evicted now, and whose next pod is better placed.
 *
 * @param from its node
 * @param to every node that kube-scheduler may choose, the best first; never empty
 */
public record Move(PodState pod, String from, List<String> to, Aim aim) implements MoveAnswer {
    /** What a move is for. */
    public enum Aim {
        /** It improves a failing goal. */
        GOAL,
        /** It brings a remote member to a copy of its volumes, and makes no goal worse. */
        COPIES
    }

    public Move {
        to = List.copyOf(to);
    }

    /** Creates a move for a goal. */
    public Move(PodState pod, String from, List<String> to) {
        this(pod, from, to, Aim.GOAL);
    }
}
