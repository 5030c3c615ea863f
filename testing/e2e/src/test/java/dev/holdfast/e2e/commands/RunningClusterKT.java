package dev.holdfast.e2e.commands;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Main;
import dev.holdfast.app.Run;
import dev.holdfast.cluster.StorageServers;
import dev.holdfast.cluster.live.ListedObjects;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The questions, asked of a running cluster with the permissions of whoever asks. */
@ControlPlane
final class RunningClusterKT {

    @TempDir private Path folder;

    private final Cluster cluster;
    private final String namespace;

    RunningClusterKT(Cluster cluster) {
        this.cluster = cluster;
        this.namespace = cluster.namespace();
    }

    /** Three etcd members, each in a zone of its own; returns the node of the first. */
    private String etcd() {
        return members(
                StatefulSetSpec.of(namespace, "store", 3)
                        .labelled("app.kubernetes.io/name", "etcd")
                        .labelled("app.kubernetes.io/instance", "store"));
    }

    private String members(StatefulSetSpec spec) {
        for (String zone : List.of("a", "b", "c")) {
            cluster.addNodes(zone + "-" + namespace, 1);
        }
        StatefulSet set = cluster.createStatefulSet(spec);
        @Nullable String first = cluster.awaitPlacement(set).get("store-0");
        cluster.await(() -> set(set).getStatus().getReadyReplicas() == 3, "three ready members");
        return requireNonNull(first);
    }

    private StatefulSet set(StatefulSet set) {
        return cluster.client().resource(set).get();
    }

    private static Run ask(Path kubeconfig, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--kubeconfig", kubeconfig.toString()));
        return Run.of(all.toArray(String[]::new));
    }

    private Path user(String name, String resources) {
        cluster.kubectl("create", "clusterrole", name, "--verb=list", "--resource=" + resources)
                .orThrow();
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        name,
                        "--clusterrole=" + name,
                        "--user=" + name)
                .orThrow();
        return cluster.kubeconfigFor(name);
    }

    @Test
    void aDatabaseWithoutPolicyIsJudgedWhereItRuns() {
        String node = etcd();

        Run survive = ask(cluster.kubeconfig(), "survive", "-n", namespace);
        Run drain = ask(cluster.kubeconfig(), "drain-check", node);
        Run why = ask(cluster.kubeconfig(), "why", "store-0", "-n", namespace);

        assertThat(survive.out())
                .as(survive.err())
                .startsWith(namespace + "/etcd-store: 3 members\n  etcd, no policy. Assumed:");
        assertThat(survive.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(drain.out()).startsWith(node + " may be drained.\n").contains("store-0");
        assertThat(drain.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(why.out()).as(why.err()).startsWith(namespace + "/store-0 may run on: ");
    }

    @Test
    void theQuestionsNeedNoPermissionToWrite() {
        String node = etcd();
        String name = "reader-" + namespace;
        Path reader = user(name, "*.*");
        mayGetLeases(name, "kube-system", "--resource-name=holdfast-drain");
        mayGetLeases(name, "kube-node-lease");
        List<String> refusedBefore = refusedRequests();

        for (String question : List.of("survive -n " + namespace, "drain-check " + node, "waves")) {
            Run asReader = ask(reader, question.split(" ", -1));
            assertThat(asReader.out()).as(asReader.err()).isNotEmpty();
            assertThat(asReader).isEqualTo(ask(cluster.kubeconfig(), question.split(" ", -1)));
        }

        assertThat(refusedRequests()).as("no write was even tried").isEqualTo(refusedBefore);
    }

    private void mayGetLeases(String user, String in, String... options) {
        List<String> role =
                new ArrayList<>(List.of("create", "role", user, "--verb=get", "--resource=leases"));
        role.addAll(List.of(options));
        cluster.in(in).kubectl(role.toArray(String[]::new)).orThrow();
        cluster.in(in)
                .kubectl("create", "rolebinding", user, "--role=" + user, "--user=" + user)
                .orThrow();
    }

    @Test
    @Thorough
    void theLinesOfThePullRequestPageWorkUnderItsRole() throws IOException {
        etcd();
        String page = Files.readString(Terminal.ROOT.resolve("docs/how-to/dry-run.md"));
        cluster.apply(blocks(page, "yaml").getFirst());
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        "job",
                        "--clusterrole=holdfast-plan",
                        "--user=job")
                .orThrow();
        cluster.apply(
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: one-copy}, provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}");
        writeRepository();
        Terminal developer = Terminal.ofDeveloper(folder);
        Terminal job =
                developer
                        .withOnPath(
                                developer
                                        .installed("testing/harness/helm/build")
                                        .resolveSibling(""))
                        .withOnPath(Path.of(cluster.kubectlProgram()).resolveSibling(""))
                        .with("KUBECONFIG", cluster.kubeconfigFor("job"));
        String release = blocks(page, "sh").getFirst();

        expect(0, job, row(page, "A Helm chart"), "Planned: Deployment");
        expect(2, job, row(page, "A Kustomize folder"), "Unknown: HelmRelease");
        expect(
                0,
                job,
                row(page, "A folder of plain files").replace("FOLDER", "plain"),
                "Planned: Deployment");

        expect(0, job, release, "Planned: 2 workloads");

        write("values.yaml", "storageClass: one-copy");
        expect(1, job, release, "No: the data of");
    }

    /** Writes a chart, a Kustomize folder with its HelmRelease and backups, and plain files. */
    private void writeRepository() throws IOException {
        String deployment =
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: %s
                  labels: {%s}
                spec:
                  selector: {matchLabels: {app: %1$s}}
                  template:
                    metadata: {labels: {app: %1$s}}
                    spec:
                      containers: [{name: app, image: app, volumeMounts: [%s]}]
                """;
        String web = deployment.formatted("web", "", "");
        write("plain/web.yaml", web);
        write("values.yaml", "{}");
        write("CHART/Chart.yaml", "{apiVersion: v2, name: wiki, version: 1.0.0}");
        write(
                "CHART/templates/wiki.yaml",
                deployment.formatted(
                                "wiki",
                                "app.kubernetes.io/instance: {{ .Release.Name }}, app.kubernetes.io/managed-by: Helm",
                                "{{ if .Values.storageClass }}{name: data, mountPath: /data}{{ end }}")
                        + """
                        {{- if .Values.storageClass }}
                              volumes: [{name: data, persistentVolumeClaim: {claimName: wiki}}]
                        ---
                        apiVersion: v1
                        kind: PersistentVolumeClaim
                        metadata: {name: wiki}
                        spec:
                          storageClassName: {{ .Values.storageClass }}
                          accessModes: [ReadWriteOnce]
                          resources: {requests: {storage: 1Gi}}
                        {{- end }}
                        """);
        write("FOLDER/kustomization.yaml", "resources: [app.yaml]\nnamespace: " + namespace);
        write(
                "FOLDER/app.yaml",
                web
                        + """
                        ---
                        apiVersion: helm.toolkit.fluxcd.io/v2
                        kind: HelmRelease
                        metadata: {name: wiki}
                        spec: {chartRef: {kind: OCIRepository, name: wiki}}
                        ---
                        apiVersion: postgresql.cnpg.io/v1
                        kind: ScheduledBackup
                        metadata: {name: nightly}
                        ---
                        apiVersion: volsync.backube/v1alpha1
                        kind: ReplicationDestination
                        metadata: {name: wiki}
                        spec: {restic: {storageClassName: one-copy}}
                        """);
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).resolveSibling(""));
        Files.writeString(folder.resolve(name), text);
    }

    private static List<String> blocks(String page, String language) {
        return Stream.of(page.split("```" + language + "\n", -1))
                .skip(1)
                .map(rest -> rest.split("```", -1)[0])
                .toList();
    }

    /** Returns the command in a row of the page's table. */
    private static String row(String page, String title) {
        return page.lines()
                .filter(line -> line.startsWith("| " + title + " |"))
                .findFirst()
                .orElseThrow()
                .split("`", -1)[1]
                .replace("\\|", "|");
    }

    /** Runs lines of the page as a job does. */
    private void expect(int exitCode, Terminal job, String lines, String printed) {
        String script =
                "set -e -o pipefail; program=(\"$@\"); holdfast() { \"${program[@]}\" \"$@\"; }\n"
                        + lines.replace("NAMESPACE", namespace).replace("NAME", "wiki");
        Run run = job.run("bash", "-c", script, "bash", Holdfast.program().toArray());

        assertThat(run.exitCode()).as("%s%n%s%s", lines, run.out(), run.err()).isEqualTo(exitCode);
        assertThat(run.out().replaceAll("\\s+", " ")).as(lines).contains(printed);
        // The JVM may warn about its temporary folder. Holdfast would name a list that it may not
        // read.
        assertThat(run.err().lines()).as(lines).allMatch(line -> line.contains("java.io.tmpdir"));
    }

    /** The API server's count of the requests that no role allowed. */
    private List<String> refusedRequests() {
        return cluster.client()
                .raw("/metrics")
                .lines()
                .filter(line ->
                        line.startsWith("authorization_attempts_total{result=\"no-opinion\""))
                .toList();
    }

    @Test
    void aDumpAnswersAsTheClusterDoesForItsUser() throws IOException {
        String node = etcd();
        cluster.kubectl("annotate", "pods", "--all", "-n", namespace, "token=MARKER").orThrow();
        cluster.kubectl(
                        "create",
                        "pdb",
                        "store",
                        "-n",
                        namespace,
                        "--selector=app.kubernetes.io/name=etcd",
                        "--min-available=3")
                .orThrow();
        Path limited = user("dumper-" + namespace, "nodes,pods");

        String all = dump(cluster.kubeconfig());
        String one = dump(cluster.kubeconfig(), "-n", namespace);
        String partial = dump(limited);

        assertThat(Files.readString(Path.of(all)))
                .contains("PodDisruptionBudget")
                .doesNotContain("MARKER", "managedFields");
        assertThat(Run.of("drain-check", node, "--state", all).out())
                .startsWith(node + " must not be drained:\n  HF4007")
                .isEqualTo(ask(cluster.kubeconfig(), "drain-check", node).out());
        assertThat(Run.of("survive", one).out())
                .isEqualToIgnoringWhitespace(
                        ask(cluster.kubeconfig(), "survive", "-n", namespace)
                                .out()
                                .replace("-A shows all namespaces.", "The cluster may have more."));
        cluster.kubectl("delete", "pdb", "store", "-n", namespace).orThrow();
        assertThat(
                        Run.of(
                                        "drain-check",
                                        node,
                                        "--state",
                                        dump(cluster.kubeconfig(), "-n", namespace))
                                .exitCode())
                .isEqualTo(ExitCode.CANNOT_TELL);
        Run unknown = Run.of("drain-check", node, "--state", partial);
        assertThat(unknown.out()).isEqualTo(ask(limited, "drain-check", node).out());
        assertThat(unknown.exitCode()).isEqualTo(ExitCode.CANNOT_TELL);
    }

    private String dump(Path kubeconfig, String... options) throws IOException {
        Run run =
                ask(
                        kubeconfig,
                        Stream.concat(Stream.of("dump"), Stream.of(options))
                                .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        return Files.writeString(Files.createTempFile(folder, "dump", ".yaml"), run.out())
                .toString();
    }

    @Test
    void whatTheOperatorsResourceSaysIsReadWithTheRightsOfTheUser() throws IOException {
        members(
                StatefulSetSpec.of(namespace, "store", 3)
                        .labelled("strimzi.io/cluster", "store")
                        .labelled("strimzi.io/name", "store-kafka")
                        .labelled("strimzi.io/broker-role", "true"));
        Run before = ask(cluster.kubeconfig(), "survive", "-n", namespace);
        cluster.applyCrd(
                """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: kafkas.kafka.strimzi.io}
                spec:
                  group: kafka.strimzi.io
                  names: {kind: Kafka, listKind: KafkaList, singular: kafka, plural: kafkas}
                  scope: Namespaced
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                """);
        Path kafka =
                Files.writeString(
                        folder.resolve("kafka.yaml"),
                        """
                        apiVersion: kafka.strimzi.io/v1
                        kind: Kafka
                        metadata: {name: store}
                        spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2}}}
                        """);
        cluster.kubectl("apply", "-n", namespace, "-f", kafka.toString()).orThrow();
        Path viewer =
                user(
                        "viewer-" + namespace,
                        "nodes,pods,pvc,pv,storageclasses.storage.k8s.io,statefulsets.apps");

        Run all = ask(cluster.kubeconfig(), "survive", "-n", namespace, "-o", "json");
        Run some = ask(viewer, "survive", "-n", namespace, "-o", "json");

        assertThat(before.out())
                .as(before.err())
                .contains("Topics without a KafkaTopic")
                .doesNotContain("could not list");
        assertThat(all.out())
                .as(all.err())
                .contains(
                        "Read from Kafka %s/store: replication factor 3, min.insync.replicas 2."
                                .formatted(namespace),
                        "\"hold\"");
        assertThat(some.out())
                .as(some.err())
                .contains(
                        "At best 3 copies of each partition",
                        "You could not list kafkas.kafka.strimzi.io, which have the real settings.")
                .doesNotContain("Read from", "you may not list kafkas");
        assertThat(some.err()).doesNotContain("kafkas");
    }

    @Test
    @Thorough
    void changeIsToldWhileSomebodyWatches() throws InterruptedException {
        etcd();
        StringWriter out = new StringWriter();
        Thread watching =
                Thread.ofPlatform()
                        .start(() ->
                                Main.commandLine()
                                        .setOut(new PrintWriter(out))
                                        .execute(
                                                "survive",
                                                "--watch",
                                                "-n",
                                                namespace,
                                                "--kubeconfig",
                                                cluster.kubeconfig().toString()));
        cluster.await(() -> out.toString().contains("etcd-store: 3 members\n"), "the first answer");

        cluster.kubectl("scale", "statefulset/store", "--replicas=4", "-n", namespace).orThrow();

        cluster.await(() -> out.toString().contains("etcd-store: 4 members"), "another answer");
        watching.interrupt();
        watching.join();
    }

    @Test
    void whyNamesTheMissingPodInANamespaceWithoutDatabases() {
        cluster.addNodes("a-" + namespace, 1);

        Run why = ask(cluster.kubeconfig(), "why", "kube-public/store-0");

        assertThat(why.err()).contains("there is no pod kube-public/store-0");
    }

    /** A copy of a kubeconfig whose context names a namespace. */
    private Path inContext(Path kubeconfig, String name) throws IOException {
        Path copy = Files.copy(kubeconfig, folder.resolve("context-" + name));
        cluster.kubectl(copy, "config", "set-context", "--current", "--namespace=" + name)
                .orThrow();
        return copy;
    }

    @Test
    @Thorough
    void answersSayThatTheyCoverOnlyTheNamespaceOfTheContext() throws IOException {
        String node = etcd();
        Path context = inContext(cluster.kubeconfig(), namespace);
        String note = "This covers only namespace " + namespace + ". -A shows all namespaces.";

        for (String question : List.of("survive", "advise", "init")) {
            assertThat(ask(context, question).out()).as(question).contains("etcd-store", note);
        }
        assertThat(ask(context, "survive", "-o", "json").out().replaceAll("\\s", ""))
                .contains("\"namespaces\":[\"" + namespace + "\"]");
        assertThat(ask(context, "survive", "-A").out())
                .contains("etcd-store")
                .doesNotContain("covers only");
        assertThat(ask(context, "why", "store-0").out())
                .startsWith(namespace + "/store-0 may run on: ");
        assertThat(ask(context, "drain-check", "store-0").out())
                .startsWith(namespace + "/store-0 may be evicted");
        assertThat(ask(context, "drain-check", node).out()).startsWith(node + " may be drained.");
    }

    @Test
    void thePolicysOwnNamespaceIsReadWhateverTheContextNames() throws IOException {
        etcd();
        Path policy =
                Files.writeString(
                        folder.resolve("policy.yaml"),
                        ask(cluster.kubeconfig(), "init", "-n", namespace).out());
        Path elsewhere = inContext(cluster.kubeconfig(), "kube-public");

        Run survive = ask(elsewhere, "survive", "--policy", policy.toString());
        Run lint = ask(elsewhere, "lint", "--policy", policy.toString());

        assertThat(survive.out())
                .as(survive.err())
                .contains(namespace + "/etcd-store: 3 members")
                .doesNotContain("NO");
        assertThat(lint.out())
                .as(lint.err())
                .contains("1 policy, 0 errors")
                .doesNotContain("no pod");
        assertThat(ask(elsewhere, "init").err())
                .contains("in namespace kube-public (-A shows all namespaces)");
    }

    @Test
    void theNamespaceOfTheCephClusterOfAVolumeIsReadAndNotShown() throws IOException {
        etcd();
        String ceph = "ceph-" + namespace;
        Path objects =
                Files.writeString(
                        folder.resolve("ceph.yaml"),
                        """
                        ---
                        {apiVersion: v1, kind: PersistentVolume, metadata: {name: %1$s},
                         spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce],
                           claimRef: {namespace: kube-public, name: data},
                           csi: {driver: rook-ceph.rbd.csi.ceph.com, volumeHandle: h, volumeAttributes: {clusterID: %2$s}}}}
                        """
                                .formatted(ceph, namespace));
        cluster.kubectl("apply", "-f", objects.toString()).orThrow();
        try {

            ListedObjects listing =
                    ListedObjects.of(
                            cluster.client(),
                            List.of("kube-public"),
                            List.of(),
                            StorageServers.NONE,
                            false,
                            _ -> {});
            Run survive = ask(cluster.kubeconfig(), "survive", "-n", "kube-public");
            Run init = ask(cluster.kubeconfig(), "init", "-n", "kube-public");

            assertThat(listing.read().view().pod(namespace, "store-0")).isNotNull();
            assertThat(survive.err()).contains("in namespace kube-public");
            assertThat(survive.out() + init.out()).doesNotContain("store");
        } finally {
            cluster.kubectl("delete", "pv", ceph, "--wait=false").orThrow();
        }
    }

    @Test
    @Thorough
    void whatClusterInfoDumpWritesIsReadInEachForm() throws IOException {
        etcd();
        List<Path> dumps = new ArrayList<>();
        for (String format : List.of("json", "yaml")) {
            String dump =
                    "cluster-info dump --namespaces " + namespace + ",kube-system -o " + format;
            Path directory = folder.resolve(format);
            cluster.kubectl((dump + " --output-directory " + directory).split(" ")).orThrow();
            dumps.add(directory);
            dumps.add(
                    Files.writeString(
                            folder.resolve(format + ".txt"),
                            cluster.kubectl(dump.split(" ")).orThrow().output()));
        }

        for (Path dump : dumps) {
            Run run = Run.of("survive", dump.toString(), "-o", "json");

            assertThat(run.err()).as(dump.toString()).isEmpty();
            assertThat(run.out())
                    .contains(
                            "etcd-store",
                            "cluster-info dump has no statefulsets.apps",
                            "\"namespaces\"")
                    .doesNotContain("\"hold\"", "\"fail\"");
        }
    }

    @Test
    void whatTheUserMayNotListMakesNothingHold() {
        etcd();
        Path little = user("little-" + namespace, "nodes,pods");

        Run survive = ask(little, "survive", "-n", namespace, "-o", "json");
        Run drain = ask(little, "drain-check", namespace + "/store-0");

        assertThat(survive.err()).contains("statefulsets.apps cannot be listed");
        assertThat(survive.out())
                .contains("\"result\" : \"unknown\"", "you may not list statefulsets.apps")
                .doesNotContain("\"hold\"");
        assertThat(drain.exitCode()).isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(drain.out()).contains("is unknown", "you may not list statefulsets.apps");
        for (String question : List.of("why store-0", "advise", "init")) {
            assertThat(ask(little, (question + " -n " + namespace).split(" ")).err())
                    .contains("you may not list", "so the result could be wrong");
        }
    }

    @Test
    void aTenantsOddObjectsHarmOnlyItsOwnNamespaceAndNodes() {
        etcd();
        String tenant = cluster.namespace();
        String node = cluster.addNodes("t-" + namespace, 1).getFirst();
        cluster.in(tenant)
                .apply(
                        """
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: huge}
                        spec: {containers: [{name: c, image: c, resources: {limits: {memory: "1e102"}}}]}
                        ---
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: db, annotations: {holdfast.dev/data: majority}}
                        spec: {nodeName: %s, containers: [{name: c, image: c}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
                        ---
                        apiVersion: apps/v1
                        kind: StatefulSet
                        metadata: {name: odd}
                        spec:
                          replicas: 0
                          selector: {matchLabels: {app: odd}}
                          template:
                            metadata: {labels: {app: odd}, creationTimestamp: "9999-12-31T23:59:59-23:00"}
                            spec: {containers: [{name: c, image: c}]}
                        """
                                .formatted(node));
        String other =
                cluster.client()
                        .pods()
                        .inNamespace(namespace)
                        .withName("store-0")
                        .get()
                        .getSpec()
                        .getNodeName();
        try {
            Run ofOther = ask(cluster.kubeconfig(), "drain-check", other);
            Run ofOwn = ask(cluster.kubeconfig(), "drain-check", node);

            assertThat(ofOther.exitCode()).as(ofOther.out()).isZero();
            assertThat(ofOther.err()).contains(tenant + "/odd").doesNotContain("huge");
            assertThat(ofOwn.out().replaceAll("\\s+", " "))
                    .contains("is unknown", tenant + "/odd cannot be read");
            assertThat(ask(cluster.kubeconfig(), "waves", other, node).out())
                    .contains("Only 1 of 2 nodes may be drained");
        } finally {
            cluster.kubectl("delete", "statefulset/odd", "pod/db", "--wait=false", "-n", tenant)
                    .orThrow();
        }
    }

    @Test
    void withoutTheRightToListNodesNothingIsJudged() {
        Path pods = user("pods-" + namespace, "pods");

        Run run = ask(pods, "survive", "-n", namespace);

        assertThat(run.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("without the permission to list nodes and pods");
    }
}
