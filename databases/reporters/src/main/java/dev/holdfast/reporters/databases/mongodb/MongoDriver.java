package dev.holdfast.reporters.databases.mongodb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoCredential;
import com.mongodb.MongoDriverInformation;
import com.mongodb.MongoException;
import com.mongodb.MongoSecurityException;
import com.mongodb.ServerAddress;
import com.mongodb.client.MongoClient;
import com.mongodb.client.internal.Clusters;
import com.mongodb.client.internal.MongoClientImpl;
import com.mongodb.connection.ClusterConnectionMode;
import com.mongodb.connection.ServerMonitoringMode;
import com.mongodb.connection.SocketSettings;
import com.mongodb.connection.SslSettings;
import com.mongodb.event.ServerDescriptionChangedEvent;
import com.mongodb.event.ServerListener;
import com.mongodb.internal.connection.OperationContext;
import com.mongodb.internal.connection.SocketStream;
import com.mongodb.internal.connection.StreamFactory;
import com.mongodb.internal.connection.StreamFactoryFactory;
import com.mongodb.internal.thread.AsyncClientExecutor;
import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.net.SocketFactory;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.ByteBuf;
import org.bson.ByteBufNIO;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * MongoDB's Java driver on the sockets of a {@link DatabaseConnection}. The driver's public API
 * takes no sockets, so this class builds the client as {@code MongoClients} does, with streams of
 * its own.
 */
final class MongoDriver implements MongoCommands {
    private static final int PORT = 27017;
    private static final int PATIENCE_SECONDS = 5;

    /** The driver allocates what a header announces. Fifty members need a few dozen kB. */
    private static final int LARGEST_REPLY = 1 << 20;

    /** The server chooses the iterations of SCRAM, and nothing can interrupt them. */
    private static final Pattern COSTLY_SCRAM = Pattern.compile(",i=\\+?[0-9]{7}");

    private static final JsonMapper JSON = new JsonMapper();

    @Override
    public List<JsonNode> run(
            DatabaseConnection database, Pod pod, boolean signedIn, List<String> names)
            throws IOException {
        CompletableFuture<Boolean> reached = new CompletableFuture<>();
        MongoClientSettings.Builder builder = settings(pod, reached);
        if (signedIn) {
            credential(database).ifPresent(builder::credential);
        }
        MongoClientSettings settings = builder.build();
        MongoDriverInformation driver = MongoDriverInformation.builder().build();
        Streams streams = new Streams(database, pod, database.port(pod, PORT));
        AsyncClientExecutor none = AsyncClientExecutor.NO_OP;
        try (MongoClient client =
                new MongoClientImpl(
                        Clusters.createCluster(settings, driver, streams, none),
                        driver,
                        settings,
                        streams,
                        none)) {
            // Else the driver would try a dead member until the time is over.
            reached.get(PATIENCE_SECONDS, SECONDS);
            List<JsonNode> replies = new ArrayList<>();
            for (String name : names) {
                replies.add(JSON.readTree(reply(client, name).toJson()));
            }
            return replies;
        } catch (ExecutionException | MongoException e) {
            throw failure(pod, e);
        } catch (TimeoutException _) {
            throw new Unanswered(Kind.TIMEOUT, pod.name() + " does not answer in time");
        } catch (StackOverflowError _) {
            throw new Unanswered(Kind.NONSENSE, pod.name() + " nests its reply too deeply");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private static BsonDocument reply(MongoClient client, String name) {
        try {
            return client.getDatabase("admin")
                    .runCommand(new BsonDocument(name, new BsonInt32(1)), BsonDocument.class);
        } catch (MongoCommandException e) {
            return e.getResponse();
        }
    }

    private static MongoClientSettings.Builder settings(
            Pod pod, CompletableFuture<Boolean> reached) {
        ServerListener listener =
                new ServerListener() {
                    @Override
                    public void serverDescriptionChanged(ServerDescriptionChangedEvent event) {
                        Throwable failure = event.getNewDescription().getException();
                        if (failure != null) {
                            reached.completeExceptionally(failure);
                        } else if (event.getNewDescription().isOk()) {
                            reached.complete(true);
                        }
                    }
                };
        return MongoClientSettings.builder()
                .applicationName("holdfast")
                .retryReads(false)
                .applyToClusterSettings(cluster ->
                        cluster.hosts(List.of(new ServerAddress(pod.name())))
                                .mode(ClusterConnectionMode.SINGLE)
                                .serverSelectionTimeout(1, SECONDS))
                .applyToServerSettings(server ->
                        server.serverMonitoringMode(ServerMonitoringMode.POLL)
                                .addServerListener(listener))
                .applyToSocketSettings(socket -> socket.readTimeout(PATIENCE_SECONDS, SECONDS));
    }

    private static Optional<MongoCredential> credential(DatabaseConnection database)
            throws IOException {
        String source = database.option("authSource").orElse("admin");
        String mechanism = database.option("authMechanism").orElse("SCRAM");
        return switch (mechanism) {
            case "MONGODB-X509" -> Optional.of(MongoCredential.createMongoX509Credential());
            case "SCRAM" ->
                    database.login()
                            .map(it ->
                                    MongoCredential.createCredential(
                                            it.user(), source, it.password().toCharArray()));
            default ->
                    throw new Unanswered(
                            Kind.SETTINGS,
                            "the option authMechanism must be SCRAM or MONGODB-X509");
        };
    }

    /** The driver's own messages quote replies and the user's name. */
    private static IOException failure(Pod pod, Exception thrown) {
        for (@Nullable Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException known) {
                return known;
            }
        }
        return thrown instanceof MongoSecurityException
                ? new Unanswered(Kind.LOGIN, pod.name() + " refuses the login")
                : new Unanswered(
                        Kind.UNREACHABLE,
                        pod.name() + " does not answer as MongoDB does. Check the port and TLS");
    }

    /** Whatever address the driver asks for, it gets this pod. TLS is done by then. */
    private record Streams(DatabaseConnection database, Pod pod, int port)
            implements StreamFactoryFactory {
        @Override
        public StreamFactory create(SocketSettings socket, SslSettings tls) {
            return address ->
                    new SocketStream(
                            address,
                            _ -> List.of(),
                            socket,
                            tls,
                            SocketFactory.getDefault(),
                            size -> new ByteBufNIO(ByteBuffer.allocate(size))) {
                        @Override
                        protected Socket initializeSocket(OperationContext context)
                                throws IOException {
                            return database.connect(pod, port, Optional.empty());
                        }

                        @Override
                        public ByteBuf read(int size, OperationContext context) throws IOException {
                            if (size < 0 || size > LARGEST_REPLY) {
                                throw new Unanswered(
                                        Kind.TOO_LARGE,
                                        pod.name() + " announces a reply of more than 1 MiB");
                            }
                            return checked(super.read(size, context));
                        }
                    };
        }

        private ByteBuf checked(ByteBuf reply) throws Unanswered {
            if (COSTLY_SCRAM.matcher(new String(reply.array(), ISO_8859_1)).find()) {
                throw new Unanswered(
                        Kind.LOGIN, pod.name() + " asks for a million iterations of SCRAM or more");
            }
            return reply;
        }

        @Override
        public Executor getExecutor() {
            return Runnable::run;
        }

        @Override
        public void close() {}
    }
}
