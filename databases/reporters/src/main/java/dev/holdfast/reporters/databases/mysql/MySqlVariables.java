package dev.holdfast.reporters.databases.mysql;

import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.ask.Unanswered;
import java.util.Map;

/** Settings or counters of a server, by their names. */
record MySqlVariables(Map<String, String> all) {

    /** Empty if the server has none of this name. */
    String text(String name) {
        return all.getOrDefault(name, "");
    }

    boolean isOn(String name) {
        return text(name).equals("ON");
    }

    long number(String name) throws Unanswered {
        return numberOf(text(name), name);
    }

    /**
     * @param name of the field, for the message
     */
    static long numberOf(String text, String name) throws Unanswered {
        ReplyFields.require(text.matches("-?[0-9]{1,18}"), name);
        return Long.parseLong(text);
    }
}
