package dev.holdfast.reporters.databases.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.PushConsumerChainImpl;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.RedisOutputStream;

/** Commands on a socket that is open, in the protocol of Jedis. It follows no redirection. */
final class RedisConnection implements Closeable {
    private final Socket socket;
    private final Bounded in;
    private final RedisOutputStream out;

    /** The server answered with an error. Its text is for decisions, and never for a message. */
    static final class Refused extends IOException {
        private static final long serialVersionUID = 1L;

        private final String error;

        Refused(String command, String error) {
            super("the server refuses " + command);
            this.error = error;
        }

        boolean says(String text) {
            return error.contains(text);
        }
    }

    RedisConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new Bounded(socket.getInputStream());
        this.out = new RedisOutputStream(socket.getOutputStream(), 512);
    }

    /** A refusal shows at the next command, so a server without a password can be asked, too. */
    void signIn(Optional<DatabaseConnection.Login> login) throws IOException {
        if (login.isEmpty()) {
            return;
        }
        String user = login.get().user();
        String password = login.get().password();
        try {
            send(user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password));
        } catch (Refused _) {
            // See above.
        }
    }

    /** A reply that is one text, from a command that the login must be allowed. */
    String text(String... command) throws IOException {
        return textOf(required(command));
    }

    /** The lines {@code name:value} of such a reply, as INFO has them. */
    RedisFields lines(String... command) throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String line : text(command).lines().toList()) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                fields.put(line.substring(0, colon), line.substring(colon + 1));
            }
        }
        return new RedisFields(fields);
    }

    /** A reply that is a list of things with names and values, as SENTINEL has them. */
    List<RedisFields> things(String... command) throws IOException {
        List<RedisFields> things = new ArrayList<>();
        for (Object thing : listOf(required(command))) {
            things.add(pairs(thing));
        }
        return things;
    }

    /** A text that an older server does not know, or that the login may not ask for. */
    Optional<String> textIfAny(String... command) throws IOException {
        try {
            return Optional.of(textOf(send(List.of(command))));
        } catch (Refused _) {
            return Optional.empty();
        }
    }

    /** A reply that is one text, to words with spaces between them. */
    String textOrRefusal(String command) throws IOException {
        return textOf(send(List.of(command.split(" ", -1))));
    }

    /**
     * The lists in a reply of names and values, such as that of ACL GETUSER. Empty if it is
     * refused.
     */
    Optional<Map<String, List<String>>> listsIfAny(String... command) throws IOException {
        @Nullable Object reply;
        try {
            reply = send(List.of(command));
        } catch (Refused _) {
            return Optional.empty();
        }
        Map<String, List<String>> lists = new HashMap<>();
        List<?> pairs = reply == null ? List.of() : listOf(reply);
        for (int i = 1; i < pairs.size(); i += 2) {
            if (pairs.get(i) instanceof List<?> items) {
                lists.put(
                        textOf(pairs.get(i - 1)),
                        items.stream()
                                .filter(byte[].class::isInstance)
                                .map(it -> new String((byte[]) it, UTF_8))
                                .toList());
            }
        }
        return Optional.of(lists);
    }

    /** The settings that fit patterns. None where CONFIG is renamed or not allowed. */
    RedisFields settings(String... patterns) throws IOException {
        Map<String, String> all = new HashMap<>();
        try {
            for (String pattern : patterns) {
                all.putAll(pairs(send(List.of("CONFIG", "GET", pattern))).all());
            }
        } catch (Refused _) {
            all.clear();
        }
        return new RedisFields(all);
    }

    private @Nullable Object required(String... command) throws IOException {
        // A third word is a name that the server gave.
        String name = command.length > 1 ? command[0] + " " + command[1] : command[0];
        try {
            return send(List.of(command));
        } catch (Refused refused) {
            if (refused.says("NOAUTH")) {
                throw new Unanswered(Kind.LOGIN, "the password is missing or wrong");
            }
            if (refused.says("NOPERM")) {
                throw new Unanswered(Kind.LOGIN, "the user may not run " + name);
            }
            if (refused.says("cluster support disabled")) {
                throw new Unanswered(
                        Kind.SETTINGS,
                        "the server is no part of a Redis Cluster; use the reporter redis-sentinel");
            }
            throw new Unanswered(Kind.NONSENSE, "the server refuses " + name);
        }
    }

    /** The reply as bytes, a number, a list of such, or null. */
    @Nullable Object send(List<String> command) throws IOException {
        CommandArguments arguments = new CommandArguments(() -> command.getFirst().getBytes(UTF_8));
        command.stream().skip(1).forEach(word -> arguments.add(word.getBytes(UTF_8)));
        try {
            Protocol.sendCommand(out, arguments);
            out.flush();
            in.begin();
            return Protocol.read(in, PushConsumerChainImpl.of());
        } catch (JedisDataException e) {
            throw new Refused(command.getFirst(), String.valueOf(e.getMessage()));
        } catch (JedisConnectionException e) {
            // Jedis gives no cause where the stream ends.
            throw e.getCause() instanceof IOException cause ? cause : new EOFException();
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            throw unreadable();
        }
    }

    private static RedisFields pairs(@Nullable Object reply) throws Unanswered {
        List<?> list = listOf(reply);
        if (list.size() % 2 != 0) {
            throw unreadable();
        }
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i < list.size(); i += 2) {
            fields.put(textOf(list.get(i)), textOf(list.get(i + 1)));
        }
        return new RedisFields(fields);
    }

    private static List<?> listOf(@Nullable Object reply) throws Unanswered {
        if (reply instanceof List<?> list) {
            return list;
        }
        throw unreadable();
    }

    private static String textOf(@Nullable Object reply) throws Unanswered {
        if (reply instanceof byte[] bytes) {
            return new String(bytes, UTF_8);
        }
        throw unreadable();
    }

    static Unanswered unreadable() {
        return new Unanswered(Kind.NONSENSE, "the reply is not one of Redis or Valkey");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /**
     * Jedis allocates what a reply announces before it arrives, and recurses into lists. This
     * limits both.
     */
    private static final class Bounded extends RedisInputStream {
        private static final int MOST_BYTES = 1 << 20;
        private static final int MOST_LISTS = 512;

        /** The types of RESP 2, and the end of a text. */
        private static final String EXPECTED = "+-:$*\r\n";

        private long announced;
        private int lists;

        Bounded(InputStream in) {
            super(in);
        }

        void begin() {
            announced = 0;
            lists = 0;
        }

        @Override
        public byte readByte() {
            byte next = super.readByte();
            if (EXPECTED.indexOf(next) < 0) {
                throw new JedisConnectionException(unreadable());
            }
            if (next == '*' && ++lists > MOST_LISTS) {
                throw tooLarge();
            }
            return next;
        }

        @Override
        public int readIntCrLf() {
            long length = readLongCrLf();
            if (length < -1) {
                throw new JedisConnectionException(unreadable());
            }
            if (length > MOST_BYTES - announced) {
                throw tooLarge();
            }
            announced += Math.max(0, length);
            return (int) length;
        }

        private static JedisConnectionException tooLarge() {
            return new JedisConnectionException(
                    new Unanswered(Kind.TOO_LARGE, "a reply has more than 1 MiB or 512 lists"));
        }
    }
}
