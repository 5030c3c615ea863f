package dev.holdfast.eviction.members;

import dev.holdfast.eviction.UnknownRemedies;
import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.fit.MisplacedDisk;
import dev.holdfast.policy.Replication;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.GroupBuilder;
import dev.holdfast.replica.MemberHistory;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.status.Wording;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains a refusal by the members that are down already, and finds the least that would bring
 * enough of them back.
 *
 * <p>For example, evicting etcd-0 is refused while etcd-1 is Pending. This class names etcd-1,
 * checks that the quorum would hold with etcd-1 running, and then advises to wait for it. It is
 * only created for a refusal or a warning.
 */
final class DownMembers {
    /** Why a member is down, ordered by how much a person must do about it. */
    private enum Cause {
        SETTLING,
        VOLUME,
        POD,
        HEALTH,
        PARKED,
        /** The group has fewer members than its factor, and nobody makes more. */
        TOO_FEW
    }

    private final RoleContext context;
    private final List<PodState> members;
    private final Collection<PodState> missing;
    private final SettlingMembers settling;
    private final List<String> reportedMissing;

    /** The cause for each member that is down, by the pod's name. */
    private final Map<String, Cause> causes = new LinkedHashMap<>();

    /** How many votes the policy's replication factor expects that no known pod provides. */
    private final int absent;

    /** Adds a member to a group as it is once the pods are gone. */
    interface MemberAdder {
        void add(GroupBuilder builder, PodState member);
    }

    /**
     * @param gone the names of the members that are to go
     * @param present the votes of all members, also of those without a pod
     * @param hasVolumes whether the volumes of a member that runs can be attached
     */
    DownMembers(GroupState group, Set<String> gone, int present, Predicate<PodState> hasVolumes) {
        this.context = group.context();
        this.members = group.members();
        this.missing = group.missing();
        this.settling = group.settling();
        this.reportedMissing = group.reported().map(ReportedGroup::missing).orElse(List.of());
        Replication replication = context.role().replication();
        this.absent =
                group.reported().isPresent()
                        ? 0
                        : Math.max(0, replication.factor() - replication.external() - present);
        for (PodState pod : members) {
            if (!gone.contains(pod.name())) {
                cause(pod, hasVolumes).ifPresent(cause -> causes.put(pod.name(), cause));
            }
        }
        missing.forEach(pod -> causes.put(pod.name(), podCause(pod)));
    }

    /** Returns why a member does not count, or empty if it does. */
    private Optional<Cause> cause(PodState pod, Predicate<PodState> hasVolumes) {
        if (!context.isUp(pod)) {
            return Optional.of(
                    context.health().whyDown(pod).isPresent() && !pod.terminating()
                            ? Cause.HEALTH
                            : podCause(pod));
        }
        if (settling.names().contains(pod.name())) {
            return Optional.of(Cause.SETTLING);
        }
        return hasVolumes.test(pod) ? Optional.empty() : Optional.of(Cause.VOLUME);
    }

    private Cause podCause(PodState pod) {
        return StatefulSetState.parks(context.view(), pod) ? Cause.PARKED : Cause.POD;
    }

    /** Returns the names for a message. A cause that kubectl would not show follows in brackets. */
    List<String> names() {
        List<String> names = new ArrayList<>();
        for (PodState pod : members) {
            @Nullable Cause cause = causes.get(pod.name());
            if (cause == Cause.PARKED) {
                names.add(pod.name() + " (parked)");
            } else if (cause == Cause.HEALTH) {
                names.add(
                        "%s (%s)"
                                .formatted(
                                        pod.name(), context.health().whyDown(pod).orElseThrow()));
            } else if (cause == Cause.VOLUME) {
                names.add(pod.name() + " (its volume lacks copies)");
            } else if (cause != null) {
                names.add(settling.describe(pod.name()));
            }
        }
        missing.forEach(pod -> names.add(pod.name() + " (missing)"));
        reportedMissing.forEach(name -> names.add(name + " (missing)"));
        if (missing.isEmpty() && absent > 0) {
            List<String> ended =
                    members.stream()
                            .limit(1)
                            .flatMap(pod ->
                                    MemberHistory.endedSiblings(context.view(), pod).stream())
                            .map(PodState::name)
                            .toList();
            names.add(
                    (absent == 1 ? "1 missing member" : absent + " missing members")
                            + (ended.isEmpty() ? "" : " (ended: " + Wording.names(ended) + ")"));
        }
        return names;
    }

    /**
     * Returns the advice for the mildest cause whose removal is enough. Empty if even all members
     * together are not enough.
     *
     * @param addUnchanged adds a member that does not come back
     * @param isEnough judges a group, which is given by what adds its members
     */
    Optional<Remedy> remedy(MemberAdder addUnchanged, Predicate<Consumer<GroupBuilder>> isEnough) {
        for (Cause cause : Cause.values()) {
            boolean occurs = cause == Cause.TOO_FEW ? absent > 0 : causes.containsValue(cause);
            if (occurs && isEnough.test(builder -> addAll(builder, cause, addUnchanged))) {
                return Optional.of(remedy(cause));
            }
        }
        return Optional.empty();
    }

    /** Builds the group as it would be once this cause and all milder causes are removed. */
    private void addAll(GroupBuilder builder, Cause removed, MemberAdder addUnchanged) {
        for (PodState pod : members) {
            if (isBack(pod, removed)) {
                addServing(builder, pod);
            } else {
                addUnchanged.add(builder, pod);
            }
        }
        for (PodState pod : missing) {
            if (isBack(pod, removed)) {
                addServing(builder, pod);
            } else {
                builder.addMissing(pod);
            }
        }
        if (removed == Cause.TOO_FEW) {
            int units = context.role().replication().unitsPerMember();
            for (int i = 0; i < absentMembers(); i++) {
                builder.addLocal(units, units, builder.sites().inEmptyZone("new " + i));
            }
        }
    }

    private boolean isBack(PodState pod, Cause removed) {
        @Nullable Cause cause = causes.get(pod.name());
        return cause != null && cause.compareTo(removed) <= 0;
    }

    /**
     * Adds a member as if it served, in the zone of its node. A member without a node gets a zone
     * of its own.
     */
    private void addServing(GroupBuilder builder, PodState pod) {
        int node = pod.node().map(context.view()::nodeId).orElse(-1);
        int cell = node < 0 ? Topology.UNKNOWN : context.topology().cell(node);
        int site = cell < 0 ? builder.sites().inEmptyZone(pod.key()) : builder.sites().fresh(cell);
        builder.add(pod.with(fields -> fields.claims = List.of()), site, true);
    }

    /** Returns the advice that brings back the members which are down for one cause. */
    private Remedy remedy(Cause cause) {
        List<PodState> pods =
                Stream.concat(members.stream(), missing.stream())
                        .filter(pod -> causes.get(pod.name()) == cause)
                        .toList();
        List<String> names = pods.stream().map(PodState::name).sorted().toList();
        return switch (cause) {
            case SETTLING -> new Remedy.WaitToSettle(names);
            case VOLUME -> new Remedy.WaitForCopies(names);
            case POD ->
                    pods.stream()
                            .flatMap(pod -> MoveRemedies.cordonedFor(context.view(), pod).stream())
                            .findFirst()
                            .<Remedy>map(node -> new Remedy.UncordonFor(names, node))
                            .or(() -> MoveRemedies.newClaimsFor(context.view(), pods))
                            .or(() -> onlyClaims(pods))
                            .or(() -> faultedVolumes(pods))
                            .or(() ->
                                    pods.stream()
                                            .flatMap(pod ->
                                                    MisplacedDisk.besideWhom(context.view(), pod)
                                                            .map(other ->
                                                                    MisplacedDisk.advice(
                                                                            pod, other))
                                                            .stream())
                                            .findFirst()
                                            .map(Remedy.InWords::new))
                            .orElse(
                                    new Remedy.WaitForMembers(
                                            names,
                                            pods.stream()
                                                    .flatMap(pod ->
                                                            pod
                                                                    .node()
                                                                    .map(context.view()::node)
                                                                    .stream())
                                                    .filter(node -> !node.ready())
                                                    .map(NodeState::name)
                                                    .distinct()
                                                    .toList()));
            case HEALTH -> new Remedy.WaitForHealth(names);
            case PARKED -> new Remedy.Unpark(pods.getFirst().namespace(), names);
            case TOO_FEW -> new Remedy.AddMembers(absentMembers());
        };
    }

    /** Advises about members whose volumes have no working copy. */
    private Optional<Remedy> faultedVolumes(List<PodState> down) {
        List<String> names =
                down.stream()
                        .filter(pod -> VolumeRepair.hasFaulted(context.view(), pod))
                        .map(PodState::name)
                        .sorted()
                        .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new StorageRemedy.RestoreVolumes(names));
    }

    private Optional<Remedy> onlyClaims(List<PodState> down) {
        return UnknownRemedies.onlyClaims(
                        context.view(), down.stream().filter(missing::contains).toList())
                .map(Remedy.class::cast);
    }

    private int absentMembers() {
        return Math.ceilDiv(absent, context.role().replication().unitsPerMember());
    }
}
