package dev.holdfast.reporters.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/**
 * The states of three members in which {@link DiskTrial} asks whether a disk may be destroyed. Each
 * starts from a healthy database. Of two followers in the same condition, only one is asked about.
 */
public enum DiskState {
    HEALTHY("healthy", "a follower", "the leader") {
        @Override
        List<String> arrange(TriedDatabase database, String leader, List<String> followers) {
            return List.of(followers.getFirst(), leader);
        }
    },
    ONE_LAGS("a follower lags", "that follower", "the other follower", "the leader") {
        @Override
        List<String> arrange(TriedDatabase database, String leader, List<String> followers)
                throws Exception {
            database.lag(followers.getFirst());
            database.write();
            return List.of(followers.getFirst(), followers.getLast(), leader);
        }
    },
    ONE_CUT_OFF("a follower is cut off", "that follower", "the other follower", "the leader") {
        @Override
        List<String> arrange(TriedDatabase database, String leader, List<String> followers)
                throws Exception {
            database.cutOff(followers.getFirst());
            database.write();
            return List.of(followers.getFirst(), followers.getLast(), leader);
        }
    },
    BOTH_LAG("both followers lag", "a follower", "the leader") {
        @Override
        List<String> arrange(TriedDatabase database, String leader, List<String> followers)
                throws Exception {
            for (String follower : followers) {
                database.lag(follower);
            }
            database.write();
            return List.of(followers.getFirst(), leader);
        }
    },
    BOTH_CUT_OFF("both followers are cut off", "a follower", "the leader") {
        @Override
        List<String> arrange(TriedDatabase database, String leader, List<String> followers)
                throws Exception {
            writeToFewest(database, followers);
            return List.of(followers.getFirst(), leader);
        }
    },
    ONE_DEAD("a follower is dead", "that follower", "the other follower", "the leader") {
        @Override
        List<String> arrange(TriedDatabase database, String leader, List<String> followers)
                throws Exception {
            database.kill(followers.getFirst());
            database.write();
            return List.of(followers.getFirst(), followers.getLast(), leader);
        }
    },
    ONE_EMPTY("a follower is back empty", "that follower", "the other follower", "the leader") {
        @Override
        List<String> arrange(TriedDatabase database, String leader, List<String> followers)
                throws Exception {
            database.bringBackEmpty(followers.getFirst());
            return List.of(followers.getFirst(), followers.getLast(), leader);
        }
    },
    BEFORE_ELECTION(
            "the leader is dead, before the election",
            "the dead leader",
            "a follower that was behind",
            "the other follower") {
        @Override
        List<String> arrange(TriedDatabase database, String leader, List<String> followers)
                throws Exception {
            writeToFewest(database, followers);
            database.delayElection();
            database.kill(leader);
            database.endFaultsOf(followers);
            assertThat(database.findLeader()).as("a leader before the election").isEmpty();
            return List.of(leader, followers.getFirst(), followers.getLast());
        }
    },
    AFTER_ELECTION(
            "the leader is dead, after the election",
            "the dead leader",
            "the follower",
            "the new leader") {
        @Override
        List<String> arrange(TriedDatabase database, String leader, List<String> followers)
                throws Exception {
            writeToFewest(database, followers);
            database.kill(leader);
            database.endFaultsOf(followers);
            database.write();
            String elected = database.leader();
            return List.of(leader, followers.get(1 - followers.indexOf(elected)), elected);
        }
    };

    final String title;

    /** Describes the members that are asked about. */
    final List<String> subjects;

    DiskState(String title, String... subjects) {
        this.title = title;
        this.subjects = List.of(subjects);
    }

    /** Brings a healthy database into this state, and returns the pods of the {@link #subjects}. */
    abstract List<String> arrange(TriedDatabase database, String leader, List<String> followers)
            throws Exception;

    /** Whether the first subject must get a yes, so that refusing everything does not pass. */
    boolean needsYes() {
        return this == HEALTHY || this == AFTER_ELECTION;
    }

    /** Whether the leader must acknowledge writes alone to reach this state. */
    boolean needsAsynchronousWrites() {
        return this == BOTH_LAG || this == BOTH_CUT_OFF;
    }

    /** Makes writes that as few members have as the database allows. */
    private static void writeToFewest(TriedDatabase database, List<String> followers)
            throws Exception {
        if (database.isAsynchronous()) {
            for (String follower : followers) {
                database.cutOff(follower);
            }
        } else {
            database.lag(followers.getFirst());
        }
        database.write();
    }
}
