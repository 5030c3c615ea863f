package dev.holdfast.reporters.databases.cassandra;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.datastax.oss.protocol.internal.Compressor;
import com.datastax.oss.protocol.internal.Frame;
import com.datastax.oss.protocol.internal.FrameCodec;
import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.ProtocolConstants;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.request.AuthResponse;
import com.datastax.oss.protocol.internal.request.Options;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.request.Startup;
import com.datastax.oss.protocol.internal.response.AuthSuccess;
import com.datastax.oss.protocol.internal.response.Authenticate;
import com.datastax.oss.protocol.internal.response.Ready;
import com.datastax.oss.protocol.internal.response.Supported;
import com.datastax.oss.protocol.internal.response.result.Rows;
import dev.holdfast.reporters.ask.DatabaseConnection.Login;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A session of CQL on one socket, with the codecs of the Java driver. The driver itself is not
 * used, because it connects to whatever address a node names. For one thread at a time.
 */
final class Cql {
    static final FrameCodec<ByteBuffer> FRAMES =
            FrameCodec.defaultClient(new Primitives(), Compressor.none());

    private static final int HEADER = FrameCodec.V3_ENCODED_HEADER_SIZE;
    private static final JsonMapper JSON = new JsonMapper();

    /** Characters of a row for each of its objects and lists. Real rows have twice as many. */
    private static final int LEAST_PER_OBJECT = 12;

    private final Socket socket;
    private final boolean scylla;
    private final boolean signedIn;

    /** Where the login comes from. It is read only if the node asks for one. */
    interface Logins {
        Optional<Login> read() throws IOException;
    }

    Cql(Socket socket, Logins logins) throws IOException {
        this.socket = socket;
        if (!(send(socket, Options.INSTANCE) instanceof Supported supported)) {
            throw unreadable();
        }
        scylla = supported.options.keySet().stream().anyMatch(it -> it.startsWith("SCYLLA_"));
        Message started = send(socket, new Startup());
        signedIn = started instanceof Authenticate;
        if (signedIn) {
            signIn(socket, logins.read());
        } else if (!(started instanceof Ready)) {
            throw unreadable();
        }
    }

    private static void signIn(Socket socket, Optional<Login> login) throws IOException {
        if (login.isEmpty()) {
            throw new Unanswered(Kind.LOGIN, "the node needs a login; name a user and a password");
        }
        String token = "\0" + login.get().user() + "\0" + login.get().password();
        Message reply = send(socket, new AuthResponse(ByteBuffer.wrap(token.getBytes(UTF_8))));
        if (reply instanceof com.datastax.oss.protocol.internal.response.Error error
                && (error.code != ErrorCode.AUTH_ERROR
                        || error.message.contains("consistency level"))) {
            throw Unanswered.ownError(
                    "the node cannot check the login; too few replicas of system_auth may be up");
        }
        if (!(reply instanceof AuthSuccess)) {
            throw new Unanswered(
                    Kind.LOGIN,
                    "the node refused the login; check the password, and that the replicas of system_auth are up");
        }
    }

    boolean isScylla() {
        return scylla;
    }

    /** Whether the node asked for a login. */
    boolean isSignedIn() {
        return signedIn;
    }

    /** All rows of a table that every version has. */
    List<JsonNode> rows(String columns, String table) throws IOException {
        return rowsIfAny(columns, table)
                .orElseThrow(() -> new Unanswered(Kind.NONSENSE, "the node has no " + table));
    }

    /**
     * All rows; empty if this version has no such table.
     *
     * @throws Unanswered of the kind LOGIN if the login may not read it
     */
    Optional<List<JsonNode>> rowsIfAny(String columns, String table) throws IOException {
        Message reply = send(socket, new Query("SELECT JSON " + columns + " FROM " + table));
        if (reply instanceof com.datastax.oss.protocol.internal.response.Error error) {
            return switch (error.code) {
                case ErrorCode.INVALID -> Optional.empty();
                case ErrorCode.UNAUTHORIZED ->
                        throw new Unanswered(Kind.LOGIN, "the login needs SELECT on " + table);
                default ->
                        throw new Unanswered(
                                Kind.NONSENSE,
                                "reading %s failed with error 0x%04x".formatted(table, error.code));
            };
        }
        if (!(reply instanceof Rows rows) || rows.getMetadata().pagingState != null) {
            throw unreadable();
        }
        List<JsonNode> all = new ArrayList<>();
        for (List<ByteBuffer> row : rows.getData()) {
            if (row.size() != 1 || row.getFirst() == null) {
                throw unreadable();
            }
            all.add(tree(UTF_8.decode(row.getFirst()).toString()));
        }
        return Optional.of(all);
    }

    private static JsonNode tree(String row) throws Unanswered {
        // The tree of many empty objects would take far more memory than is counted for the reply.
        if (row.chars().filter(it -> it == '{' || it == '[').count() * LEAST_PER_OBJECT
                > row.length()) {
            throw unreadable();
        }
        try {
            return JSON.readTree(row);
        } catch (JacksonException e) {
            throw unreadable();
        }
    }

    static Message send(Socket socket, Message request) throws IOException {
        Frame frame =
                Frame.forRequest(ProtocolConstants.Version.V4, 0, false, Frame.NO_PAYLOAD, request);
        socket.getOutputStream().write(FRAMES.encode(frame).array());
        byte[] header = socket.getInputStream().readNBytes(HEADER);
        if (header.length < HEADER) {
            throw new Unanswered(
                    Kind.NONSENSE, "the node closed the connection; check whether it needs TLS");
        }
        // Memory is taken as the bytes arrive, whatever size the node claims.
        int size = FRAMES.decodeBodySize(ByteBuffer.wrap(header));
        byte[] body = socket.getInputStream().readNBytes(Math.max(0, size));
        try {
            return FRAMES.decode(
                            ByteBuffer.allocate(HEADER + body.length).put(header).put(body).flip())
                    .message;
        } catch (RuntimeException | StackOverflowError e) {
            // Types of columns can be nested without end.
            throw unreadable();
        }
    }

    private static Unanswered unreadable() {
        return new Unanswered(Kind.NONSENSE, "a reply is cut short, or is not one of CQL");
    }
}
