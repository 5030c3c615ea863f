package dev.holdfast.reporters.ask;

import dev.holdfast.reporters.targets.Pod;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a reporter has found out in one round. A reporter adds every group that there is; equal ones
 * are merged later, and too many are summarised. For one thread.
 *
 * <p>A standby cluster is healthy, and results call it a standby. These count as one: Patroni's
 * standby clusters, CloudNativePG's replica clusters, a Galera whose nodes are all read-only, a
 * read-only MySQL group with a source, Redis replicas of a master elsewhere without Sentinels, and
 * ZooKeeper's observers.
 */
public final class Observation {
    /** A few bytes of a reply can make a group, so their size does not bound the memory. */
    private static final int MOST_GROUPS = 250_000;

    /** Nor does their number: each may repeat a long name, or all nodes. */
    private static final long MOST_BYTES = 48 << 20;

    final Map<String, MemberObservation> members = new HashMap<>();
    final Map<String, String> racks = new HashMap<>();
    final List<GroupObservation> groups = new ArrayList<>();
    final Set<String> unseen = new LinkedHashSet<>();
    private long bytes;

    /** What is known of a member. It is not current until the reporter says so. */
    public MemberObservation member(Pod pod) {
        return members.computeIfAbsent(pod.name(), _ -> new MemberObservation());
    }

    /**
     * Adds a group.
     *
     * @param name in the database's words, such as {@code topic orders}
     */
    public GroupObservation group(String name) {
        if (groups.size() == MOST_GROUPS) {
            throw tooLarge("the database has more than " + MOST_GROUPS + " replica groups");
        }
        bytes += groups.isEmpty() ? 0 : groups.getLast().memory();
        if (bytes > MOST_BYTES) {
            throw tooLarge("the replica groups take more than " + (MOST_BYTES >> 20) + " MiB");
        }
        GroupObservation group = new GroupObservation(name);
        groups.add(group);
        return group;
    }

    private static UncheckedIOException tooLarge(String message) {
        return new UncheckedIOException(new Unanswered(Unanswered.Kind.TOO_LARGE, message));
    }

    /** Adds a sentence about what matters for the data and what the database does not reveal. */
    public void unseen(String sentence) {
        unseen.add(sentence);
    }

    /** The database takes its writes from another one, and none from clients. That is healthy. */
    public void standby() {
        unseen("This is a standby cluster, which does not reveal how far it is behind its source.");
    }

    /**
     * Tells the rack or zone of a member. A summary of many groups keeps what their racks
     * guarantee; without racks it cannot say that a zone may be lost.
     */
    public void rack(Pod pod, String rack) {
        racks.put(pod.name(), rack);
    }
}
