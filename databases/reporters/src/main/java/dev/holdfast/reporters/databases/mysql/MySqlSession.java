package dev.holdfast.reporters.databases.mysql;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A connection to one server. It ends with the round. */
@FunctionalInterface
interface MySqlSession {

    /** The rows of a statement that only reads. NULL is an empty text. */
    List<List<String>> rows(String statement) throws IOException;

    /** Says goodbye. A server logs each connection that ends without that. */
    default void quit() throws IOException {}

    /**
     * Those of these that the server has.
     *
     * @param kind {@code STATUS} or {@code VARIABLES}
     */
    default MySqlVariables variables(String kind, String... names) throws IOException {
        Map<String, String> all = new HashMap<>();
        for (List<String> row :
                rows(
                        "SHOW GLOBAL %s WHERE Variable_name IN ('%s')"
                                .formatted(kind, String.join("', '", names)))) {
            all.put(row.get(0).toLowerCase(Locale.ROOT), row.get(1));
        }
        return new MySqlVariables(all);
    }

    /** Opens sessions. */
    @FunctionalInterface
    interface Opener {
        MySqlSession open(DatabaseConnection database, Pod pod) throws IOException;
    }
}
