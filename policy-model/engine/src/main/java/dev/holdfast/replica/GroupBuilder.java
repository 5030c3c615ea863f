package dev.holdfast.replica;

import dev.holdfast.policy.Replication;
import dev.holdfast.quorum.Assume;
import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.quorum.ReplicaChoice;
import dev.holdfast.quorum.ReplicaGroup;
import dev.holdfast.quorum.Unit;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects the pods that hold the same data into a {@link ReplicaGroup}, on which the quorum
 * arithmetic works. The caller chooses the state in which each member is added: as it is now,
 * evicted, restarting, or gone with its data.
 *
 * <p>One builder assumes either the worst or the best about each unknown fact, and {@link #unknown}
 * lists those facts. {@link GroupBounds} combines the two.
 */
public final class GroupBuilder {
    private final RoleContext context;
    private final Replication replication;

    private final Assume assume;
    private final GroupSites sites;
    private final Racks racks;
    private final MemberVolumes volumes;
    private final List<Unit> units = new ArrayList<>();
    private final Set<String> unknown = new TreeSet<>();
    private @Nullable QuorumNeeds needs;
    private boolean externalLost;
    private @Nullable ReportedGroup reported;

    public GroupBuilder(RoleContext context, Assume assume) {
        this.context = context;
        this.replication = context.role().replication();

        this.assume = assume;
        this.sites = new GroupSites(context, assume, unknown::add);
        this.racks = new Racks(context, assume, sites);
        this.volumes = new MemberVolumes(context, assume, sites, unknown);
    }

    /**
     * Treats the volume copies on a node as lost, as when a drain stops the storage system there.
     */
    public GroupBuilder withoutStorageOn(String node) {
        volumes.loseStorageOn(node);
        return this;
    }

    /**
     * Counts each {@link FollowingCopy} as made, as a placement does. Call this before a member is
     * added.
     */
    public GroupBuilder withFollowingCopies() {
        volumes.supposeFollowingCopies();
        return this;
    }

    /** Overrides the quorum sizes that the role would give a group of this size. */
    public GroupBuilder needing(QuorumNeeds instead) {
        needs = instead;
        return this;
    }

    /**
     * Takes the members' votes and the quorum sizes from a DataReport. Only that group's pods may
     * be added.
     */
    GroupBuilder reportedAs(ReportedGroup group) {
        reported = group;
        return this;
    }

    /** An empty builder for the same members at other sites. It may be this one. */
    public GroupBuilder emptied() {
        // Neither what is unknown nor unused sites may pile up from one group to the next.
        if (!unknown.isEmpty() || sites.all().size() > 8 * units.size()) {
            return new GroupBuilder(context, assume);
        }
        volumes.remember();
        units.clear();
        racks.clear();
        return this;
    }

    /** Returns the numbering of the places where members and copies are. */
    public GroupSites sites() {
        return sites;
    }

    /** The site of the node that a pod is bound to, -1 without one. */
    private int siteOf(PodState pod) {
        return sites.of(pod.node().map(context.view()::nodeId).orElse(-1));
    }

    // --- members

    /**
     * Adds a member.
     *
     * @param site where it runs or lies, -1 for nowhere
     * @param up whether it serves there, as far as its pod and node are concerned
     */
    public void add(PodState pod, int site, boolean up) {
        add(pod, site, up, context.failover() ? volumes.mayRunAt(pod) : new int[0]);
    }

    /** Adds a member in its current state. A parked member counts as missing. */
    public void addNow(PodState pod) {
        if (addedAsJoining(pod)) {
            return;
        }
        if (pod.isParked()) {
            addMissing(pod);
        } else if (pod.terminating() && losesClaim(pod)) {
            addEvicted(pod);
        } else {
            add(pod, siteOf(pod), context.isUp(pod));
        }
    }

    /**
     * Adds a serving member with the nodes where it could restart, even if no goal asks about a
     * failover.
     */
    public void addMovable(PodState pod) {
        add(pod, siteOf(pod), true, volumes.mayRunAt(pod));
    }

    /** Adds a member that does not serve, and may restart on another node. */
    public void addRestarting(PodState pod) {
        if (!addedAsJoining(pod)) {
            add(pod, siteOf(pod), false, volumes.mayRunAt(pod));
        }
    }

    /**
     * Adds a member whose pod is evicted. It does not serve, and keeps its data unless its claim is
     * deleted with the pod.
     */
    public void addEvicted(PodState pod) {
        if (addedAsJoining(pod)) {
            return;
        }
        if (losesClaim(pod)) {
            addEmpty(pod);
        } else {
            add(pod, siteOf(pod), false, new int[0]);
        }
    }

    /**
     * Handles a member that a scale-up may have added, and returns whether it is one. A member that
     * is certainly new is left out. If it may instead have lost its data, the worst case counts it
     * as gone.
     */
    private boolean addedAsJoining(PodState pod) {
        if (reported != null) {
            return false;
        }
        if (pod.ready() || !context.joining().mayBeNew(pod) || context.holdsNothing(pod)) {
            return context.holdsNothing(pod);
        }
        unknown.add(context.joining().cause());
        if (assume == Assume.WORST) {
            addGone(pod);
        }
        return true;
    }

    /** Adds a member that does not serve, and has lost its data. */
    public void addEmpty(PodState pod) {
        if (!addedAsJoining(pod)) {
            addGone(pod);
        }
    }

    private void addGone(PodState pod) {
        Map<String, String> labels = pod.labels();
        units.add(
                reported != null
                        ? reported.gone(pod.name())
                        : Unit.gone(
                                replication.votes(labels),
                                replication.data(labels),
                                racks.of(pod, siteOf(pod))));
    }

    private boolean losesClaim(PodState pod) {
        return DataVolume.of(context.view(), context.firstRole(pod), pod).stream()
                .anyMatch(data -> data.goesWith(pod));
    }

    /** Adds a member with its votes, its rack, and the sites that its volumes need. */
    private void add(PodState pod, int site, boolean up, int[] mayRunAt) {
        MemberVolumes.Volumes its = volumes.of(pod, site);
        Unit unit =
                new Unit(
                        replication.votes(pod.labels()),
                        replication.data(pod.labels()),
                        reported == null ? racks.of(pod, site) : 0,
                        up && !volumes.isDetached(pod, site) ? site : -1,
                        mayRunAt,
                        its.serving(),
                        its.living());
        units.add(reported == null ? unit : reported.unit(pod, unit, assume, unknown));
    }

    /** Adds a member that is gone with its data. */
    public void addMissing(PodState pod) {
        if (addedAsJoining(pod)) {
            return;
        }
        int votes = replication.votes(pod.labels());
        units.add(
                reported != null
                        ? reported.gone(pod.name())
                        : Unit.gone(votes, replication.unitsPerMember(), racks.of(pod, -1)));
    }

    /** Adds a member that runs on a site and has its data there. */
    public void addLocal(int votes, int data, int site) {
        units.add(Unit.local(votes, data, racks.at(site), site));
    }

    // --- the group

    /** What is unknown and was taken at its worst or best. */
    public Collection<String> unknown() {
        if (reported != null) {
            return unknown;
        }
        unknown.addAll(racks.unknown(units, here()));
        if (votesThatMayBeNew() > 0) {
            unknown.add(context.joining().cause());
        }
        return unknown;
    }

    /** Whether there are more votes than the declared size. */
    public boolean isLargerThanDeclared() {
        return reported == null
                && replication.sharing() != Replication.By.Any
                && present() > replication.factor();
    }

    /** The votes of all members. */
    public int present() {
        int votes = 0;
        for (Unit unit : units) {
            votes += unit.votes();
        }
        return votes;
    }

    /**
     * Returns the replication factor, or the number of votes if that is larger and all members hold
     * all data.
     */
    int size() {
        int factor = replication.factor() - (assume == Assume.BEST ? votesThatMayBeNew() : 0);
        return replication.sharing() == Replication.By.Any ? factor : Math.max(factor, present());
    }

    /**
     * Returns how many votes of the replication factor may belong to members that have not joined
     * yet. Skips the search while no vote is missing.
     */
    private int votesThatMayBeNew() {
        boolean lacks =
                context.policy().policy().generated()
                        && present() + replication.external() < replication.factor();
        return lacks ? context.joining().votesInFactor() : 0;
    }

    /** Lets the members that the policy declares as external count as lost. */
    public GroupBuilder withoutExternal() {
        externalLost = true;
        return this;
    }

    /** Returns how many votes of the group belong in this cluster, and not to external members. */
    private int here() {
        return Math.max(0, size() - replication.external());
    }

    /**
     * Returns the group. Votes that the replication factor expects and no member provides count as
     * down.
     */
    public ReplicaGroup build() {
        if (reported != null) {
            return reported.build(sites.all(), units, assume);
        }
        int external = externalLost ? 0 : replication.external();
        boolean any = replication.sharing() == Replication.By.Any;
        int here = here();
        ReplicaChoice choice = any ? racks.choice(units, here) : ReplicaChoice.EVERYBODY;
        int absent =
                Math.max(0, here - (any ? choice.size() : present()))
                        + replication.external()
                        - external;
        return new ReplicaGroup(
                        sites.all(),
                        units,
                        choice,
                        external,
                        absent,
                        needs == null ? QuorumNeeds.of(context.role(), size()) : needs,
                        context.caps(),
                        assume)
                .meteredBy(context.view().meter());
    }
}
