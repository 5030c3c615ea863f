package dev.holdfast.reporters.databases.redis;

import dev.holdfast.reporters.ask.Unanswered;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** The names and values of a reply. One that is needed and missing makes the reply unreadable. */
record RedisFields(Map<String, String> all) {
    boolean has(String name) {
        return all.containsKey(name);
    }

    boolean is(String name, String value) {
        return value.equals(all.get(name));
    }

    String text(String name) throws Unanswered {
        String value = all.get(name);
        if (value == null) {
            throw RedisConnection.unreadable();
        }
        return value;
    }

    long number(String name) throws Unanswered {
        return numberOf(text(name));
    }

    long number(String name, long usual) throws Unanswered {
        return has(name) ? number(name) : usual;
    }

    /** A number of members. */
    int count(String name) throws Unanswered {
        long count = number(name);
        if (count < 0 || count >= 1000) {
            throw RedisConnection.unreadable();
        }
        return (int) count;
    }

    /** Whether a Sentinel's {@code flags} say that it reaches this server or Sentinel. */
    boolean isReached() throws Unanswered {
        return Collections.disjoint(
                List.of(text("flags").split(",", -1)), List.of("s_down", "o_down", "disconnected"));
    }

    static long numberOf(String text) throws Unanswered {
        if (!text.matches("-?[0-9]{1,18}")) {
            throw RedisConnection.unreadable();
        }
        return Long.parseLong(text);
    }
}
