package dev.holdfast.reporters.ask;

import java.io.IOException;

/** Asks one kind of database for its state. It only reads, and keeps nothing between two calls. */
@FunctionalInterface
public interface Reporter {
    /**
     * Fills in what the database says.
     *
     * @throws IOException when the database as a whole cannot be judged. Only the message of an
     *     {@link Unanswered} goes into the report
     */
    void ask(DatabaseConnection database, Observation seen) throws IOException;
}
