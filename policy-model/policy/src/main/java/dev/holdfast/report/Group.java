package dev.holdfast.report;

import dev.holdfast.policy.Doc;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.document.Printable;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One replica group of a report, or a rule that stands for many. */
@Doc(
        "A replica group: members that store the same data or vote together, such as the replicas"
                + " of one Kafka partition.")
public record Group(
        @Doc(
                        "The database's name for the group, or for one example of `count` groups:"
                                + " `topic orders`.")
                @Schema.Required
                @Schema.Size(min = 1, max = ReportSpec.LONGEST_NAME)
                String name,
        @Doc("How many identical groups this entry represents. Default 1.")
                @Schema.Range(min = 1, max = Integer.MAX_VALUE)
                Optional<Integer> count,
        @Doc(
                        "If the pods have several policy roles: this group's role, such as"
                                + " `controllers`. If a member has no role of this name, the group counts for the roles that the member has.")
                @Schema.Size(min = 1, max = 63)
                Optional<String> role,
        @Doc("The pods in the group.")
                @Schema.Each("The `pod` of one of the report's members.")
                @Schema.Size(max = ReportSpec.MOST_MEMBERS)
                @Schema.Distinct
                List<String> members,
        @Doc("The members that lag in this group.")
                @Schema.Each("One of `members`.")
                @Schema.Size(max = ReportSpec.MOST_MEMBERS)
                @Schema.Distinct
                List<String> behind,
        @Doc(
                        "Members that the database counts, but that have no pod here. Each has one"
                                + " vote and one replica. They count as down, except as many as"
                                + " the policy's `replication.external`.")
                @Schema.Each("A name in the database's words.")
                @Schema.Size(max = ReportSpec.MOST_MEMBERS)
                @Schema.Distinct
                List<String> withoutPod,
        @Doc("The number of missing replicas, such as unassigned shards or dead drives.")
                @Schema.Range(min = 0, max = 1000)
                Optional<Integer> lacks,
        @Doc("The number of replicas or drives of each member that has more than one.")
                @Schema.Each("The replicas of this member.")
                @Schema.Size(max = ReportSpec.MOST_MEMBERS)
                @Schema.Range(min = 1, max = 1000)
                Map<String, Integer> copies,
        @Doc("Current replicas that a read needs. Default: the policy's `quorum.read`.")
                @Schema.Range(min = 1, max = 1000)
                Optional<Integer> read,
        @Doc("Current replicas that a write needs. Default: the policy's `quorum.write`.")
                @Schema.Range(min = 1, max = 1000)
                Optional<Integer> write,
        @Doc("Votes that reads and writes also need. Default 0: the group does not vote.")
                @Schema.Range(min = 0, max = 1000)
                Optional<Integer> quorum,
        @Doc(
                        "Replicas that must survive to keep the data, such as an erasure code's"
                                + " data units. Use 0 for a group that only elects and stores no"
                                + " data. Default 1.")
                @Schema.Range(min = 0, max = 1000)
                Optional<Integer> data,
        @Doc("Replicas that store every acknowledged write. Default: as many as a write needs.")
                @Schema.Range(min = 1, max = 1000)
                Optional<Integer> acked,
        @Doc(
                        "Whether the replicas are in memory, and so are lost with their pods"
                                + " despite any volumes. Default `false`.")
                Optional<Boolean> inMemory,
        @Doc(
                        "Set this if clients work without the group, as without a quorum of Redis"
                                + " Sentinels. Goals then ignore the group, but evictions,"
                                + " restarts and scale-downs must still preserve it. Default"
                                + " `false`.")
                Optional<Boolean> guardOnly,
        @Doc(
                        "Describes many groups at once. With `choose: 3`, any three of `members`"
                                + " may form a group.")
                @Schema.Range(min = 1, max = 1000)
                Optional<Integer> choose,
        @Doc("With `choose`: each member's rack. Each group spans as many racks as possible.")
                @Schema.Each("The rack of this member, in the database's words.")
                @Schema.Size(max = 2 * ReportSpec.MOST_MEMBERS)
                Map<String, String> racks,
        @Doc("With `racks`: the most replicas in one rack. A group then need not use every rack.")
                @Schema.Range(min = 1, max = 1000)
                Optional<Integer> perRack,
        @Doc("A clause that explains the group's state: `the cluster is paused`.")
                @Schema.Size(min = 1, max = ReportSpec.LONGEST_TEXT)
                Optional<String> because) {

    public Group {
        name = Printable.escape(name);
        members = List.copyOf(members);
        behind = List.copyOf(behind);
        withoutPod = withoutPod.stream().map(Printable::escape).toList();
        copies = copies.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(copies));
        Map<String, String> sorted = new TreeMap<>();
        racks.forEach((member, rack) -> sorted.put(Printable.escape(member), rack));
        racks = sorted.isEmpty() ? Map.of() : Collections.unmodifiableMap(sorted);
        because = because.map(Printable::escape);
    }

    /** How many copies a member holds, unless it is a witness. */
    public int copiesOf(String member) {
        return copies.getOrDefault(member, 1);
    }

    /** Whether it says what reads and writes need. If not, it is as uncertain as its role. */
    public boolean statesNeeds() {
        return read.isPresent() && write.isPresent();
    }

    /** Whether clients need it. */
    public boolean countsForGoals() {
        return !guardOnly.orElse(false);
    }
}
