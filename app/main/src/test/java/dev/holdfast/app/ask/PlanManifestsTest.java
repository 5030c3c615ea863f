package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.object.PodReader;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.extender.Extender;
import dev.holdfast.extender.FailurePolicy;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.serving.Reply;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ViewState;
import dev.holdfast.web.api.PlacementReviews;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code plan -f} with manifests as people have them, in the demo's cluster. */
final class PlanManifestsTest {
    private static final String DEMO = "src/test/resources/two-pending/cluster";
    private static final String CLAIM =
            "volumes: [{name: d, persistentVolumeClaim: {claimName: pages}}], ";
    private static final String APART =
            "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: web}}}]}}, ";

    @TempDir private Path folder;

    private static String object(String version, String kind, String name, String rest) {
        return "---\napiVersion: %s\nkind: %s\nmetadata: {name: %s, namespace: wiki}\n%s\n"
                .formatted(version, kind, name, rest);
    }

    private static String workload(String kind, String fields, String pod, String cores) {
        return object(
                kind.equals("Job") ? "batch/v1" : "apps/v1",
                kind,
                "web",
                "spec: {%stemplate: {metadata: {labels: {app: web}}, spec: {%scontainers: [{name: c, image: 'web:2', resources: {requests: {cpu: %s}}}]}}}"
                        .formatted(fields, pod, cores));
    }

    private static String policy(String app) {
        return object(
                "holdfast.dev/v1alpha1",
                "DataPlacementPolicy",
                app,
                "spec: {enforcement: Enforce, selector: {matchLabels: {app: %s}}, roles: [{replication: {factor: 3}, volume: {copies: 0}, survive: [{lose: {zone: 1}}]}]}"
                        .formatted(app));
    }

    private static String store() throws IOException {
        return Files.readString(Path.of("../../manifests/examples/store.yaml"));
    }

    private String plan(int exitCode, String manifest, String... more) throws IOException {
        Run run =
                Run.of(
                        Stream.concat(
                                        Stream.of(
                                                "plan",
                                                "--state",
                                                DEMO,
                                                "-f",
                                                Files.writeString(
                                                                folder.resolve("new.yaml"),
                                                                manifest)
                                                        .toString()),
                                        Stream.of(more))
                                .toArray(String[]::new));
        assertThat(run.exitCode()).as("%s", run).isEqualTo(exitCode);
        return run.fromVerdict().replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Deployment", "Job", "ReplicaSet"})
    void aWorkloadWithoutAPolicyGetsANodeOrANo(String kind) throws IOException {
        assertThat(plan(0, workload(kind, "", "", "1")))
                .startsWith("Yes: every pod of wiki/web has a node")
                .contains("Planned: " + kind + " wiki/web.");
        assertThat(plan(1, workload(kind, "", "", "100"))).contains("too little cpu");
    }

    @Test
    void aDeploymentWithAPolicyIsJudgedByIt() throws IOException {
        assertThat(plan(0, policy("web") + workload("Deployment", "replicas: 3, ", "", "1")))
                .contains("survives the loss of any 1 zone", "zone a", "zone b", "zone c");
        assertThat(
                        plan(
                                1,
                                policy("web")
                                        + workload(
                                                "Deployment",
                                                "replicas: 3, ",
                                                "nodeSelector: {topology.kubernetes.io/zone: a}, ",
                                                "1")))
                .startsWith("No");
    }

    @Test
    void aPolicyThatSelectsNothingIsNoYes() throws IOException {
        assertThat(plan(2, store() + policy("wbe")))
                .startsWith("Unknown: the policy wiki/wbe selects no pod");
    }

    @Test
    void besideADatabaseAWorkloadWithoutDataCountsToo() throws IOException {
        assertThat(
                        plan(
                                2,
                                store()
                                        + workload(
                                                "Deployment", "", "runtimeClassName: kata, ", "1")
                                        + object("v1", "Service", "web", "")))
                .contains("Of no concern: 1.", "runtimeClassName");
        assertThat(plan(1, store() + workload("Deployment", "replicas: 4, ", APART, "0")))
                .startsWith("No: wiki/web-new-4 has no node");
        assertThat(plan(0, store() + workload("DaemonSet", "", "", "1")))
                .contains("Planned: 2 workloads.");
    }

    @Test
    void anUnplannedWorkloadWithAClaimIsNoYes() throws IOException {
        assertThat(plan(2, store() + workload("DaemonSet", "", CLAIM, "1")))
                .startsWith("Unknown: DaemonSet wiki/web is not planned");
        assertThat(plan(2, store() + workload("Deployment", "replicas: 2000000000, ", CLAIM, "1")))
                .contains("is not planned");
    }

    @Test
    void anAppliedClaimKeepsItsVolumeAndAMissingOneIsNamed() throws IOException {
        String job = workload("Job", "", CLAIM, "0");
        assertThat(
                        plan(
                                0,
                                object(
                                                "v1",
                                                "PersistentVolumeClaim",
                                                "pages",
                                                "spec: {storageClassName: longhorn}")
                                        + job))
                .contains("wiki/web-job-1 c1");
        assertThat(plan(2, job.replace("pages", "other"))).contains("PVC other, which is neither");
    }

    @Test
    void aRollingUpdateMustStartBesideTheOldPods() throws IOException {
        String old =
                Stream.of("a1", "b1", "c1")
                        .map(node ->
                                object(
                                        "v1",
                                        "Pod",
                                        "web-h-%s, labels: {app: web, pod-template-hash: h}, ownerReferences: [{kind: ReplicaSet, name: web-h, controller: true}]"
                                                .formatted(node),
                                        "spec: {nodeName: %s, %scontainers: [{name: c, image: 'web:1'}]}\nstatus: {conditions: [{type: Ready, status: 'True'}]}"
                                                .formatted(node, APART)))
                        .collect(Collectors.joining());
        String running = "--state=" + Files.writeString(folder.resolve("old.yaml"), old);

        assertThat(plan(1, workload("Deployment", "", APART, "0"), running))
                .contains("rolling update of wiki/web would hang");
        assertThat(
                        plan(
                                0,
                                workload("Deployment", "strategy: {type: Recreate}, ", APART, "0"),
                                running))
                .contains("web-new-3", "removed from a1");
        String unchanged = workload("Deployment", "", APART, "0").replace("web:2", "web:1");
        assertThat(plan(2, unchanged, running))
                .contains("cannot tell whether this replaces", "would hang");
        assertThat(
                        plan(
                                0,
                                unchanged,
                                "--state="
                                        + Files.writeString(
                                                folder.resolve("old.yaml"), old + unchanged)))
                .contains("stays")
                .doesNotContain("web-new");
    }

    @Test
    void aSubjectMayHaveTheNameThatAnswersPrint() {
        assertThat(Run.of("plan", "db/postgres", "--state", DEMO).out())
                .contains("db/pay-1", "db/pay-3")
                .doesNotContain("cassandra");
    }

    @Test
    void aParameterGivesTheNamespaceOfObjectsThatNameNone() throws IOException {
        List<Optional<String>> asked = new ArrayList<>();
        String web = workload("Deployment", "", "", "1").replace(", namespace: wiki", "");

        assertThat(post(web, "shop", asked).body()).asString().contains("every pod of shop/web");
        assertThat(asked).containsOnly(Optional.of("shop"));
        assertThat(post(web, "a/b", asked).body())
                .asString()
                .contains("no valid name of a namespace");
        assertThat(post("", "", asked).body()).asString().contains("the body is empty");
    }

    private Reply post(String body, List<Optional<String>> asked) throws IOException {
        return post(body, "", asked);
    }

    private Reply post(String body, String namespace, List<Optional<String>> asked)
            throws IOException {
        Situation demo = demo();
        return new PlacementReviews(
                        new ReviewObjects(Dump.Options.defaults().profiles(), List.of()))
                .answer(
                        body.getBytes(StandardCharsets.UTF_8),
                        namespace,
                        Evidence.NONE,
                        asked::add,
                        () -> demo);
    }

    private static Situation demo() throws IOException {
        return new Situation(
                Dump.read(List.of(Path.of(DEMO)), Dump.Options.defaults()).view(),
                List.of(),
                PresetResources.of(List.of()),
                Instant.EPOCH,
                true,
                List.of());
    }

    @Test
    void theEndpointTakesAManifestAndAsksForThePermissionOfItsNamespaces() throws IOException {
        List<Optional<String>> asked = new ArrayList<>();
        String web = workload("Deployment", "", "", "1");

        assertThat(post(web, asked).body())
                .asString()
                .contains("Yes: every pod of wiki/web", "planned");
        assertThat(asked).containsOnly(Optional.of("wiki"));
        assertThat(post(store() + web, asked).body())
                .asString()
                .contains("db/store-2", "wiki/web-new-1");
        assertThat(asked).contains(Optional.of("db"));
        assertThat(post(policy("wbe"), asked).body()).asString().doesNotContain("Yes:");
        assertThat(asked).contains(Optional.empty());
        assertThat(post(web.replace("\n", ""), asked).body()).asString().contains("--data-binary");
        assertThat(post(store().replace("\n", ""), asked).body())
                .asString()
                .contains("--data-binary");
    }

    @Test
    void theNodeOfAPodWithoutAPolicyHasTheTopScoreOfTheExtender() throws IOException {
        ClusterView view = demo().view();
        Extender extender =
                Extender.offline(
                        () -> new ViewState.Ready(view),
                        PodReader::ofTree,
                        InstantSource.system(),
                        FailurePolicy.Fail);
        byte[] call = Files.readAllBytes(Path.of(DEMO, "../requests/wiki-pending.json"));
        List<String> best =
                JsonMapper.shared()
                        .readTree(extender.prioritize(call).body())
                        .valueStream()
                        .filter(node -> node.path("Score").asInt() == 10)
                        .map(node -> node.path("Host").asString())
                        .toList();

        JsonNode answer =
                JsonMapper.shared()
                        .readTree(
                                plan(
                                        0,
                                        object(
                                                "v1",
                                                "Pod",
                                                "wiki-0",
                                                "spec: {%scontainers: [{name: c, image: 'registry.example/wiki:1'}]}"
                                                        .formatted(CLAIM)),
                                        "-ojson"));

        assertThat(best).hasSize(2).contains(answer.at("/status/members/0/node").asString());
    }

    @Test
    void whatIsLeftOutAndMayMatterIsNoYes() throws IOException {
        String web = workload("Deployment", "", "", "1");
        assertThat(
                        plan(
                                2,
                                web
                                        + object(
                                                "k8s.mariadb.com/v1alpha1",
                                                "MariaDB",
                                                "wiki",
                                                "spec: {replicas: 30}")))
                .contains("MariaDB wiki/wiki is not planned");
        assertThat(plan(1, web + object("v1", "ResourceQuota", "few", "spec: {hard: {pods: 0}}")))
                .contains("ResourceQuota few allows 0 pods");
        assertThat(plan(1, web + workload("DaemonSet", "", "", "100")))
                .contains("DaemonSet wiki/web has no pod on a1");
        assertThat(
                        plan(
                                1,
                                (workload("Job", "", "", "100") + workload("Job", "", "", "1"))
                                        .replace("name: web", "generateName: m-")))
                .contains("wiki/m-1-job-1", "wiki/m-2-job-1");
        assertThat(plan(65, web.replace("template", "templates"))).isEmpty();
    }

    @Test
    void aSelectorThatMatchesNothingIsNoYes() throws IOException {
        String web = workload("Deployment", "", "", "1");
        String nowhere = "nodeSelector: {pool: typo}, ";

        assertThat(
                        plan(
                                1,
                                web
                                        + workload("Rollout", "", nowhere, "1")
                                                .replace("apps/v1", "argoproj.io/v1alpha1")))
                .contains("no node matches");
        assertThat(plan(0, web + workload("DaemonSet", "", nowhere, "1"))).startsWith("Yes");
        assertThat(
                        plan(
                                65,
                                workload(
                                        "Deployment",
                                        "selector: {matchLabels: {app: wbe}}, ",
                                        "",
                                        "1")))
                .isEmpty();
    }

    @Test
    void theLastOfTwoEqualKeysCountsWithAWarning() throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("new.yaml"),
                        workload("Deployment", "replicas: 900, replicas: 1, ", "", "1"));

        Run run = Run.of("plan", "--state", DEMO, "-f", file.toString());

        assertThat(run.exitCode()).isZero();
        assertThat(run.err())
                .contains(
                        "holdfast: warning: "
                                + file
                                + ":5: has replicas twice, with different values");
    }
}
