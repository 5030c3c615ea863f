package dev.holdfast.reporters.databases.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.Pod;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What one server says to the four-letter word {@code srvr}, which every server allows by default.
 *
 * @param zxid the last change that it has applied: the epoch in the upper 32 bits, a counter in the
 *     lower
 */
record ZooKeeperServer(Mode mode, long zxid) {

    private static final int PORT = 2181;
    private static final int LONGEST_REPLY = 256 << 10;
    private static final Pattern MODE =
            Pattern.compile("(?m)^Mode: (leader|follower|observer|standalone|read-only)$");
    private static final Pattern ZXID = Pattern.compile("(?m)^Zxid: 0x([0-9a-f]{1,16})$");

    enum Mode {
        LEADER,
        FOLLOWER,
        OBSERVER,
        STANDALONE,
        /** It is part of no quorum. */
        LOOKING
    }

    static ZooKeeperServer ask(DatabaseConnection database, Pod pod) throws IOException {
        String reply =
                word(database, pod, "srvr")
                        .orElseThrow(() ->
                                new Unanswered(
                                        Kind.SETTINGS,
                                        pod.name()
                                                + " does not allow srvr; add it to 4lw.commands.whitelist"));
        Matcher mode = MODE.matcher(reply);
        Matcher zxid = ZXID.matcher(reply);
        if (reply.contains("not currently serving requests")) {
            return new ZooKeeperServer(Mode.LOOKING, 0);
        }
        if (!mode.find() || !zxid.find()) {
            throw new Unanswered(Kind.NONSENSE, "the reply is not one of ZooKeeper");
        }
        return new ZooKeeperServer(
                mode.group(1).equals("read-only")
                        ? Mode.LOOKING
                        : Mode.valueOf(mode.group(1).toUpperCase(Locale.ROOT)),
                Long.parseUnsignedLong(zxid.group(1), 16));
    }

    /** The reply to a word; empty if the server does not allow it. */
    static Optional<String> word(DatabaseConnection database, Pod pod, String word)
            throws IOException {
        try (Socket socket = database.connect(pod, database.port(pod, PORT), Optional.empty())) {
            socket.getOutputStream().write(word.getBytes(UTF_8));
            byte[] reply = socket.getInputStream().readNBytes(LONGEST_REPLY);
            if (reply.length == 0) {
                throw new EOFException();
            }
            if (reply.length == LONGEST_REPLY) {
                throw new Unanswered(Kind.TOO_LARGE, "a reply has more than 256 KiB");
            }
            return Optional.of(new String(reply, UTF_8))
                    .filter(text -> !text.contains("not in the whitelist"));
        }
    }

    /**
     * The changes of this epoch that a follower has. It keeps an older zxid until the first of
     * them.
     */
    long changesOf(ZooKeeperServer follower) {
        return follower.zxid >>> 32 == zxid >>> 32 ? follower.zxid & 0xffffffffL : 0;
    }
}
