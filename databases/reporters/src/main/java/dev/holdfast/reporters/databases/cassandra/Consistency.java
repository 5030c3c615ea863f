package dev.holdfast.reporters.databases.cassandra;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import java.util.Arrays;
import java.util.Optional;

/** The level at which clients read and write. Each is judged within one datacenter. */
enum Consistency {
    /** No option names one, so the policy's quorum applies. */
    OF_POLICY,
    ONE,
    LOCAL_ONE,
    QUORUM,
    LOCAL_QUORUM,
    EACH_QUORUM,
    ALL;

    static Consistency of(DatabaseConnection database) throws Unanswered {
        Optional<String> named = database.option("consistency");
        if (named.isEmpty()) {
            return OF_POLICY;
        }
        return Arrays.stream(values())
                .filter(level -> level != OF_POLICY && level.name().equalsIgnoreCase(named.get()))
                .findFirst()
                .orElseThrow(() ->
                        new Unanswered(
                                Kind.SETTINGS,
                                "the option consistency must be ONE, LOCAL_ONE, QUORUM, LOCAL_QUORUM, EACH_QUORUM or ALL"));
    }

    void apply(GroupObservation group, int copies) {
        int needed =
                switch (this) {
                    case OF_POLICY -> 0;
                    case ONE, LOCAL_ONE -> 1;
                    case QUORUM, LOCAL_QUORUM, EACH_QUORUM -> copies / 2 + 1;
                    case ALL -> copies;
                };
        group.needs(needed, needed);
    }
}
