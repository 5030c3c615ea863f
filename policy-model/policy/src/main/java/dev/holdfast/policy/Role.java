package dev.holdfast.policy;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Members with the same job, how their data is replicated and what it must survive. Defaults are
 * filled in.
 */
@Doc(
        "A role is a set of members (database pods) that share rules, such as Kafka's brokers or"
                + " its controllers.")
@Schema.Rule(
        value =
                "!has(self.quorum) || !has(self.quorum.read) || type(self.quorum.read) == string ||"
                        + " int(self.quorum.read) <= self.replication.factor",
        message = "quorum.read asks for more units than factor says there are")
@Schema.Rule(
        value =
                "!has(self.quorum) || !has(self.quorum.write) || type(self.quorum.write) == string ||"
                        + " int(self.quorum.write) <= self.replication.factor",
        message = "quorum.write asks for more units than factor says there are")
@Schema.Rule(
        value = "!has(self.quorum) || self.quorum.acks <= self.replication.factor",
        message = "quorum.acks asks for more units than factor says there are")
public record Role(
        @Doc("The role's name, unique in the policy.")
                @Schema.Default("\"" + Role.DEFAULT_NAME + "\"")
                @Schema.Matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")
                String name,
        @Doc("Selects the role's members among the policy's pods. Default: all.")
                Optional<LabelSelector> selector,
        @Doc("Selects members by StatefulSet ordinal, if no label tells the roles apart.")
                Optional<Members> members,
        @Doc(
                        "Selects helper pods that decide a future member's location, such as a Job"
                                + " that first mounts its PVC. Holdfast places a helper like that"
                                + " member, but never counts it. Default: CloudNativePG's Jobs,"
                                + " and pods with the label `mon_canary`.")
                Optional<LabelSelector> initializers,
        @Doc("Which members store the same data, and how many replicas there should be.")
                @Schema.Required
                Replication replication,
        @Doc("How many units a read and a write need.") Quorum quorum,
        @Doc(
                        "The goals: failures that the database must tolerate. Each entry is"
                                + " checked separately. Default: the loss of one node.")
                @Schema.Size(max = 16)
                List<Goal> survive,
        @Doc("Limits on the members per zone, rack or node.")
                @Schema.Size(max = 16)
                @Schema.MapKey("domain")
                List<Spread> spread,
        @Doc("Which volumes contain data, and how the storage system replicates them.")
                Volume volume,
        @Doc("Whether members should run on nodes that store their volumes.")
                DataLocality dataLocality,
        @Doc("When a member may be evicted.") Disruption disruption,
        @Doc("Changes to this role's pods, if one StatefulSet runs several roles.")
                Overrides overrides,
        @Doc("Set this if the role may not describe the database exactly.")
                Optional<Uncertainty> uncertain,
        @Doc(
                        "How Holdfast uses DataReports. `IfPresent` (default): a fresh report"
                                + " replaces the role's replica groups. If the report says what reads and writes need, it also replaces `quorum` and `uncertain`. `Required`: in addition, without a fresh report a yes becomes unknown, and no running member may be evicted. `Additional`: both the role and the"
                                + " report must allow a disruption.")
                Optional<Reports> reports,
        @Doc(
                        "With `Warn`, this role refuses nothing, even if the policy has `Enforce`."
                                + " Default: the policy's `enforcement`.")
                Optional<PolicySpec.Enforcement> enforcement,
        @Doc("Deprecated: the old name of `dataLocality`. Ignored if `dataLocality` is set.")
                Optional<DataLocality> converge) {

    /** The name of a role to which nobody has given one. */
    public static final String DEFAULT_NAME = "members";

    public Role {
        int factor = replication.factor();
        quorum = quorum.withDefaultsFor(replication);
        survive = survive.isEmpty() ? List.of(Goal.oneNode()) : survive;
        survive = survive.stream().map(goal -> goal.withDefaultsFor(factor)).toList();
        spread = withDefaults(spread, survive);
    }

    /** Whether some goal names a domain. */
    public boolean hasGoalAbout(String domain) {
        return survive.stream().anyMatch(goal -> goal.lose().containsKey(domain));
    }

    /** The doubt that makes this result of the arithmetic unknown; empty where it counts. */
    public Optional<Uncertainty> doubtOf(PolicyStatus.Result result) {
        return uncertain.filter(doubt -> doubt.doubts(result));
    }

    /** What may be said of a result of the arithmetic. */
    public PolicyStatus.Result certain(PolicyStatus.Result result) {
        return doubtOf(result).isPresent() ? PolicyStatus.Result.UNKNOWN : result;
    }

    /** Whether it refuses nothing, whatever its policy's enforcement is. */
    public boolean onlyWarns() {
        return enforcement.equals(Optional.of(PolicySpec.Enforcement.Warn));
    }

    /** {@link #reports} with its default. */
    public Reports reportsMode() {
        return reports.orElse(Reports.IfPresent);
    }

    /** This role with a doubt on top of its own, which no report removes. */
    public Role doubted(Uncertainty doubt) {
        return with(
                Optional.of(uncertain.map(own -> own.and(doubt)).orElse(doubt)),
                Optional.of(Reports.Additional));
    }

    /** This role where a report has replaced what was uncertain. */
    public Role withoutDoubt() {
        return with(Optional.empty(), reports);
    }

    /** Returns this role with another replication. */
    public Role withReplication(Replication other) {
        return with(selector, other, quorum, survive, uncertain, reports);
    }

    /** This role with another number of units. */
    public Role withFactor(int factor) {
        return with(selector, replication.withFactor(factor), quorum, survive, uncertain, reports);
    }

    /** This role with another quorum. */
    public Role withQuorum(Quorum other) {
        return with(selector, replication, other, survive, uncertain, reports);
    }

    /** This role for other pods. */
    public Role withSelector(LabelSelector other) {
        return with(Optional.of(other), replication, quorum, survive, uncertain, reports);
    }

    private Role with(Optional<Uncertainty> doubt, Optional<Reports> mode) {
        return with(selector, replication, quorum, survive, doubt, mode);
    }

    private Role with(
            Optional<LabelSelector> pods,
            Replication copies,
            Quorum needs,
            List<Goal> goals,
            Optional<Uncertainty> doubt,
            Optional<Reports> mode) {
        return new Role(
                name,
                pods,
                members,
                initializers,
                copies,
                needs,
                goals,
                spread,
                volume,
                dataLocality,
                disruption,
                overrides,
                doubt,
                mode,
                enforcement,
                converge);
    }

    /**
     * Auto for the domains that survive names, node 1 Preferred, unless the policy says otherwise
     * for that domain.
     */
    private static List<Spread> withDefaults(List<Spread> given, List<Goal> survive) {
        Set<String> said = new LinkedHashSet<>();
        given.forEach(spread -> said.add(spread.domain()));
        List<Spread> all = new ArrayList<>(given);
        if (said.add(Domain.NODE_NAME)) {
            all.add(new Spread(Domain.NODE_NAME, 1, Spread.Mode.Preferred));
        }
        for (Goal goal : survive) {
            for (String domain : goal.lose().keySet()) {
                if (said.add(domain)) {
                    all.add(new Spread(domain, 1, Spread.Mode.Auto));
                }
            }
        }
        return List.copyOf(all);
    }

    /** How reports count. */
    @Doc("How Holdfast uses DataReports about the role's members.")
    public enum Reports {
        IfPresent,
        Required,
        Additional
    }

    /** Members by ordinal. */
    @Doc("Selects a role's pods by their StatefulSet ordinal, if no label tells the roles apart.")
    public record Members(
            @Doc("Ordinals and ranges, both ends included, for example `0-2,5`.")
                    @Schema.Required
                    @Schema.Matches(Members.ORDINALS)
                    String ordinals) {
        private static final String ORDINALS =
                "[0-9]{1,9}(-[0-9]{1,9})?(,[0-9]{1,9}(-[0-9]{1,9})?){0,63}";

        /** The members that a text names; empty when it has no ordinals or is not written so. */
        public static Optional<Members> of(String ordinals) {
            return ordinals.matches(ORDINALS)
                    ? Optional.of(new Members(ordinals))
                    : Optional.empty();
        }

        /** These and one more; empty if that is too many to write. */
        public Optional<Members> with(int ordinal) {
            return contains(ordinal) ? Optional.of(this) : of(ordinals + "," + ordinal);
        }

        /** These but for one; empty when none is left. */
        public Optional<Members> without(int ordinal) {
            List<String> ranges = new ArrayList<>();
            for (String range : ordinals.split(",", -1)) {
                String[] ends = range.split("-", -1);
                int first = Integer.parseInt(ends[0]);
                int last = Integer.parseInt(ends[ends.length - 1]);
                add(ranges, first, Math.min(last, ordinal - 1));
                add(ranges, Math.max(first, ordinal + 1), last);
            }
            return ranges.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Members(String.join(",", ranges)));
        }

        private static void add(List<String> ranges, int first, int last) {
            if (first <= last) {
                ranges.add(first == last ? Integer.toString(first) : first + "-" + last);
            }
        }

        /** Whether the ordinal is one of these. */
        public boolean contains(int ordinal) {
            for (String part : ordinals.split(",", -1)) {
                int dash = part.indexOf('-');
                int first = Integer.parseInt(dash < 0 ? part : part.substring(0, dash));
                int last = dash < 0 ? first : Integer.parseInt(part.substring(dash + 1));
                if (first <= ordinal && ordinal <= last) {
                    return true;
                }
            }
            return false;
        }
    }

    /** This role with other goals. */
    public Role withGoals(List<Goal> goals) {
        return with(selector, replication, quorum, goals, uncertain, reports);
    }
}
