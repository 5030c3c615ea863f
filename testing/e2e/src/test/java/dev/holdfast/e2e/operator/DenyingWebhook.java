package dev.holdfast.e2e.operator;

import dev.holdfast.harness.Certificates;
import dev.holdfast.harness.Cluster;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A webhook that denies each eviction in a namespace with the status 500, as Strimzi's Drain
 * Cleaner does. That one has its operator restart the pod, unless the request is a dry run.
 */
final class DenyingWebhook implements AutoCloseable {
    private static final String CONFIGURATION =
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: cleaner}
            webhooks:
            - name: cleaner.example.org
              admissionReviewVersions: [v1]
              sideEffects: NoneOnDryRun
              namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods/eviction]}]
              clientConfig: {url: "https://127.0.0.1:%d/", caBundle: %s}
            """;
    private static final String DENIAL =
            """
            {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview",
             "response": {"uid": "%s", "allowed": false, "status": {"code": 500, "message": "the operator rolls the pod"}}}
            """;

    private final Cluster cluster;
    private final Vertx vertx = Vertx.vertx();
    private final List<Boolean> dryRuns = new CopyOnWriteArrayList<>();

    DenyingWebhook(Cluster cluster, String namespace) {
        this.cluster = cluster;
        Certificates certificates = Certificates.create("cleaner");
        var serving = certificates.peer("cleaner", List.of("127.0.0.1"));
        var keys =
                new PemKeyCertOptions()
                        .setCertValue(Buffer.buffer(serving.certificatePem()))
                        .setKeyValue(Buffer.buffer(serving.keyPem()));
        int port =
                vertx.createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(keys))
                        .requestHandler(call ->
                                call.body()
                                        .onSuccess(body -> {
                                            JsonNode request =
                                                    JsonMapper.shared()
                                                            .readTree(body.toString())
                                                            .path("request");
                                            dryRuns.add(request.path("dryRun").asBoolean());
                                            call.response()
                                                    .putHeader("Content-Type", "application/json")
                                                    .end(
                                                            DENIAL.formatted(
                                                                    request.path("uid")
                                                                            .asString()));
                                        }))
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
        byte[] bundle = certificates.authority().certificatePem().getBytes(StandardCharsets.UTF_8);
        cluster.apply(
                CONFIGURATION.formatted(
                        namespace, port, Base64.getEncoder().encodeToString(bundle)));
    }

    /** For each request so far, whether it was a dry run. */
    List<Boolean> dryRuns() {
        return List.copyOf(dryRuns);
    }

    @Override
    public void close() {
        cluster.kubectl("delete", "validatingwebhookconfiguration/cleaner").orThrow();
        vertx.close().await();
    }
}
