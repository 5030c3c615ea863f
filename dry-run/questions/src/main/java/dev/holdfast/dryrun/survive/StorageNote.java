package dev.holdfast.dryrun.survive;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.FactRemedy;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.StoredAnnotation;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.StorageSystemState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A remark about storage at the end of {@code holdfast survive}, such as "failover does not come by
 * itself". Many databases share the same storage, so each remark is printed once, with their names.
 *
 * @param command a shell command that acts on the remark
 * @param policies the policies that it concerns, as {@code namespace/name}, sorted
 */
public record StorageNote(Kind kind, String text, Optional<String> command, List<String> policies) {
    /** What each answer assumes that rests on a failover. */
    public static final String FREE_ROOM =
            "A node that is large enough for a failover has enough free capacity.";

    public StorageNote {
        policies = List.copyOf(policies);
    }

    /** What a note is about. */
    public enum Kind {
        /** Nothing says where volumes are stored, and an annotation can. */
        PlaceUnknown,
        /** An annotation says where volumes are stored. */
        PlaceDeclared,
        /** A storage system has a quorum of its own, and a goal does not hold. */
        StorageQuorum,
        /** A goal holds after a failover that somebody must start. */
        ManualFailover,
        /** A goal holds after a failover, which needs room on another node. */
        FreeRoom
    }

    /**
     * Returns what a user must do so that a database's pods leave a dead node, or empty if its
     * storage system does that.
     */
    public static Optional<StorageNote> ofFailover(ClusterView view, PolicyMembers policy) {
        Collector collector = new Collector(view);
        for (RoleMembers members : policy.roles()) {
            members.all()
                    .values()
                    .forEach(pod ->
                            collector.addFailover(
                                    policy.policy().key(),
                                    pod,
                                    DataVolume.of(view, members.role(), pod)));
        }
        return collector.notes().stream().findFirst();
    }

    /** Collects the notes of many roles. */
    static final class Collector {
        private final ClusterView view;
        private final Map<StoredAnnotation, Set<String>> unknown = new HashMap<>();
        private final Map<StoredAnnotation, Set<String>> declared = new HashMap<>();
        private final Map<String, StorageSystemState> systems = new HashMap<>();
        private final Map<String, Set<String>> quorums = new HashMap<>();
        private final Set<String> manual = new TreeSet<>();
        private final Set<String> failingOver = new TreeSet<>();
        private final Set<String> failoverAdvice = new TreeSet<>();

        Collector(ClusterView view) {
            this.view = view;
        }

        void add(String policy, RoleMembers members, RoleReport report) {
            Role role = members.role();
            boolean allHold =
                    report.goals().stream().allMatch(goal -> goal.result() == Result.HOLD);
            boolean failsOver =
                    report.goals().stream()
                            .anyMatch(goal ->
                                    goal.result() == Result.HOLD && goal.goal().afterFailover());
            for (PodState pod : members.all().values()) {
                List<DataVolume> volumes = DataVolume.of(view, role, pod);
                if (!role.volume().isAlwaysAvailable()) {
                    volumes.forEach(data -> add(policy, data, allHold));
                }
                if (failsOver) {
                    failingOver.add(policy);
                    addFailover(policy, pod, volumes);
                }
            }
        }

        private void add(String policy, DataVolume data, boolean allHold) {
            @Nullable StoredAnnotation annotation = data.annotation();
            if (annotation != null && data.isDeclared()) {
                declared.computeIfAbsent(annotation, _ -> new TreeSet<>()).add(policy);
            } else if (annotation != null && data.unknownCause() != null && !allHold) {
                unknown.computeIfAbsent(annotation, _ -> new TreeSet<>()).add(policy);
            }
            @Nullable StorageSystemState system = view.storageSystemOf(data.volume());
            if (system != null && !system.voters().isEmpty() && !allHold) {
                systems.put(system.name(), system);
                quorums.computeIfAbsent(system.name(), _ -> new TreeSet<>()).add(policy);
            }
        }

        private void addFailover(String policy, PodState pod, List<DataVolume> volumes) {
            String owner = pod.owner().map(PodState.Owner::kind).orElse("");
            List<StorageSystemState> keeping = new ArrayList<>();
            volumes.forEach(data ->
                    Optional.ofNullable(view.storageSystemOf(data.volume()))
                            .ifPresent(keeping::add));
            if (keeping.stream().noneMatch(system -> system.deletesPodsOf().contains(owner))) {
                manual.add(policy);
                keeping.forEach(system -> system.failoverAdvice().ifPresent(failoverAdvice::add));
            }
        }

        List<StorageNote> notes() {
            List<StorageNote> notes = new ArrayList<>();
            unknown.forEach((where, policies) -> notes.add(placeUnknown(where, policies)));
            declared.forEach((where, policies) ->
                    notes.add(
                            new StorageNote(
                                    Kind.PlaceDeclared,
                                    where.assumption(),
                                    Optional.empty(),
                                    List.copyOf(policies))));
            systems.forEach((name, system) ->
                    notes.add(quorum(system, quorums.getOrDefault(name, Set.of()))));
            if (!manual.isEmpty()) {
                notes.add(manualFailover(failoverAdvice, manual));
            }
            if (!failingOver.isEmpty()) {
                notes.add(
                        new StorageNote(
                                Kind.FreeRoom,
                                "Assumed: " + FREE_ROOM,
                                Optional.empty(),
                                List.copyOf(failingOver)));
            }
            notes.sort(Comparator.comparing(StorageNote::kind).thenComparing(StorageNote::text));
            return notes;
        }
    }

    private static StorageNote placeUnknown(StoredAnnotation where, Set<String> policies) {
        Remedy remedy = new FactRemedy.DescribeStorage(where.kind(), where.name());
        return new StorageNote(
                Kind.PlaceUnknown,
                "Nothing says where the volumes are stored. To do: " + remedy.action() + ".",
                remedy.command(),
                List.copyOf(policies));
    }

    private static StorageNote quorum(StorageSystemState system, Set<String> policies) {
        List<String> nodes = system.voters().stream().map(StorageSystemState.Voter::node).toList();
        return new StorageNote(
                Kind.StorageQuorum,
                "No volume of %s is served unless %d of its %d storage nodes run: %s."
                        .formatted(
                                system.name(),
                                system.majority(),
                                nodes.size(),
                                Wording.names(nodes)),
                Optional.empty(),
                List.copyOf(policies));
    }

    private static StorageNote manualFailover(Set<String> advice, Set<String> policies) {
        List<String> sentences = new ArrayList<>();
        sentences.add(
                "Failover does not come by itself. Kubernetes leaves the pods of a StatefulSet, and attached volumes, on a dead node.");
        sentences.addAll(advice);
        sentences.add("Once the machine is off and stays off, delete its Node or fence it.");
        return new StorageNote(
                Kind.ManualFailover,
                String.join(" ", sentences),
                Optional.of(Kubectl.fence("NODE")),
                List.copyOf(policies));
    }
}
