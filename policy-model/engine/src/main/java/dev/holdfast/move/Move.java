package dev.holdfast.move;

import dev.holdfast.view.PodState;
import java.util.List;

/**
 * A member that may be evicted now, and whose next pod improves a failing goal.
 *
 * @param from its node
 * @param to every node that kube-scheduler may choose, the best first; never empty
 */
public record Move(PodState pod, String from, List<String> to) implements MoveAnswer {
    public Move {
        to = List.copyOf(to);
    }
}
