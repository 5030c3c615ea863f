package dev.holdfast.report;

import dev.holdfast.policy.Doc;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.document.Printable;
import java.util.Optional;

/** What a report says about one pod. It holds in every group of that pod. */
@Doc("One pod of the database.")
public record Member(
        @Doc("The pod's name, in the namespace of the report.")
                @Schema.Required
                @Schema.Size(min = 1, max = 253)
                @Schema.Matches("[a-z0-9]([-a-z0-9.]*[a-z0-9])?")
                String pod,
        @Doc("The pod's `metadata.uid`. The report does not vouch for a later pod of that name.")
                @Schema.Required
                @Schema.Size(min = 1, max = 64)
                String uid,
        @Doc(
                        "Whether it has caught up. If not, it is behind in all its groups: it holds no safe copy"
                                + " and acknowledges no write. It keeps its vote.")
                @Schema.Required
                boolean current,
        @Doc(
                        "Whether it does not answer. It is then behind, and gives no vote either. Default `false`.")
                Optional<Boolean> silent,
        @Doc("Whether it takes the writes, or leads the election. Default `false`.")
                Optional<Boolean> leader,
        @Doc("Its votes. With 0 it also serves no read or write of a group. Default 1.")
                @Schema.Range(min = 0, max = 1000)
                Optional<Integer> votes,
        @Doc(
                        "Whether it leads, or can take over by itself. A group works only while such a member is"
                                + " up and current. Default `true`.")
                Optional<Boolean> electable,
        @Doc("Whether it votes and holds no data, as an arbiter does. Default `false`.")
                Optional<Boolean> witness,
        @Doc("The shard or replica set that it serves, for the label that Services select.")
                @Schema.Size(min = 1, max = 63)
                @Schema.Matches("[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?")
                Optional<String> group,
        @Doc("What is special about it, to follow its name in a sentence: `is 53 MB behind`.")
                @Schema.Size(min = 1, max = ReportSpec.LONGEST_TEXT)
                Optional<String> because) {

    public Member {
        because = because.map(Printable::escape);
        current = current && !silent.orElse(false);
    }

    /** {@link #silent} with its default. */
    public boolean isSilent() {
        return silent.orElse(false);
    }

    /** The same member once it has caught up. */
    public Member caughtUp() {
        return new Member(
                pod,
                uid,
                true,
                Optional.empty(),
                leader,
                votes,
                electable,
                witness,
                group,
                because);
    }

    /**
     * What holds for the next pod of this name: its part in the database, and nothing about its
     * health.
     */
    public Member succeeded() {
        return new Member(
                pod,
                uid,
                true,
                Optional.empty(),
                leader,
                votes,
                Optional.empty(),
                witness,
                group,
                Optional.empty());
    }

    /** The same member after it has stopped answering. */
    public Member silenced(String why) {
        return new Member(
                pod,
                uid,
                false,
                Optional.of(true),
                leader,
                votes,
                electable,
                witness,
                group,
                Optional.of(why));
    }

    /** {@link #leader} with its default. */
    public boolean leads() {
        return leader.orElse(false);
    }

    /** {@link #votes} with its default. */
    public int voteCount() {
        return votes.orElse(1);
    }

    /** {@link #electable} with its default. */
    public boolean mayLead() {
        return electable.orElse(true);
    }

    /** Whether it is no {@link #witness}. */
    public boolean holdsData() {
        return !witness.orElse(false);
    }
}
