package dev.holdfast.eviction.members;

import dev.holdfast.eviction.volume.StorageNode;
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
 * One replica group: the members of a database that hold the same data, such as the three pods of
 * an etcd, or the replicas of one Kafka partition. A policy declares the group, or the database's
 * own report names it.
 *
 * <p>The {@code bounds} methods translate the group, without some members, into {@link
 * GroupBounds}, which does the arithmetic of quorums.
 *
 * @param context the cluster, the policy and the role
 * @param group the group's name; empty if the role has only one
 * @param missing the members that are expected and have no pod
 * @param settling the members that turned Ready too recently to count
 * @param storage the node whose copies of volumes are to go, if any
 * @param reported what the database reports about the group; empty for a group that the policy
 *     declares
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

    /** Returns a group that the policy declares. */
    static GroupState of(
            RoleContext context,
            String group,
            List<PodState> pods,
            Optional<Uncertainty> lack,
            Instant now,
            Optional<String> storage) {
        List<PodState> members = withoutNewMembers(context, pods);
        boolean any = context.role().replication().sharing() == Replication.By.Any;
        return new GroupState(
                context,
                group,
                members,
                any
                        ? withoutNewMembers(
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

    /** Returns a group that a DataReport names. */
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

    /** Returns this group for a question in which the disks of some nodes are lost. */
    GroupState replacing(Optional<Predicate<String>> nodes) {
        return new GroupState(
                context, group, members, missing, settling, storage, reported, lack, nodes);
    }

    /**
     * Leaves out the members that have never held data. They are neither named as down nor waited
     * for.
     */
    private static List<PodState> withoutNewMembers(
            RoleContext context, Collection<PodState> pods) {
        return pods.stream().filter(pod -> !context.holdsNothing(pod)).toList();
    }

    /** Whether a serving member may stop once the copies on {@link #storage} are gone. */
    boolean needsStorage(PodState pod) {
        return mayServe(pod) && !boundsOfOne(pod, storage).serves() && !contradictsElsewhere(pod);
    }

    /**
     * Whether the pod is Ready on a volume that seems unusable, and that volume has nothing on
     * {@link #storage}.
     */
    private boolean contradictsElsewhere(PodState pod) {
        return Contradiction.of(context, pod)
                && storage.filter(node -> StorageNode.isNeededBy(context.view(), node, pod))
                        .isEmpty();
    }

    /** Whether a member serves, or may, as far as anybody can tell. */
    boolean mayServe(PodState pod) {
        return context.isUp(pod) && boundsOfOne(pod, Optional.empty()).mayServe();
    }

    private GroupBounds boundsOfOne(PodState pod, Optional<String> withoutStorageOn) {
        return GroupBounds.of(
                context,
                builder -> {
                    withoutStorageOn.ifPresent(builder::withoutStorageOn);
                    builder.addNow(pod);
                });
    }

    /**
     * Returns those of the leaving members without which an operation stops even in a healthy
     * group, such as a single primary. Waiting for other members would not help.
     */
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

    /** Returns the remaining members that the database reports as lagging, sorted. */
    List<String> behind(Set<String> gone) {
        return others(gone, (group, pod) -> group.isBehind(pod.name()));
    }

    /** Returns the remaining members that have restarted since the report was made, sorted. */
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

    /** Whether some member has several votes, so that messages must count votes and not members. */
    boolean hasWeights() {
        return members.stream()
                .anyMatch(pod -> bounds(builder -> builder.addNow(pod)).present() > 1);
    }

    /** Returns the quorums of the group for a total number of votes. */
    QuorumNeeds needs(int size) {
        return reported.map(ReportedGroup::needs)
                .orElseGet(() -> QuorumNeeds.of(context.role(), size));
    }

    /**
     * Returns what the database has reported, to end a refusal's message. Empty for a declared
     * group.
     */
    String facts() {
        return reported.map(group ->
                        ". Reported: "
                                + String.join("; ", ReportFacts.of(group, context.view().time())))
                .orElse("");
    }

    /** Builds the group from the members that the caller adds, with all copies of volumes. */
    GroupBounds bounds(Consumer<GroupBuilder> addMembers) {
        return reported.isPresent()
                ? reported.get().bounds(addMembers)
                : GroupBounds.of(context, addMembers);
    }

    /** Builds the group in which some members are as they are now, and all others are empty. */
    GroupBounds withDataOn(Predicate<PodState> hasData) {
        return bounds(builder -> addWithDataOn(builder, hasData));
    }

    /**
     * Builds the group of {@link #withDataOn} in which unreported members outside the cluster are
     * lost.
     */
    GroupBounds withDataOnlyOn(Predicate<PodState> hasData) {
        return bounds(builder -> addWithDataOn(builder.withoutExternal(), hasData));
    }

    private void addWithDataOn(GroupBuilder builder, Predicate<PodState> hasData) {
        for (PodState pod : members) {
            if (hasData.test(pod)) {
                builder.addNow(pod);
            } else {
                builder.addEmpty(pod);
            }
        }
        missing.forEach(builder::addMissing);
    }

    /** Returns where the members keep their data. */
    DataOfMembers data() {
        return new DataOfMembers(this);
    }

    /** Whether a member is no witness. A report knows that better than the labels. */
    boolean holdsData(PodState pod) {
        return reported.map(its -> its.report().hasDataOn(pod.name(), its.group()))
                .orElseGet(() -> context.role().replication().data(pod.labels()) > 0);
    }

    /** Builds the group in which the named members are down, and so are those that are settling. */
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

    /**
     * Adds a member as it is once the named members are gone: serving, down with its data, or down
     * and empty.
     */
    void add(GroupBuilder builder, PodState pod, Set<String> gone) {
        // A member with an unknown copy elsewhere may go on without the storage node.
        boolean stops =
                gone.contains(pod.name())
                        && (storage.isEmpty()
                                || Contradiction.of(context, pod)
                                || !boundsOfOne(pod, storage).mayServe());
        boolean down = stops || settling.names().contains(pod.name());
        if (!down || pod.isParked()) {
            builder.addNow(pod);
        } else if (gone.contains(pod.name()) && data().goesWith(pod)) {
            builder.addEmpty(pod);
        } else {
            builder.addEvicted(pod);
        }
    }

    /** Returns the question whether an operation works without any further failure. */
    Question now(Operation operation) {
        return Question.now(context.topology().domains().size(), operation);
    }

    /** Returns the members that are down besides the named ones. */
    DownMembers down(Set<String> gone, GroupBounds after) {
        return new DownMembers(this, gone, after.present(), this::hasVolumes);
    }

    /**
     * Whether a running member's volumes work. Only a replicated volume can fail while the member's
     * node is Ready.
     */
    private boolean hasVolumes(PodState pod) {
        return DataVolume.allOf(context.view(), pod).stream().noneMatch(DataVolume::isListed)
                || mayServe(pod);
    }

    String name() {
        if (reported.isPresent()) {
            return context.policy().policy().key() + " (" + group + ")";
        }
        String role = context.role().name() + (group.isEmpty() ? "" : ", group " + group);
        return context.policy().title(role);
    }

    /** Whether a member is up, and has been Ready for at least {@code disruption.settle}. */
    boolean isUpAndSettled(PodState pod) {
        return context().isUp(pod) && !settling().names().contains(pod.name());
    }
}
