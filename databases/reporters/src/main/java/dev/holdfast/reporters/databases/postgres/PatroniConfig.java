package dev.holdfast.reporters.databases.postgres;

import dev.holdfast.reporters.ask.Unanswered;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * What decides a failover in Patroni's dynamic configuration.
 *
 * @param strict whether writes wait while there is no synchronous standby
 * @param synchronous how many synchronous standbys Patroni wants
 * @param ownSynchronous how many standbys a {@code synchronous_standby_names} of the user waits for
 * @param maxLag in bytes; a standby that is further behind is not promoted
 */
record PatroniConfig(Mode mode, boolean strict, int synchronous, int ownSynchronous, long maxLag) {
    private static final long USUAL_MAX_LAG = 1 << 20;
    private static final Pattern NUMBER =
            Pattern.compile("(?i)(?:ANY|FIRST)?\\s*([0-9]{1,3})\\s*\\(");

    enum Mode {
        ASYNCHRONOUS,
        SYNCHRONOUS,
        QUORUM
    }

    /**
     * Reads the reply to {@code /config}. Patroni ignores synchronous mode in a standby cluster.
     */
    static PatroniConfig of(JsonNode config, boolean standbyCluster) throws Unanswered {
        if (!config.isObject()) {
            throw new Unanswered(Unanswered.Kind.NONSENSE, "Patroni's /config is no object");
        }
        JsonNode setting = config.path("synchronous_mode");
        Mode mode = Mode.ASYNCHRONOUS;
        if (!standbyCluster && setting.asString("").equalsIgnoreCase("quorum")) {
            mode = Mode.QUORUM;
        } else if (!standbyCluster && isOn(setting)) {
            mode = Mode.SYNCHRONOUS;
        }
        String names = config.at("/postgresql/parameters/synchronous_standby_names").asString("");
        return new PatroniConfig(
                mode,
                mode != Mode.ASYNCHRONOUS && isOn(config.path("synchronous_mode_strict")),
                Math.clamp(config.path("synchronous_node_count").asLong(1), 0, 999),
                mode == Mode.ASYNCHRONOUS && !standbyCluster ? standbysIn(names.strip()) : 0,
                config.path("maximum_lag_on_failover").asLong(USUAL_MAX_LAG));
    }

    /** Patroni takes several words for true. */
    static boolean isOn(JsonNode setting) {
        return Set.of("true", "on", "yes", "1")
                .contains(setting.asString("").toLowerCase(Locale.ROOT));
    }

    private static int standbysIn(String names) {
        Matcher number = NUMBER.matcher(names);
        if (number.lookingAt()) {
            return Integer.parseInt(number.group(1));
        }
        return names.isEmpty() ? 0 : 1;
    }
}
