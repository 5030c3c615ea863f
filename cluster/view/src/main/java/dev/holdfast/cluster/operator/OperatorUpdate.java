package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.update.Replacement;
import dev.holdfast.cluster.update.StoredComparison;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.manifest.PodUpdate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Works out which running members of one database its operator replaces, and in which order. {@link
 * OperatorPlan} tells it of each member. For one thread.
 */
final class OperatorUpdate {
    /** How an operator replaces pods. */
    enum Order {
        /** One by one, and only while every member that has a node is Ready. */
        WHEN_ALL_ARE_READY,
        /** One by one, and members that are down first. */
        DOWN_FIRST,
        /**
         * It leaves that to a StatefulSet with {@code podManagementPolicy: Parallel}. To change the
         * claim templates, it deletes the StatefulSet with all its pods.
         */
        AS_STATEFUL_SET
    }

    /** A running pod, and what it becomes if it stays and if it is replaced. */
    private record Member(PodState now, boolean replaced, PodState kept, PodState next) {}

    private final ObjectId database;
    private final StoredComparison comparison;
    private final List<Member> members = new ArrayList<>();
    private final List<PodState> down = new ArrayList<>();
    private Order order = Order.WHEN_ALL_ARE_READY;
    private boolean resizes;
    private boolean changesClaims;

    OperatorUpdate(ObjectId database, StoredComparison comparison) {
        this.database = database;
        this.comparison = comparison;
    }

    void inOrder(Order other) {
        order = other;
    }

    /** Notes that the members get other claims, or another template for them. */
    void changesClaims() {
        changesClaims = true;
    }

    /** Notes that members are added or removed. */
    void resizes() {
        resizes = true;
    }

    boolean isResize() {
        return resizes;
    }

    /** Whether all members stop together. */
    boolean stopsAll() {
        return changesClaims && order == Order.AS_STATEFUL_SET;
    }

    /** Adds a running member that stays one. */
    void add(PodState now, Replacement replacement, PodState kept, PodState next) {
        members.add(new Member(now, comparison.replaces(database, replacement), kept, next));
        if (PodUpdate.isDown(now) && now.node().isPresent()) {
            down.add(now);
        }
    }

    int size() {
        return members.size();
    }

    boolean replacesPods() {
        return members.stream().anyMatch(Member::replaced);
    }

    /** Records the update in the comparison, and returns the members as they are afterwards. */
    List<Change> finish() {
        String key = StoredComparison.key(database);
        boolean waits =
                order == Order.WHEN_ALL_ARE_READY && !down.isEmpty() && (resizes || replacesPods());
        List<PodState> replaced =
                members.reversed().stream()
                        .filter(Member::replaced)
                        .map(Member::now)
                        .sorted(
                                Comparator.comparing(pod ->
                                        order == Order.AS_STATEFUL_SET || !PodUpdate.isDown(pod)))
                        .toList();
        comparison.add(
                waits
                        ? PodUpdate.waiting(key, PodUpdate.Controller.OPERATOR, down)
                        : PodUpdate.inPlace(
                                key,
                                PodUpdate.Controller.OPERATOR,
                                stopsAll() ? PodUpdate.Pace.ALL_AT_ONCE : PodUpdate.Pace.ONE_BY_ONE,
                                replaced,
                                List.of()));
        return members.stream()
                .<Change>map(member ->
                        new Change.PodPut(member.replaced && !waits ? member.next : member.kept))
                .toList();
    }
}
