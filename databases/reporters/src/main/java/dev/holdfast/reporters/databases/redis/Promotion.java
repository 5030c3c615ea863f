package dev.holdfast.reporters.databases.redis;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Whether a replica runs the transaction with which a Sentinel makes it the master. */
sealed interface Promotion {

    /** One command that is refused aborts them all. */
    List<String> COMMANDS =
            List.of("MULTI", "SLAVEOF NO ONE", "CONFIG REWRITE", "CLIENT KILL TYPE normal", "EXEC");

    /** The list of more clients may be too long for a reply. */
    int MOST_CLIENTS = 1000;

    Pattern SENTINEL = Pattern.compile(" name=sentinel-[^\\n]{0,1000}? user=(\\S{1,200})");

    /** It does. */
    record Possible() implements Promotion {}

    /**
     * It does not.
     *
     * @param why to follow the replica's name
     */
    record Refused(String why) implements Promotion {}

    /** The server is too old to tell, or the reporter's user may not ask. */
    record Untold() implements Promotion {}

    /** Asks without running any of the commands. */
    static Promotion ask(RedisConnection replica, RedisServer server) throws IOException {
        if (server.settings().all().isEmpty()
                && refusal(replica, "CONFIG GET save")
                        .filter(it -> it.says("unknown command"))
                        .isPresent()) {
            return missing("CONFIG");
        }
        boolean few =
                server.info().number("pubsub_clients", server.info().number("connected_clients", 0))
                        <= MOST_CLIENTS;
        Optional<String> clients =
                few ? replica.textIfAny("CLIENT", "LIST", "TYPE", "pubsub") : Optional.empty();
        List<String> users =
                SENTINEL.matcher(clients.orElse(""))
                        .results()
                        .map(it -> it.group(1))
                        .distinct()
                        .limit(5)
                        .toList();
        for (String user : users) {
            for (String command : COMMANDS) {
                String name = command.split(" ", 2)[0];
                try {
                    if (!replica.textOrRefusal("ACL DRYRUN %s %s".formatted(user, command))
                            .equals("OK")) {
                        return new Refused(
                                "does not let the Sentinels' user run %s, which a failover needs"
                                        .formatted(name));
                    }
                } catch (RedisConnection.Refused refused) {
                    return refused.says("Command '") ? missing(name) : new Untold();
                }
            }
        }
        return users.isEmpty() ? new Untold() : new Possible();
    }

    private static Optional<RedisConnection.Refused> refusal(RedisConnection server, String command)
            throws IOException {
        try {
            server.send(List.of(command.split(" ", -1)));
            return Optional.empty();
        } catch (RedisConnection.Refused refused) {
            return Optional.of(refused);
        }
    }

    private static Promotion missing(String command) {
        return new Refused(
                "has no command %s, which a failover needs. If the Sentinels know its new name, set the option sentinelCommands=renamed"
                        .formatted(command));
    }
}
