package dev.holdfast.report;

import dev.holdfast.policy.Doc;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.document.Printable;
import java.util.Optional;

/** What a report says about one pod. It holds in every group of that pod. */
@Doc("The state of one pod of the database. It applies in all of the pod's replica groups.")
public record Member(
        @Doc("The pod's name, in the namespace of the report.")
                @Schema.Required
                @Schema.Size(min = 1, max = 253)
                @Schema.Matches("[a-z0-9]([-a-z0-9.]*[a-z0-9])?")
                String pod,
        @Doc(
                        "The pod's `metadata.uid`. The report does not confirm that a replacement"
                                + " pod is current.")
                @Schema.Required
                @Schema.Size(min = 1, max = 64)
                String uid,
        @Doc(
                        "Whether the member has caught up. If `false`, it still votes, but it has"
                                + " no safe replica and acknowledges no write in any group.")
                @Schema.Required
                boolean current,
        @Doc(
                        "Whether the member fails to respond. It then counts as behind, and has no"
                                + " vote. Default `false`.")
                Optional<Boolean> silent,
        @Doc(
                        "Whether the member is the primary or the elected leader. If the database has"
                                + " leaders, a group without one lets no data be destroyed. Default `false`.")
                Optional<Boolean> leader,
        @Doc("The member's votes. A member with 0 votes also serves no reads or writes. Default 1.")
                @Schema.Range(min = 0, max = 1000)
                Optional<Integer> votes,
        @Doc(
                        "Whether the member is the leader, or can take over automatically. A group"
                                + " works only while an electable member is up and current."
                                + " Default `true`.")
                Optional<Boolean> electable,
        @Doc("Whether the member votes but stores no data, like an arbiter. Default `false`.")
                Optional<Boolean> witness,
        @Doc(
                        "The member's shard or replica set. With `routing: true` in the policy, it"
                                + " becomes a pod label for Services.")
                @Schema.Size(min = 1, max = 63)
                @Schema.Matches("[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?")
                Optional<String> group,
        @Doc(
                        "Explains the member's state. Messages print it after the pod's name: `is"
                                + " 53 MB behind`.")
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
