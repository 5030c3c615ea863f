package dev.holdfast.reason;

import java.util.Optional;

/** A remedy that edits a policy, or offers that. */
public interface PolicyRemedy extends Remedy {
    /** What whoever edits a generated policy must know, as a clause. */
    String TAKEOVER =
            "an edit makes this generated policy yours, so it no longer follows the database, until you delete it";

    /** Advice that no facts of the cluster go into. */
    record Edit(String action) implements PolicyRemedy {}

    /** The same remedy for a policy that the leader keeps. */
    record OfGenerated(PolicyRemedy remedy) implements Remedy {
        @Override
        public String action() {
            return remedy.action() + " (" + TAKEOVER + ")";
        }

        @Override
        public Optional<String> command() {
            return remedy.command();
        }
    }
}
