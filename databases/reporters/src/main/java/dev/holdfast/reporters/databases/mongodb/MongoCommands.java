package dev.holdfast.reporters.databases.mongodb;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Runs commands of the database {@code admin} on one member. */
@FunctionalInterface
interface MongoCommands {
    /**
     * The replies in relaxed extended JSON, also those with {@code ok: 0}.
     *
     * @param signedIn whether to use the login of the settings, if there is one
     * @param names of commands that take no argument
     */
    List<JsonNode> run(DatabaseConnection database, Pod pod, boolean signedIn, List<String> names)
            throws IOException;
}
