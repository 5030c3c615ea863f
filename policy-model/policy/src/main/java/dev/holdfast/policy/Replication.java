package dev.holdfast.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Who holds the same data, and the declared size of such a replica group, in units. */
@Doc(
        "Which members store the same data, and so form a replica group. A group's size is counted"
                + " in units. A unit is one vote or one replica of the data, usually one member.")
@Schema.Rule(
        value =
                "!has(self.by) || self.by != 'Labels' || (has(self.labels) && size(self.labels) > 0)",
        message = "by Labels needs labels")
@Schema.Rule(
        value = "!has(self.by) || self.by != 'Pattern' || has(self.pattern)",
        message = "by Pattern needs pattern")
@Schema.Rule(
        value = "!has(self.by) || self.by != 'Annotation' || has(self.annotation)",
        message = "by Annotation needs annotation")
@Schema.Rule(
        value =
                "!has(self.by) || self.by != 'Any' || (self.unitsPerMember == 1 && !has(self.erasure) && !has(self.witness) && !has(self.nonVoting) && !has(self.votes))",
        message =
                "by Any counts members: unitsPerMember, erasure, witness, nonVoting and votes do not go with it")
@Schema.Rule(
        value = "!has(self.erasure) || self.erasure.data + self.erasure.parity == self.factor",
        message = "factor must be erasure.data + erasure.parity")
@Schema.Rule(value = "self.external < self.factor", message = "external must be less than factor")
public record Replication(
        @Doc(
                        "Which members form a group. `Any`: the database picks any `factor`"
                                + " members for each piece of data (Cassandra, Kafka,"
                                + " Elasticsearch). `All`: every member stores all data. `Labels`,"
                                + " `Pattern`: see `labels` and `pattern`. `Annotation` is"
                                + " deprecated. The default is `Any`, which also fits a database"
                                + " with exactly `factor` members. It is `All` if you set"
                                + " `erasure`, `witness`, `nonVoting`, `votes`, `unitsPerMember`"
                                + " or `external`.")
                Optional<By> by,
        @Doc("The number of units in a complete replica group. A missing member counts as failed.")
                @Schema.Required
                @Schema.Range(min = 1, max = 1000)
                int factor,
        @Doc(
                        "With `by: Labels`: pods with the same values of these labels, such as a"
                                + " shard label, form a group.")
                @Schema.Each("A label's key.")
                @Schema.Size(max = 8)
                @Schema.Distinct
                List<String> labels,
        @Doc(
                        "With `by: Pattern`: a regular expression (RE2) for the pod's name. Pods"
                                + " with the same captures form a group. Repeat counts, as in"
                                + " `a{3}`, must be small.")
                @Schema.Size(min = 1, max = 512)
                Optional<String> pattern,
        @Doc("With `by: Any`: the racks over which the database spreads each group.")
                Optional<Rack> rack,
        @Doc(
                        "Units outside this cluster, for example in other regions. Holdfast"
                                + " assumes that they are up and fail independently.")
                @Schema.Default("0")
                @Schema.Range(min = 0, max = 999)
                int external,
        @Doc("How many units one member provides, such as its drives.")
                @Schema.Default("1")
                @Schema.Range(min = 1, max = 1000)
                int unitsPerMember,
        @Doc("Selects members that vote but store no data (arbiters).")
                Optional<LabelSelector> witness,
        @Doc(
                        "Selects members that store data, but neither vote nor acknowledge writes"
                                + " (MongoDB's non-voting members, Vitess rdonly, etcd learners).")
                Optional<LabelSelector> nonVoting,
        @Doc("Set this if the database uses erasure coding.") Optional<Erasure> erasure,
        @Doc(
                        "Deprecated: use `labels`. The pod annotation that lists the member's replica groups, comma separated, with"
                                + " `by: Annotation`. At most "
                                + Replication.MOST_GROUPS
                                + " groups; with more, the member's groups are unknown.")
                @Schema.Size(min = 1, max = 317)
                Optional<String> annotation,
        @Doc("Deprecated: use `nonVoting`. For members with different numbers of votes.")
                Optional<Votes> votes) {
    /** Every group of a member is judged when it is placed or evicted. */
    public static final int MOST_GROUPS = 128;

    public Replication {
        labels = List.copyOf(labels);
    }

    /** Returns this replication for a group of so many units, in which each member has all data. */
    public Replication amongAll(int units) {
        return new Replication(
                Optional.of(By.All),
                units,
                labels,
                pattern,
                rack,
                external,
                unitsPerMember,
                witness,
                nonVoting,
                erasure,
                annotation,
                votes);
    }

    Replication withFactor(int units) {
        return new Replication(
                by,
                units,
                labels,
                pattern,
                rack,
                external,
                unitsPerMember,
                witness,
                nonVoting,
                erasure,
                annotation,
                votes);
    }

    /** Who holds the same data, with the default filled in. */
    public By sharing() {
        boolean weighted =
                erasure.isPresent()
                        || witness.isPresent()
                        || nonVoting.isPresent()
                        || votes.isPresent()
                        || unitsPerMember != 1
                        || external != 0;
        return by.orElse(weighted ? By.All : By.Any);
    }

    /** Data lives while at least this many units do: erasure.data, else 1. */
    public int dataUnits() {
        return erasure.isEmpty() ? 1 : erasure.get().data();
    }

    /** The votes of a member: as labelled, else one for a witness, else one for each unit. */
    public int votes(Map<String, String> member) {
        if (matches(nonVoting, member)) {
            return 0;
        }
        int usual = matches(witness, member) ? 1 : unitsPerMember;
        // More than factor makes the group too large, whatever the number is.
        return votes.isEmpty() ? usual : Math.min(votes.get().of(member, usual), factor + 1);
    }

    /** How many units of data a member with these labels holds. */
    public int data(Map<String, String> member) {
        return matches(witness, member) ? 0 : unitsPerMember;
    }

    /** The rack of a member with these labels, if one of them names it. */
    public Optional<String> rackOf(Map<String, String> member) {
        return rack.flatMap(Rack::label).map(member::get);
    }

    private static boolean matches(Optional<LabelSelector> selector, Map<String, String> labels) {
        return selector.isPresent() && selector.get().matches(labels);
    }

    /** Who holds the same data. */
    @Doc("Which members form a replica group.")
    public enum By {
        All,
        Labels,
        Pattern,
        Annotation,
        Any
    }

    /** The database's own rack. */
    @Doc(
            "For a rack-aware database, such as Cassandra: how Holdfast finds each member's rack."
                    + " It reads the pod label `label`, or else uses the node's `domain`, such as"
                    + " its zone.")
    public record Rack(
            @Doc("The failure domain that serves as the rack if the pod has no rack label.")
                    @Schema.Default("\"zone\"")
                    @Schema.Size(min = 1, max = 32)
                    String domain,
            @Doc("The pod label with the member's rack.") @Schema.Size(min = 1, max = 317)
                    Optional<String> label,
            @Doc(
                            "The most members of one replica group that the database puts in one"
                                    + " rack. For CockroachDB, TiKV and Kafka, use `factor`"
                                    + " divided by the number of racks, rounded up. For HDFS, use"
                                    + " 2. By default, a group uses as many racks as possible and"
                                    + " its remaining members may be in any rack, as in Cassandra.")
                    @Schema.Range(min = 1, max = 1000)
                    Optional<Integer> max) {}

    /** Votes from a label. */
    @Doc("Deprecated: use `nonVoting`. Reads each member's number of votes from a pod label.")
    public record Votes(
            @Doc("The pod label whose value, an integer of 0 or more, is the member's votes.")
                    @Schema.Required
                    @Schema.Size(min = 1, max = 317)
                    String label) {
        private static final Pattern NUMBER = Pattern.compile("[0-9]{1,6}");

        int of(Map<String, String> member, int otherwise) {
            String text = member.getOrDefault(label, "");
            return NUMBER.matcher(text).matches() ? Integer.parseInt(text) : otherwise;
        }
    }

    /** Erasure coding: k data and m parity units. */
    @Doc(
            "For a database that splits its data into data and parity units, such as drives. With"
                    + " `{data: 4, parity: 2}`, the data survives while any 4 of the 6 units do.")
    public record Erasure(
            @Doc("Data units (k). This many units must survive.")
                    @Schema.Required
                    @Schema.Range(min = 1, max = 1000)
                    int data,
            @Doc("Parity units (m).") @Schema.Required @Schema.Range(min = 0, max = 1000)
                    int parity) {}

    /** The same where any so many members may hold a piece of the data. */
    public Replication amongAny(int units) {
        return new Replication(
                Optional.of(By.Any),
                units,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                external,
                unitsPerMember,
                witness,
                nonVoting,
                erasure,
                annotation,
                votes);
    }
}
