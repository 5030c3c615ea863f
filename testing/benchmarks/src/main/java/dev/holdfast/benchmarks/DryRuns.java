package dev.holdfast.benchmarks;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A service with the chart's heap, and manifests for its dry-run endpoint. */
final class DryRuns implements AutoCloseable {
    /** 60 % of the chart's 512 MiB. */
    private static final String HEAP = "-Xmx307m";

    private static final String CLASS =
            """
            {"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"name":"three"},"provisioner":"driver.longhorn.io"}\
            """;
    private static final String CLAIM =
            """
            "volumeClaimTemplates":[{"metadata":{"name":"data"},"spec":{"storageClassName":"three","resources":{"requests":{"storage":"1Gi"}}}}],\
            """;
    private static final Pattern VERDICT =
            Pattern.compile("\"summary\" *: *\"(Unknown: the question needs more|\\w+)");

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ServiceProcess service;
    private final int port;

    DryRuns(Path work, MadeUpDump cluster) throws IOException, InterruptedException {
        Path dump = work.resolve("dry-runs.json");
        cluster.write(dump);
        // Without a pod of kube-system, a plan takes the dump for a part of the cluster.
        Path system =
                Files.writeString(
                        work.resolve("kube-system.json"),
                        """
                        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"dns","namespace":"kube-system"}}\
                        """);
        this.port = ServiceProcess.freePort();
        this.service =
                ServiceProcess.serve(
                        "./holdfast",
                        work.resolve("dry-runs.log"),
                        List.of("--state=" + dump, "--state=" + system, "--page-port=" + port),
                        Map.of("JAVA_TOOL_OPTIONS", HEAP));
        service.ready();
    }

    ServiceProcess service() {
        return service;
    }

    /** Returns so many workloads of one kind. StatefulSets have a volume of Longhorn. */
    static byte[] manifest(String kind, int workloads, int replicas, String cpu) {
        return IntStream.range(0, workloads)
                .mapToObj(i ->
                        """
                        {"apiVersion":"apps/v1","kind":"%s","metadata":{"name":"app-%dx","namespace":"shop"},"spec":{%s"replicas":%d,\
                        "template":{"metadata":{"labels":{"app":"app-%2$dx"}},"spec":{"containers":[{"name":"main","resources":{"requests":{"cpu":"%s"}}}]}}}}\
                        """
                                .formatted(
                                        kind,
                                        i,
                                        kind.equals("StatefulSet") ? CLAIM : "",
                                        replicas,
                                        cpu))
                .collect(
                        Collectors.joining(
                                ",",
                                "{\"apiVersion\":\"v1\",\"kind\":\"List\",\"items\":["
                                        + CLASS
                                        + ",",
                                "]}"))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the first word of the verdict, {@code limit}, or the status of an error. */
    String ask(byte[] manifest) throws IOException, InterruptedException {
        HttpResponse<String> answer =
                client.send(
                        HttpRequest.newBuilder(
                                        URI.create(
                                                "http://127.0.0.1:"
                                                        + port
                                                        + "/apis/review.holdfast.dev/v1alpha1/placementreviews"))
                                .POST(HttpRequest.BodyPublishers.ofByteArray(manifest))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        Matcher verdict = VERDICT.matcher(answer.body());
        return !verdict.find()
                ? Integer.toString(answer.statusCode())
                : verdict.group(1).contains(" ") ? "limit" : verdict.group(1);
    }

    @Override
    public void close() {
        client.shutdownNow();
        service.close();
    }
}
