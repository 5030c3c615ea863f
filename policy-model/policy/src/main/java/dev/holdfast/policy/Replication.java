package dev.holdfast.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Who holds the same data, and the declared size of such a replica group, in units. */
@Doc("Who holds the same data (a replica group), and how large such a group is.")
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
                        "Who holds the same data. `Any`: the database chooses, so any `factor` members may hold a piece of data"
                                + " (Cassandra, Kafka, Elasticsearch). `All`: all members of the role hold all data. `Labels`: members"
                                + " with the same values of `labels`. `Pattern`: members with the same captures of `pattern` on the"
                                + " name. `Annotation` is deprecated: the groups that `annotation` lists."
                                + " Default: `All` where `erasure`, `witness`, `nonVoting`, `votes`, `unitsPerMember` or `external` is"
                                + " set, else `Any`, which is right for every database that has just `factor` members, too.")
                Optional<By> by,
        @Doc("The size of a replica group, in units. A member that is absent counts as failed.")
                @Schema.Required
                @Schema.Range(min = 1, max = 1000)
                int factor,
        @Doc("Labels whose values together name the replica group, with `by: Labels`.")
                @Schema.Each("A label's key.")
                @Schema.Size(max = 8)
                @Schema.Distinct
                List<String> labels,
        @Doc(
                        "Regular expression (RE2 syntax) on the pod's name. Its captures together name the replica group, with `by: Pattern`."
                                + " Counts in braces (`a{3}`) must be small.")
                @Schema.Size(min = 1, max = 512)
                Optional<String> pattern,
        @Doc("The database's own rack, which limits the choices of `Any`.") Optional<Rack> rack,
        @Doc(
                        "Units outside this cluster (other regions). They count as up, in domains of their own.")
                @Schema.Default("0")
                @Schema.Range(min = 0, max = 999)
                int external,
        @Doc("Drives or copies that one member gives.")
                @Schema.Default("1")
                @Schema.Range(min = 1, max = 1000)
                int unitsPerMember,
        @Doc("Members that vote and hold no data (arbiters).") Optional<LabelSelector> witness,
        @Doc(
                        "Members that hold data and neither vote nor acknowledge (MongoDB's non-voting members, Vitess rdonly, etcd"
                                + " learners).")
                Optional<LabelSelector> nonVoting,
        @Doc("Erasure coding: data lives while at least `data` units do.")
                Optional<Erasure> erasure,
        @Doc(
                        "Deprecated: use `labels`. The pod annotation that lists the member's replica groups, comma separated, with"
                                + " `by: Annotation`. At most "
                                + Replication.MOST_GROUPS
                                + " groups; with more, the member's groups are unknown.")
                @Schema.Size(min = 1, max = 317)
                Optional<String> annotation,
        @Doc("Deprecated: use `nonVoting`. The votes of a member, where they differ.")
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
    @Doc("Who holds the same data.")
    public enum By {
        All,
        Labels,
        Pattern,
        Annotation,
        Any
    }

    /** The database's own rack. */
    @Doc("The database's own rack: the pod's `label`, else the node's value of `domain`.")
    public record Rack(
            @Doc("The domain whose value is a member's rack when the label is absent.")
                    @Schema.Default("\"zone\"")
                    @Schema.Size(min = 1, max = 32)
                    String domain,
            @Doc("The pod label with the member's rack.") @Schema.Size(min = 1, max = 317)
                    Optional<String> label,
            @Doc(
                            "At most so many of a replica group in one rack (CockroachDB, TiKV, Kafka: factor / racks, rounded up; HDFS: 2)."
                                    + " Without it Cassandra's walk: as many racks as there are, repeats in any.")
                    @Schema.Range(min = 1, max = 1000)
                    Optional<Integer> max) {}

    /** Votes from a label. */
    @Doc("Votes from a label of the pod.")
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
    @Doc("Erasure coding.")
    public record Erasure(
            @Doc("Data units (k): this many must live.")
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
