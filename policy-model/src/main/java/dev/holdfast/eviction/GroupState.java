package dev.holdfast.eviction;

import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.quorum.ReplicaGroup.Question;
import dev.holdfast.replica.Contradiction;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.ExpectedMembers;
import dev.holdfast.replica.GroupBounds;
import dev.holdfast.replica.GroupBuilder;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.status.ReportFacts;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One replica group as it is, to be asked what is left of it without some members.
 *
 * @param missing the members that are expected and have no pod
 * @param storage the node whose copies of volumes go, if any
 * @param reported what a report says of it; empty for a group that the policy declares
 * @param lack why no member may go: the database is failing, or a required report is not fresh
 * @param replaced tests the names of the nodes whose disks are lost, if any are
 */
record GroupState(
        RoleContext context,
        String group,
        List<PodState> members,
        Collection<PodState> missing,
        SettlingMembers settling,
        Optional<String> storage,
        Optional<ReportedGroup> reported,
        Optional<Uncertainty> lack,
        Optional<Predicate<String>> replaced) {

    static GroupState of(
            RoleContext context,
            String group,
            List<PodState> pods,
            Optional<Uncertainty> lack,
            Instant now,
            Optional<String> storage) {
        List<PodState> members = counting(context, pods);
        boolean any = context.role().replication().sharing() == Replication.By.Any;
        return new GroupState(
                context,
                group,
                members,
                any
                        ? counting(
                                context,
                                ExpectedMembers.of(
                                        context.view(), context.policy(), context.roleIndex()))
                        : List.of(),
                new SettlingMembers(context.role().disruption(), members, now),
                storage,
                Optional.empty(),
                lack,
                Optional.empty());
    }

    static GroupState of(
            RoleContext context, ReportedGroup group, Instant now, Optional<String> storage) {
        return new GroupState(
                context,
                group.name(),
                group.members(),
                List.of(),
                new SettlingMembers(context.role().disruption(), group.members(), now),
                storage,
                Optional.of(group),
                Optional.empty(),
                Optional.empty());
    }

    GroupState replacing(Optional<Predicate<String>> nodes) {
        return new GroupState(
                context, group, members, missing, settling, storage, reported, lack, nodes);
    }

    /** A new member is neither named as down nor waited for. */
    private static List<PodState> counting(RoleContext context, Collection<PodState> pods) {
        return pods.stream().filter(pod -> !context.holdsNothing(pod)).toList();
    }

    /** Whether a member that serves may stop to, once the copies on the storage node are gone. */
    boolean needsStorage(PodState pod) {
        return mayServe(pod) && !alone(pod, storage).serves() && !contradictsElsewhere(pod);
    }

    /**
     * A {@link Contradiction} never serves for certain, and still needs only the nodes of its
     * volumes.
     */
    private boolean contradictsElsewhere(PodState pod) {
        return Contradiction.of(context, pod)
                && storage.filter(node -> StorageNode.isNeededBy(context.view(), node, pod))
                        .isEmpty();
    }

    /** Whether a member serves, or may, as far as anybody can tell. */
    boolean mayServe(PodState pod) {
        return context.isUp(pod) && alone(pod, Optional.empty()).mayServe();
    }

    private GroupBounds alone(PodState pod, Optional<String> withoutStorageOn) {
        return GroupBounds.of(
                context,
                builder -> {
                    withoutStorageOn.ifPresent(builder::withoutStorageOn);
                    builder.addNow(pod);
                });
    }

    /** Those of these members that have a vote where all are needed, or data where all is. */
    Set<String> indispensable(Set<String> gone, Operation operation, QuorumNeeds needs, int size) {
        // A member without its copies cannot start elsewhere, so no short outage is granted.
        if (storage.isPresent()) {
            return Set.of();
        }
        if (reported.isPresent()) {
            return indispensable(reported.get(), gone, operation);
        }
        Replication replication = context.role().replication();
        int units = size;
        for (PodState pod : members) {
            units += replication.data(pod.labels()) - replication.votes(pod.labels());
        }
        boolean allVotes = needs.votes(operation) >= size;
        boolean allData = needs.data(operation) >= units;
        if (!allVotes && !allData) {
            return Set.of();
        }
        Set<String> needed = new TreeSet<>();
        for (PodState pod : members) {
            if (gone.contains(pod.name())
                    && ((allVotes && replication.votes(pod.labels()) > 0)
                            || (allData && replication.data(pod.labels()) > 0))) {
                needed.add(pod.name());
            }
        }
        return needed;
    }

    private Set<String> indispensable(ReportedGroup group, Set<String> gone, Operation operation) {
        Set<String> needed = new TreeSet<>();
        // While a member catches up, waiting may spare the outage.
        if (behind(gone).isEmpty() && unconfirmed(gone).isEmpty()) {
            members.stream()
                    .filter(pod ->
                            gone.contains(pod.name()) && group.cannotDoWithout(pod, operation))
                    .forEach(pod -> needed.add(pod.name()));
        }
        return needed;
    }

    /** The other members of which the report says that they are not current, sorted. */
    List<String> behind(Set<String> gone) {
        return others(gone, (group, pod) -> group.isBehind(pod.name()));
    }

    /** The other members that have restarted since the report was made, sorted. */
    List<String> unconfirmed(Set<String> gone) {
        return others(gone, ReportedGroup::isUnconfirmed);
    }

    private List<String> others(Set<String> gone, BiPredicate<ReportedGroup, PodState> test) {
        return members.stream()
                .filter(pod -> !gone.contains(pod.name()))
                .filter(pod -> reported.filter(group -> test.test(group, pod)).isPresent())
                .map(PodState::name)
                .sorted()
                .toList();
    }

    /** Whether a member has several votes, so that a count of votes is none of members. */
    boolean hasWeights() {
        return members.stream()
                .anyMatch(pod -> bounds(builder -> builder.addNow(pod)).present() > 1);
    }

    /** What the group needs if it has so many units. */
    QuorumNeeds needs(int size) {
        return reported.map(ReportedGroup::needs)
                .orElseGet(() -> QuorumNeeds.of(context.role(), size));
    }

    /** What the report says about it, as the end of a refusal; nothing for a declared group. */
    String facts() {
        return reported.map(group ->
                        ". Reported: "
                                + String.join("; ", ReportFacts.of(group, context.view().time())))
                .orElse("");
    }

    /** The group with the members that are added, and all its storage. */
    GroupBounds bounds(Consumer<GroupBuilder> addMembers) {
        return reported.isPresent()
                ? reported.get().bounds(addMembers)
                : GroupBounds.of(context, addMembers);
    }

    /** The group with these members down, and those that have not settled. */
    GroupBounds bounds(Set<String> gone, Optional<QuorumNeeds> needs) {
        return bounds(
                needs,
                builder -> {
                    for (PodState pod : members) {
                        add(builder, pod, gone);
                    }
                    missing.forEach(builder::addMissing);
                });
    }

    GroupBounds bounds(Optional<QuorumNeeds> needs, Consumer<GroupBuilder> addMembers) {
        return bounds(builder -> {
            storage.ifPresent(builder::withoutStorageOn);
            needs.ifPresent(builder::needing);
            addMembers.accept(builder);
        });
    }

    void add(GroupBuilder builder, PodState pod, Set<String> gone) {
        // A member with an unknown copy elsewhere may go on without the storage node.
        boolean stops =
                gone.contains(pod.name())
                        && (storage.isEmpty()
                                || Contradiction.of(context, pod)
                                || !alone(pod, storage).mayServe());
        boolean down = stops || settling.names().contains(pod.name());
        if (!down || pod.isParked()) {
            builder.addNow(pod);
        } else if (gone.contains(pod.name()) && new DeletedData(this).goesWith(pod)) {
            builder.addEmpty(pod);
        } else {
            builder.addEvicted(pod);
        }
    }

    Question now(Operation operation) {
        return Question.now(context.topology().domains().size(), operation);
    }

    DownMembers down(Set<String> gone, GroupBounds after) {
        return new DownMembers(this, gone, after.present(), this::hasVolumes);
    }

    /** Only a storage system's volume can be lost while its member's node is Ready. */
    private boolean hasVolumes(PodState pod) {
        return DataVolume.allOf(context.view(), pod).stream().noneMatch(DataVolume::isListed)
                || mayServe(pod);
    }

    String name() {
        if (reported.isPresent()) {
            return context.policy().policy().key() + " (" + group + ")";
        }
        String role = context.role().name() + (group.isEmpty() ? "" : ", group " + group);
        return context.policy().policy().key() + " (" + role + ")";
    }
}
