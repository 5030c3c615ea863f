package dev.holdfast.app.ask;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.app.Run;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The commands about a pod on a1 without a policy, whose copies a Mayastor lists on b2 and c2. */
final class LocalityCommandsTest {

    private static final String NAMESPACE =
            "{apiVersion: v1, kind: Namespace, metadata: {name: db, labels: {holdfast.dev/locality: Preferred}}}";
    private static final String VOLUMES =
            """
            {"entries": [{"spec": {"uuid": "v", "num_replicas": 2, "labels": {"note": "private"}}, "state": {"replica_topology": {
              "x": {"node": "b2", "state": "Online", "healthy": true}, "y": {"node": "c2", "state": "Online", "healthy": true}}}}]}
            """;

    private final Path folder;
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
    private final String withoutToken =
            "--storage=mayastor=http://127.0.0.1:" + server.getAddress().getPort();
    private final String storage;
    private final StorageDump dump;

    LocalityCommandsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.storage =
                withoutToken + ",token=" + Files.writeString(folder.resolve("token"), "sesame\n");
        this.dump =
                new StorageDump(
                                folder,
                                "csi: {driver: io.openebs.csi-mayastor, volumeHandle: v}",
                                "a1")
                        .withoutPolicy();
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        byte[] body =
                                (exchange.getRequestURI().getPath().endsWith("nodes")
                                                ? "[]"
                                                : VOLUMES)
                                        .getBytes(UTF_8);
                        exchange.sendResponseHeaders(
                                "Bearer sesame"
                                                .equals(
                                                        exchange.getRequestHeaders()
                                                                .getFirst("Authorization"))
                                        ? 200
                                        : 401,
                                body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static String words(Run run) {
        return run.out().replaceAll("\\s+", " ");
    }

    @Test
    void aMisspeltNamespaceIsNamed() throws IOException {
        Run run = dump.run("locality", "-n", "kube-sytem", storage);

        assertThat(run.exitCode()).isZero();
        assertThat(words(run))
                .startsWith("There is no pod in namespace kube-sytem; did you mean kube-system?");
        assertThat(words(dump.run("locality", "-n", "kube-system", storage)))
                .startsWith("No pod has a replicated volume.");
    }

    @Test
    void anUnknownDriverIsNamed() throws IOException {
        assertThat(words(dump.run("locality", storage))).doesNotContain("left out");

        Run run = dump.replace("io.openebs.csi-mayastor", "csi.acme.example").run("locality");

        assertThat(run.exitCode()).isZero();
        assertThat(words(run))
                .startsWith("No pod has a volume that is known to be replicated.")
                .contains("Volumes of the driver csi.acme.example are left out", "--profile FILE");
    }

    @Test
    void whyAndPlanFollowTheScoresOfLocality() throws IOException {
        dump.add(NAMESPACE);

        assertThat(words(dump.run("why", "db/db-a1", storage)))
                .contains(
                        "Preferred: b2, c2 (score 10 against 6), because a current copy of its volume is there.",
                        "Preferred: b1, c1 (score 7 against 6), because a current copy is in the same zone.",
                        "Locality is switched on");
        assertThat(
                        JsonMapper.shared()
                                .readTree(
                                        dump.run("plan", "db/db", "--drain=a1", "-o=json", storage)
                                                .out())
                                .at("/status/members/0/node")
                                .asString())
                .isEqualTo("b2");
    }

    @Test
    void adviseNamesAPodOnlyIfARestartBringsItToItsData() throws IOException {
        assertThat(dump.run("advise", storage).out()).doesNotContain("A restart");

        assertThat(words(dump.add(NAMESPACE).run("advise", storage)))
                .contains(
                        "A restart would make these pods local: POD NODE NODE WITH A COPY db/db-a1 a1 b2");
        assertThat(
                        JsonMapper.shared()
                                .readTree(dump.run("advise", "-o=json", storage).out())
                                .at("/locality/restarts/0/to")
                                .asString())
                .isEqualTo("b2");

        dump.replace(
                "nodeName: a1, volumes",
                "nodeName: a1, nodeSelector: {topology.kubernetes.io/zone: a}, volumes");
        assertThat(dump.run("advise", storage).out()).doesNotContain("A restart");
    }

    @Test
    void longNamesDoNotMakeLongLines() throws IOException {
        String node = "gke-production-europe-west4-databases-pool-5f7c9b1d-x2kq";
        dump.add(
                "{apiVersion: v1, kind: Node, metadata: {name: "
                        + node
                        + "}, status: {conditions: [{type: Ready, status: 'True'}]}}");
        dump.replace("nodeName: a1, volumes", "nodeName: " + node + ", volumes");

        String answer = dump.run("locality", storage).out();

        assertThat(answer).contains("\n  Node: " + node + "\n  Copies: b2, c2\n");
        // A command stays on one line, so that it can be copied.
        assertThat(answer.lines())
                .filteredOn(line -> !line.contains("kubectl "))
                .allMatch(line -> line.length() <= 80);
    }

    @Test
    void aPodOnANodeThatIsNotReadyDoesNotCountAsRunning() throws IOException {
        dump.add(
                "{apiVersion: v1, kind: Node, metadata: {name: dead}, status: {conditions: [{type: Ready, status: Unknown}]}}");
        dump.replace("nodeName: a1, volumes", "nodeName: dead, volumes");

        assertThat(words(dump.run("locality", storage)))
                .contains("0 of 0 running pods", "not running its node is not Ready");
        assertThat(words(dump.run("move", "--to-copies", "-n", "db", "--dry-run", storage)))
                .contains("Skipped: db/db-a1: its node is not Ready");
    }

    @Test
    void aDumpRecordsTheAnswersAndTheSwitch() throws IOException {
        String recorded = dump.add(NAMESPACE).run("dump", storage).out();
        String state = "--state=" + Files.writeString(folder.resolve("dump.yaml"), recorded);

        assertThat(recorded).doesNotContain("private", "sesame");
        assertThat(Run.of("why", "db/db-a1", state).out())
                .isEqualTo(dump.run("why", "db/db-a1", storage).out());
        assertThat(Run.of("drain-check", "b2", state).exitCode()).isZero();

        Run refused = Run.of("drain-check", "b2", state, withoutToken);
        assertThat(refused.exitCode())
                .as("a recorded answer does not stand in")
                .isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(refused.err()).contains("could not be asked", "answered 401");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "survive",
                "drain-check a1",
                "drain-check b2",
                "why db/db-a1",
                "waves",
                "locality",
                "dump"
            })
    void anUnknownAnswerPrintsTheOption(String command) throws IOException {
        Run run = dump.run(command.split(" ", -1));

        assertThat(words(run) + run.err())
                .contains("add --storage mayastor=NAMESPACE/SERVICE:PORT");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "mayastor | give PROFILE=NAMESPACE/SERVICE:PORT or PROFILE=URL",
                "mayastor=../api:80 | give PROFILE=",
                "maya=a/b:80 | there is no such profile; those over REST are linstor",
                "longhorn=a/b:80 | is read from custom resources",
                "mayastor=http://user:sesame^@127.0.0.1 | use a token file",
                "mayastor=a/b:80,token=sesame | token= names no file",
                "mayastor=a/b:80,password=sesame | only token=FILE"
            })
    void aWrongValueIsAUsageError(String value, String message) throws IOException {
        Run run = dump.run("survive", "--storage=" + value);

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains(message).doesNotContain("sesame");
    }

    @Test
    void whySaysHowToSwitchLocalityOn() throws IOException {
        String hint = "label holdfast.dev/locality=Preferred on its namespace";
        assertThat(words(dump.run("why", "db/db-a1", storage))).contains(hint);
        assertThat(words(dump.add(NAMESPACE).run("why", "db/db-a1", storage))).doesNotContain(hint);
    }

    @Test
    void planFindsThePodsOfADeployment() throws IOException {
        dump.add(NAMESPACE)
                .replace("kind: StatefulSet, name: db", "kind: ReplicaSet, name: wiki-5d")
                .replace("{app: db}", "{pod-template-hash: 5d}");
        assertThat(
                        JsonMapper.shared()
                                .readTree(
                                        dump.run(
                                                        "plan",
                                                        "db/wiki",
                                                        "--drain=a1",
                                                        "-o=json",
                                                        storage)
                                                .out())
                                .at("/status/members/0/node")
                                .asString())
                .isEqualTo("b2");
    }

    @Test
    void localityListsThePodAndThenTheLabelBeforeTheRestart() throws IOException {
        assertThat(words(dump.run("locality", "-A", storage)))
                .contains(
                        "0 of 1 running pod",
                        "db/db-a1 a1 b2, c2 remote the label holdfast.dev/locality, then a restart to b2")
                .containsSubsequence(
                        "kubectl label namespace db holdfast.dev/locality=Preferred",
                        "holdfast move --to-copies -n db");
        assertThat(words(dump.run("locality", "-n", "other", storage)))
                .startsWith("There is no pod in namespace other.");
        assertThat(words(dump.run("advise", storage))).startsWith("Pods that are remote: 1.");

        JsonNode json =
                JsonMapper.shared()
                        .readTree(dump.add(NAMESPACE).run("locality", "-o=json", storage).out());
        assertThat(
                        Stream.of("locality", "volumes/0/copies/1/node", "help/kind", "help/node")
                                .map(path -> json.at("/pods/0/" + path).asString()))
                .containsExactly("remote", "c2", "Restart", "b2");
        assertThat(json.path("commands")).isEmpty();
    }

    @Test
    void moveSaysWhoPauses() throws IOException {
        Run run = dump.add(NAMESPACE).run("move", "--to-copies", "-A", "--dry-run", storage);

        assertThat(words(run))
                .contains(
                        "db/db-a1 a1 b2",
                        "What the restarts interrupt:",
                        "is down until db-a1 runs");
        assertThat(run.exitCode()).isZero();
        assertThat(dump.run("move", "--to-copies", "--dry-run").exitCode())
                .isEqualTo(ExitCode.USAGE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kind: StatefulSet | kind: Job | a Job would lose its work",
                "a1, volumes | a1, restartPolicy: OnFailure, volumes | its restartPolicy is not Always",
                "controller: true | controller: false | it has no controller",
                "{name: data-a1, | {name: data-a1, ownerReferences: [{kind: Pod}], | an ephemeral PVC",
                "kube-system}, spec: { | db}, spec: {volumes: [{name: d, persistentVolumeClaim: {claimName: data-a1}}], | another pod uses its volume",
                "a1, volumes | a1, schedulerName: volcano, volumes | its scheduler does not ask",
                "holdfast.dev/locality: Preferred | a: b | label its namespace",
                "locality: Preferred | locality: 'Off' | switched off",
                "volumes: [{name: data, | volumes: [{name: data, emptyDir: {}}, {name: logs, | add --delete-emptydir-data",
                "a1, volumes | a1, nodeSelector: {acme.example/site: a}, volumes | add a copy of PVC data-a1 on a1. No restart helps: on b2"
            })
    void moveSkipsAndNamesAPodThatIsNotToBeRestarted(String text, String instead, String why)
            throws IOException {
        Run run =
                dump.add(NAMESPACE)
                        .replace(text, instead)
                        .run("move", "--to-copies", "db/db-a1", "--dry-run", storage);

        assertThat(words(run)).startsWith("No pod is restarted. Skipped: db/db-a1:").contains(why);
        assertThat(run.exitCode()).isEqualTo(ExitCode.NO);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name: db-a1, | name: db-a1, annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'}, | it has the annotation cluster-autoscaler.kubernetes.io/safe-to-evict=false",
                "labels: {team: x} | labels: {holdfast.dev/move-to-copies: 'false'} | it has the label holdfast.dev/move-to-copies=false",
                "labels: {app: db} | labels: {app: db, controller-revision-hash: old} | a restart would apply an update of statefulset/db"
            })
    void moveWarnsOfAPodThatTheCronJobWouldSkipAlsoInADump(String text, String instead, String why)
            throws IOException {
        dump.add(NAMESPACE)
                .add(
                        "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: db, labels: {team: x}}, spec: {updateStrategy: {type: OnDelete}}, status: {updateRevision: new}}")
                .replace(text, instead);
        Path recorded =
                Files.writeString(folder.resolve("dump.yaml"), dump.run("dump", storage).out());

        Run run = Run.of("move", "--to-copies", "-A", "--dry-run", "--state=" + recorded);

        assertThat(words(run)).contains("db/db-a1 a1 b2", "would skip them: db/db-a1: " + why);
        assertThat(run.exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | Skipped: db/db-a1: its data in the hostPath /srv/photos would stay on a1",
                "holdfast.dev/stored: outside | db/db-a1 a1 b2"
            })
    void moveLeavesAPodWithItsHostPathUnlessThatIsNetworkStorage(String annotation, String answer)
            throws IOException {
        dump.add(NAMESPACE)
                .replace("name: db-a1,", "name: db-a1, annotations: {" + annotation + "},")
                .replace(
                        "volumes: [",
                        "containers: [{name: app, volumeMounts: [{name: photos, mountPath: /photos}]}], volumes: [{name: photos, hostPath: {path: /srv/photos}}, ");

        assertThat(words(dump.run("move", "--to-copies", "-A", "--dry-run", storage)))
                .contains(answer);
    }

    @ParameterizedTest
    @CsvSource({"label,'false'", "annotation,''"})
    void moveWarnsOfANearMissOfTheOptOutOnADeploymentAlsoInADump(String kind, String value)
            throws IOException {
        dump.add(NAMESPACE)
                .add(
                        "{apiVersion: apps/v1, kind: Deployment, metadata: {name: db, namespace: db, %ss: {holdfast.dev/move-to-copies: '%s'}}}"
                                .formatted(kind, value))
                .replace("kind: StatefulSet, name: db", "kind: ReplicaSet, name: db-5d")
                .replace("labels: {app: db}", "labels: {app: db, pod-template-hash: 5d}");

        Path recorded =
                Files.writeString(folder.resolve("dump.yaml"), dump.run("dump", storage).out());

        Run run = dump.run("move", "--to-copies", "-A", "--dry-run", storage);

        assertThat(words(run))
                .contains(
                        "db/db-a1: it has the %s holdfast.dev/move-to-copies=%s"
                                .formatted(kind, value));
        assertThat(Run.of("move", "--to-copies", "-A", "--dry-run", "--state=" + recorded).out())
                .isEqualTo(run.out());
    }

    @Test
    void theClientOfAnExportOfLinstorIsNotRemoteAndTheDrainOfItsServerWarns() throws IOException {
        String copy =
                "{name: v, node_name: %s, state: {in_use: %b}, volumes: [{state: {disk_state: UpToDate}}]}";
        String answer =
                "{apiVersion: holdfast.dev/v1alpha1, kind: StorageAnswer, metadata: {name: %1$s}, source: linstor, request: %1$s, answer: [%2$s]}";
        dump.replace(
                        "io.openebs.csi-mayastor",
                        "linstor.csi.linbit.com, volumeAttributes: {linstor.csi.linbit.com/nfs-export: 'nfs://server/v'}")
                .add(
                        answer.formatted(
                                "nodes",
                                "{name: b2, connection_status: ONLINE}, {name: c2, connection_status: ONLINE}"))
                .add(
                        answer.formatted(
                                "resources",
                                copy.formatted("b2", true) + ", " + copy.formatted("c2", false)));
        String recorded =
                "--state=" + Files.writeString(folder.resolve("dump.yaml"), dump.run("dump").out());

        assertThat(words(Run.of("locality", recorded))).contains("b2, c2 shared");
        assertThat(words(Run.of("drain-check", "b2", recorded))).contains("hang");
        assertThat(words(Run.of("drain-check", "c2", recorded))).doesNotContain("hang");
    }
}
