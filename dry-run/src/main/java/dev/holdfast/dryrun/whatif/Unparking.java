package dev.holdfast.dryrun.whatif;

import dev.holdfast.policy.Role;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lets one parked member start, and leaves the other members of its StatefulSet parked.
 *
 * @param pod the member without its scheduling gate
 * @param command empty where it could unpark others, too, or nothing would make the pod anew
 * @param changes what the command does to the cluster
 */
public record Unparking(PodState pod, Optional<String> command, List<Change> changes) {
    public Unparking {
        changes = List.copyOf(changes);
    }

    /** For a member that {@link PodState#isParked is parked}. */
    public static Unparking of(ClusterView view, PodState parked) {
        PodState pod = WhatIf.withoutParkedLabel(parked);
        Change put = new Change.PodPut(pod);
        String name = pod.owner().map(PodState.Owner::name).orElse("");
        @Nullable StatefulSetState owner = view.owner(pod.namespace(), name);
        if (owner == null && pod.ordinal().isPresent()) {
            return new Unparking(pod, Optional.empty(), List.of(put));
        }
        if (owner == null || !StatefulSetState.parks(view, pod)) {
            // The gate is left over, and a new pod does not get it.
            return new Unparking(
                    pod,
                    pod.owner().map(_ -> Kubectl.delete(pod.namespace(), pod.name())),
                    List.of(put));
        }
        Optional<Role.Members> rest =
                without(owner.parked().orElseThrow(), pod.ordinal().orElseThrow());
        StatefulSetState after =
                new StatefulSetState(
                        owner.namespace(),
                        name,
                        owner.replicas(),
                        owner.firstOrdinal(),
                        owner.template(),
                        owner.claims(),
                        rest,
                        owner.deletesClaims(),
                        owner.ownerKind());
        return new Unparking(
                pod,
                Optional.of(
                        Kubectl.park(
                                pod.namespace(),
                                name,
                                rest.map(Role.Members::ordinals).orElse(""))),
                List.of(new Change.StatefulSetPut(after), put));
    }

    private static Optional<Role.Members> without(Role.Members members, int ordinal) {
        List<String> ranges = new ArrayList<>();
        for (String range : members.ordinals().split(",", -1)) {
            String[] ends = range.split("-", -1);
            int first = Integer.parseInt(ends[0]);
            int last = Integer.parseInt(ends[ends.length - 1]);
            add(ranges, first, Math.min(last, ordinal - 1));
            add(ranges, Math.max(first, ordinal + 1), last);
        }
        return ranges.isEmpty()
                ? Optional.empty()
                : Optional.of(new Role.Members(String.join(",", ranges)));
    }

    private static void add(List<String> ranges, int first, int last) {
        if (first <= last) {
            ranges.add(first == last ? Integer.toString(first) : first + "-" + last);
        }
    }
}
