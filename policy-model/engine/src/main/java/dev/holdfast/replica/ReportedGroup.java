package dev.holdfast.replica;

import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.Quorum;
import dev.holdfast.policy.Replication;
import dev.holdfast.quorum.Assume;
import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.quorum.ReplicaChoice;
import dev.holdfast.quorum.ReplicaGroup;
import dev.holdfast.quorum.SiteNeed;
import dev.holdfast.quorum.Sites;
import dev.holdfast.quorum.Unit;
import dev.holdfast.report.Group;
import dev.holdfast.report.Member;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One replica group as a DataReport describes it, matched with the pods that exist now. A
 * DataReport is written by a reporter that asks the database itself, so it knows which pods hold,
 * say, a Kafka partition, and which of them are in sync.
 *
 * <p>The report may be older than the pods. A member whose pod is gone counts as lost. One that has
 * restarted since is unconfirmed: the worst case counts it as behind.
 *
 * <p>A group either lists its members, or is a rule such as "any 3 of these 12 pods".
 */
public final class ReportedGroup {
    private final RoleContext context;
    private final ReportState report;
    private final Group group;
    private final List<PodState> members = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();
    private final List<String> racks;

    /** The members whose pods were recreated after the report was written. */
    private final Set<String> replaced = new HashSet<>();

    ReportedGroup(RoleContext context, ReportState report, Group group) {
        this.context = context;
        this.report = report;
        this.group = group;
        this.racks = group.racks().values().stream().distinct().toList();
        for (String name : group.members()) {
            @Nullable PodState pod = context.view().pod(report.report().namespace(), name);
            if (pod != null && PolicyMembers.counts(pod)) {
                members.add(pod);
                if (report.isOfPredecessor(pod)) {
                    replaced.add(name);
                }
            } else {
                missing.add(name);
            }
        }
    }

    public ReportState report() {
        return report;
    }

    public Group group() {
        return group;
    }

    /** Returns the group's pods, whichever role or policy selects them. */
    public List<PodState> members() {
        return members;
    }

    /** Returns the names of the members whose pods are gone. */
    public List<String> missing() {
        return missing;
    }

    /** Returns the group's name for messages, in the database's own terms. */
    public String name() {
        int more = group.count().orElse(1) - 1;
        return more == 0 ? group.name() : "%s and %d more like it".formatted(group.name(), more);
    }

    /** What the report says about one of its members. */
    public Member member(String pod) {
        return replaced.contains(pod) ? asReported(pod).succeeded() : asReported(pod);
    }

    private Member asReported(String pod) {
        return Objects.requireNonNull(report.member(pod));
    }

    /** Whether the report says that a member is not current in this group. */
    public boolean isBehind(String pod) {
        return !member(pod).current() || (group.behind().contains(pod) && !replaced.contains(pod));
    }

    /**
     * Returns whether a member has restarted since the report, so that it may no longer be in sync.
     * If the reporter says that it cannot reach the database, the policy alone judges a recreated
     * pod.
     */
    public boolean isUnconfirmed(PodState pod) {
        return member(pod.name()).holdsData()
                && !isBehind(pod.name())
                && !report.vouchesFor(pod)
                && (!replaced.contains(pod.name()) || report.report().spec().failure().isEmpty());
    }

    /**
     * Builds the worst and the best case of this group.
     *
     * @param add adds the members
     */
    public GroupBounds bounds(Consumer<GroupBuilder> add) {
        return GroupBounds.of(context, builder -> add.accept(builder.reportedAs(this)));
    }

    // --- what it needs

    /** Returns how many copies of the data the group has when all is well. */
    public int size() {
        return group.choose().orElseGet(this::listedCopies) + group.lacks().orElse(0);
    }

    private int listedCopies() {
        int copies = group.withoutPod().size();
        for (String pod : group.members()) {
            copies += whenCurrent(pod).serves();
        }
        return copies;
    }

    /** Returns how many votes the group has when all is well. */
    private int votes() {
        int votes = group.withoutPod().size();
        for (String pod : group.members()) {
            votes += member(pod).voteCount();
        }
        return group.choose().map(chosen -> chosen + group.lacks().orElse(0)).orElse(votes);
    }

    /**
     * Returns the quorum sizes. What the report leaves open is chosen by the database's clients,
     * and comes from the policy.
     */
    public QuorumNeeds needs() {
        Quorum declared = context.role().quorum();
        int size = Math.max(1, size());
        int data = group.data().orElse(1);
        int read = group.read().orElse(Math.min(size, declared.readOf(size)));
        int write = group.write().orElse(Math.min(size, declared.writeOf(size)));
        int acks = Math.max(Math.max(data, write), Math.min(size, declared.acks()));
        int quorum = group.quorum().orElse(0);
        boolean elects = group.members().stream().anyMatch(pod -> !member(pod).mayLead());
        return new QuorumNeeds(
                quorum,
                quorum,
                data,
                acks,
                Math.max(data, read),
                elects ? 1 : 0,
                group.acked().orElse(acks));
    }

    /** Whether an operation needs this member even when all is well. */
    public boolean cannotDoWithout(PodState pod, Operation operation) {
        // What a rule lacks may be copies that catch up, and then waiting spares the outage.
        if (isRule() && group.lacks().orElse(0) > 0) {
            return false;
        }
        QuorumNeeds needs = needs();
        MemberWeight weight = whenCurrent(pod.name());
        return (weight.votes() > 0 && needs.votes(operation) >= votes())
                || (weight.serves() > 0 && needs.data(operation) >= size());
    }

    // --- its units

    private MemberWeight whenCurrent(String pod) {
        Member member = member(pod);
        int data = member.holdsData() ? group.copiesOf(pod) : 0;
        int serves = member.voteCount() > 0 ? data : 0;
        return new MemberWeight(
                member.voteCount(), data, serves, serves > 0 && member.mayLead() ? 1 : 0);
    }

    /** Returns the unit of a member that is lost with its data. */
    Unit gone(String pod) {
        MemberWeight weight = whenCurrent(pod);
        return (isBehind(pod) && !isRule() ? MemberWeight.of(weight.votes(), 0) : weight)
                .gone(rack(pod));
    }

    /**
     * Returns the unit of a member, with the votes and copies that the report gives it.
     *
     * @param declared the unit by the policy alone, which tells where the member and its volumes
     *     are
     * @param unknown collects a clause if the member has restarted since the report
     */
    Unit unit(PodState pod, Unit declared, Assume assume, Set<String> unknown) {
        String name = pod.name();
        boolean unconfirmed = isUnconfirmed(pod);
        if (unconfirmed) {
            unknown.add(
                    "%s has restarted since report %s was made"
                            .formatted(name, report.report().name()));
        }
        MemberWeight weight = whenCurrent(name);
        SiteNeed[] living = declared.living();
        int[] mayRunAt = declared.mayRunAt();
        if (group.inMemory().orElse(false)) {
            if (declared.runsAt() < 0) {
                return gone(name);
            }
            living = new SiteNeed[] {SiteNeed.of(declared.runsAt())};
            mayRunAt = new int[0];
        }
        if (isBehind(name) || (unconfirmed && assume == Assume.WORST)) {
            // A choice counts members, and cannot tell a vote from a copy.
            if (isRule()) {
                return gone(name);
            }
            // One that was current may have been among the few that have the last writes.
            int votes = asReported(name).isSilent() ? 0 : weight.votes();
            weight = new MemberWeight(votes, unconfirmed ? weight.data() : 0, 0, 0);
            living = SiteNeed.never();
        }
        return weight.unit(rack(name), declared.runsAt(), mayRunAt, declared.serving(), living);
    }

    private boolean isRule() {
        return group.choose().isPresent();
    }

    private int rack(String member) {
        return racks.isEmpty() ? 0 : racks.indexOf(group.racks().get(member));
    }

    /**
     * Returns the members in {@link Group#withoutPod} that count as down. Those that the policy
     * declares as external do not.
     */
    public List<String> downWithoutPod() {
        int external = isRule() ? 0 : context.role().replication().external();
        return group.withoutPod().stream().skip(external).toList();
    }

    /** Builds the group from the units of its present pods, and adds the members that have none. */
    ReplicaGroup build(Sites sites, List<Unit> present, Assume assume) {
        List<Unit> units = new ArrayList<>(present);
        missing.forEach(pod -> units.add(gone(pod)));
        List<String> down = downWithoutPod();
        for (String name : down) {
            units.add(MemberWeight.of(1, isRule() ? 1 : 0).gone(rack(name)));
        }
        Optional<Replication.Rack> rack =
                racks.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Replication.Rack("", Optional.empty(), group.perRack()));
        ReplicaChoice choice =
                group.choose()
                        .map(size -> ReplicaChoice.of(units, size, racks.size(), rack, assume))
                        .orElse(ReplicaChoice.EVERYBODY);
        int external = group.withoutPod().size() - down.size();
        return new ReplicaGroup(sites, units, choice, external, 0, needs(), context.caps(), assume)
                .meteredBy(context.view().meter());
    }
}
