package dev.holdfast.reporters.databases.kafka;

import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * The messages of kafka-clients on one socket. Its own network client is not used, because that
 * connects to whatever address a broker names. For one thread at a time.
 */
final class KafkaWire {
    /** The first two bytes of an alert of TLS, where the size of a reply should be. */
    private static final int TLS_ALERT = 0x1503;

    private final Socket socket;
    private final DataInputStream in;
    private final Map<Short, Short> newest = new HashMap<>();
    private int correlation;

    /** Asks the broker which versions of each request it knows. */
    KafkaWire(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(socket.getInputStream());
        var versions = new ApiVersionsResponseData();
        exchange(new ApiVersionsRequestData(), (short) 0, versions);
        check(versions.errorCode(), "name its versions");
        versions.apiKeys().forEach(api -> newest.put(api.apiKey(), api.maxVersion()));
    }

    /** Whether the broker knows this version of a request, or a later one. */
    boolean knows(ApiMessageType api, int version) {
        return newest.getOrDefault(api.apiKey(), (short) -1) >= version;
    }

    /**
     * Sends a request in the newest version that both sides know.
     *
     * @param reply is filled in and returned
     */
    <T extends ApiMessage> T ask(ApiMessage request, T reply) throws IOException {
        ApiMessageType api = ApiMessageType.fromApiKey(request.apiKey());
        // Before version 4, a request for a topic's metadata may create that topic.
        int oldest = api == ApiMessageType.METADATA ? 4 : api.lowestSupportedVersion();
        if (!knows(api, oldest)) {
            throw new Unanswered(
                    Kind.SETTINGS,
                    "this listener does not know %s; name the port of a broker's listener for clients, of Kafka 2.1 or later"
                            .formatted(api.name));
        }
        short known = newest.getOrDefault(api.apiKey(), (short) 0);
        exchange(request, (short) Math.min(known, api.highestSupportedVersion(false)), reply);
        return reply;
    }

    private void exchange(ApiMessage request, short version, ApiMessage reply) throws IOException {
        ApiMessageType api = ApiMessageType.fromApiKey(request.apiKey());
        var header =
                new RequestHeaderData()
                        .setRequestApiKey(api.apiKey())
                        .setRequestApiVersion(version)
                        .setCorrelationId(++correlation)
                        .setClientId("holdfast");
        ByteBuffer body =
                RequestUtils.serialize(header, api.requestHeaderVersion(version), request, version);
        int size = body.remaining();
        socket.getOutputStream()
                .write(ByteBuffer.allocate(4 + size).putInt(size).put(body).array());

        var bytes = new ByteBufferAccessor(ByteBuffer.wrap(frame()));
        boolean fits;
        try {
            var replied = new ResponseHeaderData(bytes, api.responseHeaderVersion(version));
            reply.read(bytes, version);
            fits = replied.correlationId() == correlation;
        } catch (RuntimeException e) {
            fits = false;
        }
        if (!fits) {
            throw new Unanswered(Kind.NONSENSE, "the reply to " + api.name + " cannot be read");
        }
    }

    private byte[] frame() throws IOException {
        int size;
        try {
            size = in.readInt();
        } catch (EOFException e) {
            throw new Unanswered(
                    Kind.NONSENSE,
                    "the broker closed the connection; check whether its listener needs a login or TLS");
        }
        if (size >>> 16 == TLS_ALERT) {
            throw new Unanswered(Kind.TLS, "the listener needs TLS");
        }
        // Memory is taken as the bytes arrive, whatever size the broker claims.
        byte[] frame = in.readNBytes(Math.max(0, size));
        if (frame.length != size) {
            throw new Unanswered(Kind.NONSENSE, "a reply is cut short, or is not one of Kafka");
        }
        return frame;
    }

    /**
     * Throws unless an error code is that of success.
     *
     * @param what the broker was asked to do
     */
    static void check(short code, String what) throws Unanswered {
        Errors error = Errors.forCode(code);
        switch (error) {
            case NONE -> {}
            case CLUSTER_AUTHORIZATION_FAILED, TOPIC_AUTHORIZATION_FAILED -> throw mayNot(what);
            default ->
                    throw new Unanswered(
                            Kind.NONSENSE, "Kafka could not %s: %s".formatted(what, error.name()));
        }
    }

    private static Unanswered mayNot(String what) {
        return new Unanswered(
                Kind.LOGIN,
                "the login may not %s; allow it Describe and DescribeConfigs on the cluster and on all topics"
                        .formatted(what));
    }
}
