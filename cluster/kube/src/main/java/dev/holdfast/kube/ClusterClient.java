package dev.holdfast.kube;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.vertx5.Vertx5HttpClientFactory;
import io.fabric8.kubernetes.model.jackson.Jackson2JdkTypesModule;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.net.ClientOptionsBase;
import io.vertx.ext.web.client.WebClientOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client that is cheap for watches. The object of each event is read once, as a plain tree. With
 * fabric8's defaults, each Pod would be read into a Pod, written to tokens and read again. Calls
 * that name their type (get, list, patch) are not concerned.
 *
 * <p>And a watch whose connection is dead, but was never closed, is given up: the API server sends
 * each watch a bookmark about once a minute, so one that says nothing for much longer is not alive
 * (or the API server sends none, and the watch begins again where it was, which costs little).
 * (Keep-alive packets would tell sooner, but Vert.x can have them sent only every two hours with
 * the JDK's sockets.)
 */
public final class ClusterClient {
    /** Two bookmarks and some time. */
    private static final Duration QUIET = Duration.ofSeconds(150);

    private ClusterClient() {}

    /** A client for the cluster of this configuration; the caller closes it. */
    public static KubernetesClient of(Config config) {
        return of(config, QUIET);
    }

    /**
     * The same, with what a {@link Config} cannot say.
     *
     * @param connections is called for those of requests, and for those of watches
     */
    public static KubernetesClient of(
            Config config,
            Consumer<ClientOptionsBase> connections,
            Consumer<HttpClient.Builder> requests) {
        return builder(config, new Connections(QUIET, connections))
                .withHttpClientBuilderConsumer(requests)
                .build();
    }

    /**
     * The same.
     *
     * @param quiet how long a connection may say nothing; whole seconds, at least one
     */
    public static KubernetesClient of(Config config, Duration quiet) {
        return builder(config, new Connections(quiet, _ -> {})).build();
    }

    private static KubernetesClientBuilder builder(Config config, Connections connections) {
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientFactory(connections)
                .withKubernetesSerialization(serialization());
    }

    /**
     * The same client, but with one attempt for each request: for whoever asks again anyway. It is
     * closed with the other one.
     */
    public static KubernetesClient impatient(KubernetesClient client) {
        return client.newClient(
                        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
                                .withRequestRetryBackoffLimit(0)
                                .build())
                .adapt(KubernetesClient.class);
    }

    private static final class Connections extends Vertx5HttpClientFactory {
        private final Duration quiet;
        private final Consumer<ClientOptionsBase> more;

        Connections(Duration quiet, Consumer<ClientOptionsBase> more) {
            this.quiet = quiet;
            this.more = more;
        }

        @Override
        protected void additionalConfig(
                WebClientOptions requests, WebSocketClientOptions watches, PoolOptions pool) {
            // The time limit of a request ends with the head of its answer.
            requests.setIdleTimeoutUnit(TimeUnit.SECONDS)
                    .setReadIdleTimeout(Math.toIntExact(quiet.toSeconds()));
            watches.setIdleTimeoutUnit(TimeUnit.SECONDS)
                    .setReadIdleTimeout(Math.toIntExact(quiet.toSeconds()));
            more.accept(requests);
            more.accept(watches);
        }
    }

    @JsonIgnoreProperties("managedFields")
    private interface WithoutManagedFields {}

    interface WithPlainObject {
        @JsonDeserialize(using = PlainObject.class)
        void setObject(Object object);
    }

    /**
     * fabric8 would first build a tree of each event, with its managedFields, only to find the
     * kind.
     */
    @SuppressWarnings("NullAway.Init")
    static final class PlainObject extends ValueDeserializer<Object> {
        private ValueDeserializer<Object> metadata;
        private ValueDeserializer<Object> tree;

        /**
         * Jackson calls it once. {@code context.readValue} would look the types up for each event.
         */
        @Override
        public void resolve(DeserializationContext context) {
            metadata = context.findRootValueDeserializer(context.constructType(ObjectMeta.class));
            tree = context.findRootValueDeserializer(context.constructType(Object.class));
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            GenericKubernetesResource object = new GenericKubernetesResource();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                boolean absent = parser.nextToken() == JsonToken.VALUE_NULL;
                switch (absent ? "" : name) {
                    case "" -> {}
                    case "apiVersion" -> object.setApiVersion(parser.getString());
                    case "kind" -> object.setKind(parser.getString());
                    // The API server sends the kind before the metadata.
                    case "metadata" ->
                            object.setMetadata(
                                    ObjectTree.hasManagedFields(object.getKind())
                                            ? withManagedFields(context.readTree(parser), context)
                                            : (ObjectMeta) metadata.deserialize(parser, context));
                    default ->
                            object.setAdditionalProperty(name, tree.deserialize(parser, context));
                }
            }
            // A watch must know its end (410 Gone) from an object.
            return "Status".equals(object.getKind()) && "v1".equals(object.getApiVersion())
                    ? JsonMapper.shared().convertValue(object, Status.class)
                    : object;
        }

        private static ObjectMeta withManagedFields(JsonNode tree, DeserializationContext context) {
            ObjectMeta metadata = context.readTreeAsValue(tree, ObjectMeta.class);
            metadata.setAdditionalProperty(
                    ObjectTree.MANAGED_FIELDS,
                    context.readTreeAsValue(tree.get(ObjectTree.MANAGED_FIELDS), List.class));
            return metadata;
        }
    }

    private static KubernetesSerialization serialization() {
        JsonMapper mapper =
                JsonMapper.builderWithJackson2Defaults()
                        .addModule(new Jackson2JdkTypesModule())
                        .addMixIn(ObjectMeta.class, WithoutManagedFields.class)
                        .addMixIn(WatchEvent.class, WithPlainObject.class)
                        .build();
        KubernetesSerialization plain = new KubernetesSerialization(mapper, false);
        // The answer to a deletion may be one.
        plain.registerKubernetesResource("v1", "Status", Status.class);
        return plain;
    }
}
