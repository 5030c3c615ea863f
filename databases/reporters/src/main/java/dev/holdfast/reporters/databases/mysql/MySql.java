package dev.holdfast.reporters.databases.mysql;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.lag.CatchUp;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * MySQL with group replication, and MariaDB or Percona XtraDB Cluster with Galera. The servers tell
 * which it is.
 */
public final class MySql implements Reporter {

    private final MySqlSession.Opener opener;
    private final CatchUp catchUp;

    public MySql() {
        this(MySqlClient::new, CatchUp.USUAL);
    }

    MySql(MySqlSession.Opener opener, CatchUp catchUp) {
        this.opener = opener;
        this.catchUp = catchUp;
    }

    /** A server that has answered. */
    record Server(MySqlSession session, MySqlVariables settings) {
        boolean usesGalera() {
            return settings.text("wsrep_provider_options").contains("pc.weight");
        }

        boolean usesGroup() {
            return !settings.text("group_replication_group_name").isEmpty();
        }
    }

    @Override
    public void ask(DatabaseConnection database, Observation seen) throws IOException {
        Map<Pod, Server> servers =
                database.each(pod -> {
                    MySqlSession session = opener.open(database, pod);
                    return new Server(
                            session,
                            session.variables(
                                    "VARIABLES",
                                    "group_replication_group_name",
                                    "group_replication_member_weight",
                                    "offline_mode",
                                    "pxc_maint_mode",
                                    "read_only",
                                    "server_uuid",
                                    "wsrep_provider_options",
                                    "wsrep_reject_queries"));
                });
        if (servers.values().stream().anyMatch(Server::usesGalera)) {
            new Galera(database, seen, catchUp).judge(servers);
        } else if (servers.values().stream().anyMatch(Server::usesGroup)) {
            new GroupReplication(database, seen, catchUp).judge(servers);
        } else {
            throw new Unanswered(
                    Unanswered.Kind.SETTINGS,
                    "the servers use neither group replication nor Galera, and other replication is not checked");
        }
        try {
            each(
                    database,
                    servers,
                    server -> {
                        server.session().quit();
                        return true;
                    });
        } catch (Unanswered _) {
            // The answers stand.
        }
    }

    /** Asks those servers again that have answered. One that stops answering is left out. */
    static <T> Map<Pod, T> each(
            DatabaseConnection database, Map<Pod, Server> servers, Question<T> question)
            throws IOException {
        Map<Pod, T> answers = new LinkedHashMap<>();
        database.each(pod ->
                        servers.containsKey(pod)
                                ? Optional.of(question.ask(servers.get(pod)))
                                : Optional.<T>empty())
                .forEach((pod, answer) -> answer.ifPresent(it -> answers.put(pod, it)));
        return answers;
    }

    /** Something that one server is asked. */
    @FunctionalInterface
    interface Question<T> {
        T ask(Server server) throws IOException;
    }
}
