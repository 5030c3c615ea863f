package dev.holdfast.reporters.ask;

import dev.holdfast.report.Group;
import dev.holdfast.reporters.targets.Pod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Group} while a reporter fills it in. Each fact means what it means there; 0 is absent.
 */
public final class GroupObservation {
    final String name;

    /** A name stands once for each copy. */
    final List<String> members = new ArrayList<>(3);

    // Most of 100,000 groups have none of these, and share the empty ones.
    List<String> behind = List.of();
    List<String> withoutPod = List.of();
    Map<String, String> racks = Map.of();

    @Nullable String role;
    @Nullable String because;
    int lacks;
    int read;
    int write;
    int quorum;
    int data = 1;
    int acked;
    boolean inMemory;
    boolean guardOnly;
    int choose;
    int perRack;
    int count = 1;

    GroupObservation(String name) {
        this.name = name;
    }

    /** A group of this name without members. */
    GroupObservation withSameNeeds() {
        GroupObservation other =
                new GroupObservation(name).needs(read, write).quorum(quorum).acked(acked);
        other.role = role;
        other.data = data;
        other.inMemory = inMemory;
        other.guardOnly = guardOnly;
        return other;
    }

    /** The bytes that its texts and lists take, about. The names of pods are shared. */
    long memory() {
        long bytes = (long) name.length() + (because == null ? 0 : because.length());
        for (String member : withoutPod) {
            bytes += 48 + member.length();
        }
        return bytes + 6L * (members.size() + behind.size()) + 48L * racks.size();
    }

    /** Adds a member, or one more copy of a member. */
    public GroupObservation member(Pod pod) {
        members.add(pod.name());
        return this;
    }

    /** Adds so many copies of a member. */
    public GroupObservation member(Pod pod, int copies) {
        members.addAll(Collections.nCopies(copies, pod.name()));
        return this;
    }

    /** Adds a member that is not current in this group. */
    public GroupObservation behind(Pod pod) {
        behind = with(behind, pod.name());
        return member(pod);
    }

    /** Adds a member that the database counts, and that no pod is. */
    public GroupObservation withoutPod(String member) {
        withoutPod = with(withoutPod, member);
        return this;
    }

    private static List<String> with(List<String> names, String name) {
        List<String> own = names.isEmpty() ? new ArrayList<>(1) : names;
        own.add(name);
        return own;
    }

    public GroupObservation lacks(int copies) {
        lacks = copies;
        return this;
    }

    /** The current copies that a read and a write need. */
    public GroupObservation needs(int toRead, int toWrite) {
        read = toRead;
        write = toWrite;
        return this;
    }

    public GroupObservation quorum(int votes) {
        quorum = votes;
        return this;
    }

    /** The needs of Raft and its like: a majority votes, and has every write. */
    public GroupObservation majorityOf(int voters) {
        return quorum(voters / 2 + 1).needs(1, voters / 2 + 1);
    }

    public GroupObservation data(int units) {
        data = units;
        return this;
    }

    /** It only decides who serves: no data is lost with its members. */
    public GroupObservation withoutData() {
        return data(0);
    }

    /** Its copies go with their pods. */
    public GroupObservation inMemory() {
        inMemory = true;
        return this;
    }

    /** Clients work without it, and a drain must keep it. */
    public GroupObservation guardOnly() {
        guardOnly = true;
        return this;
    }

    public GroupObservation acked(int copies) {
        acked = copies;
        return this;
    }

    public GroupObservation choose(int copies) {
        choose = copies;
        return this;
    }

    /** The rack of a member of a rule, by the name of its pod or as in {@link #withoutPod}. */
    public GroupObservation rack(String member, String rack) {
        racks = racks.isEmpty() ? new HashMap<>() : racks;
        racks.put(member, rack);
        return this;
    }

    public GroupObservation role(String ofPolicy) {
        role = ofPolicy;
        return this;
    }

    public GroupObservation because(String clause) {
        because = clause;
        return this;
    }
}
