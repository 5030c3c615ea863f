package dev.holdfast.harness;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The part of a LINSTOR controller's REST API that Holdfast reads, on loopback. It follows
 * rest_v1_openapi.yaml of linstor-server, and stores no data.
 */
public final class MockLinstor implements AutoCloseable {
    public static final String DRIVER = "linstor.csi.linbit.com";
    public static final String CURRENT = "UpToDate";

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 64);
    private final Map<String, Map<String, String>> volumes = new ConcurrentSkipListMap<>();
    private final List<OutputStream> streams = new CopyOnWriteArrayList<>();
    private final List<List<String>> asked = new CopyOnWriteArrayList<>();
    private volatile Map<String, JsonNode> recorded = Map.of();
    private volatile CompletableFuture<?> open = CompletableFuture.completedFuture(null);

    /** Starts with these satellites, which are all online. */
    public MockLinstor(Collection<String> nodes) throws IOException {
        server.setExecutor(executor);
        server.createContext(
                "/v1/nodes",
                exchange ->
                        send(
                                exchange,
                                Stream.concat(
                                        recorded("nodes", _ -> true),
                                        nodes.stream()
                                                .map(
                                                        "{\"name\":\"%s\",\"connection_status\":\"ONLINE\"}"
                                                                ::formatted))));
        server.createContext(
                "/v1/resource-definitions",
                exchange ->
                        send(
                                exchange,
                                Stream.concat(
                                        recorded("definitions", _ -> true),
                                        volumes.keySet().stream()
                                                .map(
                                                        "{\"name\":\"%s\",\"props\":{}}"
                                                                ::formatted))));
        server.createContext("/v1/view/resources", this::resources);
        server.createContext(
                "/v1/events/",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().flush();
                    if (exchange.getRequestURI().getPath().endsWith("promotion")) {
                        streams.add(exchange.getResponseBody());
                    }
                });
        server.start();
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Sets the disk state of each copy of a volume by its node, without an event. */
    public void put(String volume, Map<String, String> copies) {
        volumes.put(volume, copies);
    }

    /**
     * Also serves the answers of a real controller: the JSON files of a folder, each a
     * StorageAnswer.
     */
    public void replay(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            recorded =
                    files.filter(file -> file.toString().endsWith(".json"))
                            .map(JsonMapper.shared()::readTree)
                            .collect(
                                    Collectors.toMap(
                                            answer -> answer.path("request").asString(),
                                            answer -> answer.path("answer")));
        }
    }

    /** Sends the event of a volume that was promoted. */
    public void promote(String volume) {
        for (OutputStream stream : List.copyOf(streams)) {
            try {
                stream.write(
                        "event: may-promote-change\ndata: {\"resource_name\":\"%s\",\"may_promote\":false}\n\n"
                                .formatted(volume)
                                .getBytes(StandardCharsets.UTF_8));
                stream.flush();
            } catch (IOException _) {
                streams.remove(stream);
            }
        }
    }

    /** For each request of resources so far, the volumes that it named; none for all. */
    public List<List<String>> asked() {
        return List.copyOf(asked);
    }

    /** Answers no request of resources until the result is completed. */
    public CompletableFuture<?> stall() {
        open = new CompletableFuture<>();
        return open;
    }

    /** The PersistentVolume of a volume, and its claim, as YAML. */
    public static List<String> objects(String volume, String namespace, String claim) {
        return List.of(
                "apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: %1$s}\nspec: {storageClassName: linstor, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], claimRef: {namespace: %2$s, name: %3$s}, csi: {driver: %4$s, volumeHandle: %1$s}}"
                        .formatted(volume, namespace, claim, DRIVER),
                "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {namespace: %s, name: %s}\nspec: {storageClassName: linstor, volumeName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
                        .formatted(namespace, claim, volume));
    }

    private void resources(HttpExchange exchange) throws IOException {
        List<String> names =
                Stream.ofNullable(exchange.getRequestURI().getQuery())
                        .flatMap(query -> Stream.of(query.split("&", -1)))
                        .map(parameter -> parameter.substring("resources=".length()))
                        .toList();
        asked.add(names);
        open.join();
        Stream<String> made =
                (names.isEmpty() ? volumes.keySet() : names)
                        .stream()
                                .flatMap(name ->
                                        volumes.getOrDefault(name, Map.of()).entrySet().stream()
                                                .map(copy ->
                                                        resource(
                                                                name,
                                                                copy.getKey(),
                                                                copy.getValue())));
        send(
                exchange,
                Stream.concat(
                        made,
                        recorded(
                                "resources",
                                item ->
                                        names.isEmpty()
                                                || names.contains(item.path("name").asString()))));
    }

    private Stream<String> recorded(String request, Predicate<JsonNode> wanted) {
        return Optional.ofNullable(recorded.get(request)).stream()
                .flatMap(JsonNode::valueStream)
                .filter(wanted)
                .map(JsonNode::toString);
    }

    private static void send(HttpExchange exchange, Stream<String> items) throws IOException {
        try (exchange) {
            byte[] body =
                    items.collect(Collectors.joining(",", "[", "]"))
                            .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        open.complete(null);
        server.stop(0);
        executor.shutdownNow();
    }

    private static String resource(String volume, String node, String state) {
        return """
        {"name":"%1$s","node_name":"%2$s","props":{"StorPoolName":"data"},"flags":[%4$s],"uuid":"%1$s-%2$s","create_timestamp":1700000000000,\
        "state":{"in_use":false},"layer_object":{"type":"DRBD","children":[{"type":"STORAGE","storage":{"storage_volumes":[{"volume_number":0,\
        "device_path":"/dev/data/%1$s_00000","allocated_size_kib":1052672,"usable_size_kib":1052672,"disk_state":"[]"}]}}],\
        "drbd":{"drbd_resource_definition":{"peer_slots":7,"al_stripes":1,"port":7000,"transport_type":"IP","down":false},"node_id":0,\
        "peer_slots":7,"al_stripes":1,"al_size":32,"promotion_score":10102,"may_promote":true,"drbd_volumes":[{"drbd_volume_definition":\
        {"volume_number":0,"minor_number":1000},"device_path":"/dev/drbd1000","backing_disk":"/dev/data/%1$s_00000",\
        "allocated_size_kib":1048840,"usable_size_kib":1048576}]}},"volumes":[{"volume_number":0,"storage_pool_name":"data",\
        "provider_kind":"LVM_THIN","device_path":"/dev/drbd1000","allocated_size_kib":315,"props":{},"state":{"disk_state":"%3$s"},\
        "uuid":"%1$s-%2$s-0","layer_data_list":[{"type":"DRBD","data":{"device_path":"/dev/drbd1000","allocated_size_kib":1048840}},\
        {"type":"STORAGE","data":{"volume_number":0,"allocated_size_kib":1052672,"usable_size_kib":1052672}}]}]}\
        """
                .formatted(
                        volume,
                        node,
                        state,
                        state.equals("TieBreaker") ? "\"DISKLESS\",\"TIE_BREAKER\"" : "");
    }
}
