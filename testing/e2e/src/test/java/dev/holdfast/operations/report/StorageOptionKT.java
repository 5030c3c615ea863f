package dev.holdfast.operations.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.holdfast.app.Run;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.PemFiles;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.Thorough;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --storage} with a Service, through the API server's forwarded ports. */
@Thorough
@ControlPlane(scheduler = Scheduler.MANUAL, nodeMonitorGracePeriodSeconds = 3600)
final class StorageOptionKT {

    private static final String OBJECTS =
            """
            ---
            {apiVersion: v1, kind: Service, metadata: {name: openebs-api-rest, namespace: openebs}, spec: {selector: {app.kubernetes.io/instance: store}, ports: [{port: 8081, targetPort: api}]}}
            ---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: data}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], csi: {driver: io.openebs.csi-mayastor, volumeHandle: v}}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: openebs}, spec: {volumeName: data, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: wiki, namespace: openebs}, spec: {containers: [{name: wiki, image: wiki}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}
            """;

    private static final String VOLUMES =
            """
            {"entries": [{"spec": {"uuid": "v", "num_replicas": 1}, "state": {"replica_topology": {"x": {"node": "openebs-1", "state": "Online"}}}}]}
            """;

    @Test
    void theUsualServiceIsSuggestedAndAskedOnlyOnceItIsNamed(Cluster cluster, @TempDir Path folder)
            throws Exception {
        PemFiles serving = PemFiles.forHost(folder, "openebs-api-rest.openebs.svc");
        AtomicInteger calls = new AtomicInteger();
        HttpsServer server = serve(serving, calls);
        try (ReadyPods pods = new ReadyPods(cluster, folder, _ -> "127.0.0.1")) {
            cluster.kubectl("create", "namespace", "openebs").orThrow();
            cluster.await(
                    () ->
                            cluster.client()
                                            .serviceAccounts()
                                            .inNamespace("openebs")
                                            .withName("default")
                                            .get()
                                    != null,
                    "pods may be created");
            pods.create(
                    "openebs",
                    "api",
                    "ports: [{name: api, containerPort: %d}]"
                            .formatted(server.getAddress().getPort()));
            cluster.apply(OBJECTS);
            cluster.apply(OBJECTS.replace("openebs-api-rest", "other"));
            cluster.kubectl(
                            "wait",
                            "-n=openebs",
                            "pvc/data",
                            "--for=jsonpath={.status.phase}=Bound")
                    .orThrow();
            String ca = ",ca=" + serving.certificate();

            assertThat(why(cluster, "-o=json").out())
                    .contains("add --storage mayastor=openebs/openebs-api-rest:8081");
            assertThat(why(cluster, "--storage=mayastor=openebs/none:8081").err())
                    .contains("there is no such Service");
            assertThat(why(cluster, "--storage=mayastor=openebs/other:8081" + ca).err())
                    .as("the certificate is for another name")
                    .contains("could not be asked");
            assertThat(calls).hasValue(0);

            Run asked = why(cluster, "--storage=mayastor=openebs/openebs-api-rest:8081" + ca);
            assertThat(asked.err()).isEmpty();
            assertThat(asked.out()).containsPattern("(?i)openebs-1\\W+current");
        } finally {
            server.stop(0);
        }
    }

    private static HttpsServer serve(PemFiles pem, AtomicInteger calls)
            throws IOException, GeneralSecurityException {
        HttpsServer server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
        server.setHttpsConfigurator(new HttpsConfigurator(pem.client(Optional.of(pem))));
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        calls.incrementAndGet();
                        byte[] body =
                                (exchange.getRequestURI().getPath().endsWith("nodes")
                                                ? "[]"
                                                : VOLUMES)
                                        .getBytes(UTF_8);
                        exchange.sendResponseHeaders(200, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        server.start();
        return server;
    }

    private static Run why(Cluster cluster, String option) {
        return Run.of("why", "openebs/wiki", "--kubeconfig=" + cluster.kubeconfig(), option);
    }
}
