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
@Doc("Members that hold the same data, or that vote together.")
public record Group(
        @Doc("An example in the database's words: `topic orders`, `keyspace shop`.")
                @Schema.Required
                @Schema.Size(min = 1, max = ReportSpec.LONGEST_NAME)
                String name,
        @Doc("How many equal groups it stands for. Default 1.")
                @Schema.Range(min = 1, max = Integer.MAX_VALUE)
                Optional<Integer> count,
        @Doc(
                        "The role of a policy that it belongs to, where a pod has several: `controllers`. It"
                                + " counts for the roles of its members if they have no role of this name.")
                @Schema.Size(min = 1, max = 63)
                Optional<String> role,
        @Doc("The pods in it.")
                @Schema.Each("The `pod` of one of the report's members.")
                @Schema.Size(max = ReportSpec.MOST_MEMBERS)
                @Schema.Distinct
                List<String> members,
        @Doc("Those of its members that are not current in this group.")
                @Schema.Each("One of `members`.")
                @Schema.Size(max = ReportSpec.MOST_MEMBERS)
                @Schema.Distinct
                List<String> behind,
        @Doc(
                        "Members that the database counts and that have no pod here. Each has one vote and one"
                                + " copy. They are down, except as many as the policy declares `external`.")
                @Schema.Each("A name in the database's words.")
                @Schema.Size(max = ReportSpec.MOST_MEMBERS)
                @Schema.Distinct
                List<String> withoutPod,
        @Doc("Copies that it should have besides, such as unassigned shards or dead drives.")
                @Schema.Range(min = 0, max = 1000)
                Optional<Integer> lacks,
        @Doc("For members that hold more than one copy or drive of it: how many.")
                @Schema.Each("The copies of this member.")
                @Schema.Size(max = ReportSpec.MOST_MEMBERS)
                @Schema.Range(min = 1, max = 1000)
                Map<String, Integer> copies,
        @Doc("Current copies that a read needs. Without it, the policy's `quorum.read`.")
                @Schema.Range(min = 1, max = 1000)
                Optional<Integer> read,
        @Doc("Current copies that a write needs. Without it, the policy's `quorum.write`.")
                @Schema.Range(min = 1, max = 1000)
                Optional<Integer> write,
        @Doc("Votes that reads and writes need besides. Default 0: it has no election by votes.")
                @Schema.Range(min = 0, max = 1000)
                Optional<Integer> quorum,
        @Doc(
                        "Copies that must live for the data to live: the data units of an erasure code. 0 for a group"
                                + " that holds no data and only decides who serves. Default 1.")
                @Schema.Range(min = 0, max = 1000)
                Optional<Integer> data,
        @Doc("Copies that every acknowledged write is on. Default: what a write needs.")
                @Schema.Range(min = 1, max = 1000)
                Optional<Integer> acked,
        @Doc(
                        "Whether its copies are in memory, and go with their pods whatever volumes these"
                                + " have. Default `false`.")
                Optional<Boolean> inMemory,
        @Doc(
                        "Whether only evictions, restarts and scale-downs must keep it. Goals leave it out: clients work without it, as without a quorum of Sentinels. Default `false`.")
                Optional<Boolean> guardOnly,
        @Doc("Makes it a rule: any so many of its members may hold a piece of data.")
                @Schema.Range(min = 1, max = 1000)
                Optional<Integer> choose,
        @Doc(
                        "With `choose`: the rack of every member. The copies are in as many racks as possible.")
                @Schema.Each("The rack of this member, in the database's words.")
                @Schema.Size(max = 2 * ReportSpec.MOST_MEMBERS)
                Map<String, String> racks,
        @Doc("With `racks`: at most so many copies are in one rack, and any rack may be left out.")
                @Schema.Range(min = 1, max = 1000)
                Optional<Integer> perRack,
        @Doc("What is special about it, as a clause: `the cluster is paused`.")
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
