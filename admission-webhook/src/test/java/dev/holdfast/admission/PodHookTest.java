package dev.holdfast.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.document.Documents;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PendingPolicy;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.Schedulers.State;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.ViewState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

final class PodHookTest {
    private static final String THREE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";
    private static final String MEMBER = "/spec/containers/0/resources/%s/holdfast.dev~1member";

    private static ClusterView enforced(String role) {
        return nodes().enforce(role).view();
    }

    private static SmallCluster nodes() {
        return new SmallCluster().nodes("a1", "a2", "b1", "c1");
    }

    private static Reviewed db0(ClusterView view) {
        return Reviewed.pod(view, Reviewed.db0("{}"));
    }

    private static JsonNode yaml(String yaml) {
        return Json.MAPPER.valueToTree(Documents.yaml("value: " + yaml)).path("value");
    }

    @Test
    void aMemberGetsTheLabelTheResourceTheSchedulerAndItsSpread() {
        Reviewed pod = db0(enforced(THREE));

        assertThat(pod.at("/metadata/labels/holdfast.dev~1policy").asString()).isEqualTo("p");
        assertThat(pod.at("/metadata/labels/app").asString()).isEqualTo("db");
        assertThat(pod.at(MEMBER.formatted("requests")).asString()).isEqualTo("0");
        assertThat(pod.at(MEMBER.formatted("limits")).asString()).isEqualTo("0");
        assertThat(pod.at("/spec/schedulerName").asString()).isEqualTo("holdfast-scheduler");
        assertThat(pod.at("/spec/topologySpreadConstraints"))
                .isEqualTo(
                        yaml(
                                """

                                - maxSkew: 1
                                  topologyKey: kubernetes.io/hostname
                                  whenUnsatisfiable: ScheduleAnyway
                                  labelSelector: {matchLabels: {holdfast.dev/policy: p}}
                                  nodeAffinityPolicy: Ignore
                                - maxSkew: 1
                                  topologyKey: topology.kubernetes.io/zone
                                  whenUnsatisfiable: ScheduleAnyway
                                  labelSelector: {matchLabels: {holdfast.dev/policy: p}}
                                  nodeAffinityPolicy: Ignore
                                """));
        assertThat(pod.at("/spec").has("affinity")).isFalse();
        assertThat(pod.answer().outcome()).isEqualTo(HookOutcome.PATCHED);
    }

    @Test
    void aParkedMemberIsHeldBackAndNoOther() {
        SmallCluster cluster = nodes().enforce(THREE);
        for (String parked : List.of("0", "1")) {
            cluster.put(
                    new Change.StatefulSetPut(
                            new StatefulSetState(
                                    "ns",
                                    "db",
                                    3,
                                    0,
                                    PodState.pending("ns", StatefulSetState.POD),
                                    List.of(),
                                    Role.Members.of(parked))));
            Reviewed pod = db0(cluster.view());

            boolean held = parked.equals("0");
            assertThat(pod.at("/metadata/labels").has("holdfast.dev/parked")).isEqualTo(held);
            assertThat(pod.at("/spec/schedulingGates/0/name").asString(""))
                    .isEqualTo(held ? "holdfast.dev/parked" : "");
        }
    }

    @Test
    void whatIsThereAlreadyIsLeftAlone() {
        ObjectNode review =
                Reviewed.db0(
                        """
                        spec:
                          schedulerName: another
                          topologySpreadConstraints:
                          - {maxSkew: 2, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
                          containers:
                          - {name: proxy, image: x, resources: {}}
                          - {name: c, image: x, resources: {requests: {holdfast.dev/member: "0"}, limits: {holdfast.dev/member: "0"}}}
                        """);

        Reviewed pod = Reviewed.pod(enforced(THREE), review);

        assertThat(pod.at("/spec/schedulerName").asString()).isEqualTo("another");
        assertThat(pod.at("/spec/containers"))
                .isEqualTo(review.at("/request/object/spec/containers"));
        assertThat(pod.at("/spec/topologySpreadConstraints").findValuesAsString("topologyKey"))
                .containsExactly("topology.kubernetes.io/zone", "kubernetes.io/hostname");
        assertThat(pod.at("/spec/topologySpreadConstraints/0/maxSkew").asInt()).isEqualTo(2);
    }

    @Test
    void containersOfAnExposingPolicyAreToldWhereTheyRun() {
        ClusterView view =
                nodes().policy(
                                "p",
                                "{expose: true, selector: {matchLabels: {app: db}},"
                                        + " domains: [{name: zone, key: z}, {name: data-hall, key: h}],"
                                        + " roles: [{replication: {factor: 3}}]}")
                        .view();
        ObjectNode review =
                Reviewed.db0(
                        """
                        spec:
                          initContainers: [{name: i, image: x}]
                          containers: [{name: c, image: x, env: [{name: HOLDFAST_ZONE, value: mine}]}]
                        """);

        Reviewed pod = Reviewed.pod(view, review);

        JsonNode zone = pod.at("/spec/initContainers/0/env/0");
        assertThat(zone.path("name").asString()).isEqualTo("HOLDFAST_ZONE");
        assertThat(zone.at("/valueFrom/fieldRef/fieldPath").asString())
                .isEqualTo("metadata.annotations['topology.holdfast.dev/zone']");
        assertThat(pod.at("/spec/containers/0/env").findValuesAsString("name"))
                .containsExactly("HOLDFAST_ZONE", "HOLDFAST_DATA_HALL", "HOLDFAST_NODE");
        assertThat(pod.at("/spec/containers/0/env/0/value").asString()).isEqualTo("mine");
        assertThat(pod.at("/spec/containers/0/env/2/valueFrom/fieldRef/fieldPath").asString())
                .isEqualTo("spec.nodeName");
    }

    /** What HOLDFAST_ZONE of db-0 reads while db-1 runs with these labels. */
    private static String zoneFieldBeside(Map<String, String> labels, boolean annotated) {
        StatefulSetState set =
                new StatefulSetState(
                        "ns",
                        "db",
                        3,
                        0,
                        PodState.pending("ns", StatefulSetState.POD),
                        List.of(),
                        Optional.empty());
        PodState sibling =
                set.pod(1)
                        .runningOn("a1")
                        .with(pod -> {
                            pod.labels = labels;
                            pod.located = annotated;
                        });
        ClusterView view =
                nodes().policy(
                                "p",
                                "{expose: true, selector: {matchLabels: {app: db}}, roles: [{%s}]}"
                                        .formatted(THREE))
                        .put(new Change.StatefulSetPut(set))
                        .put(new Change.PodPut(sibling))
                        .view();
        return db0(view).at("/spec/containers/0/env/0/valueFrom/fieldRef/fieldPath").asString();
    }

    @Test
    void variablesReadLabelsWhileAnOlderReleaseMayBindThePodAndItsLabelsArrive() {
        Map<String, String> zone = Map.of("topology.holdfast.dev/zone", "a");

        assertThat(zoneFieldBeside(zone, false)).startsWith("metadata.labels[");
        assertThat(zoneFieldBeside(zone, true)).startsWith("metadata.annotations[");
        assertThat(zoneFieldBeside(Map.of(), false)).startsWith("metadata.annotations[");
    }

    @Test
    void onlyAnEnforcedRequiredSpreadIsHard() {
        String role = "replication: {factor: 3}, spread: [{domain: zone, max: 2}]";
        String warned = "{selector: {matchLabels: {app: db}}, roles: [{%s}]}".formatted(role);

        JsonNode hard = db0(enforced(role)).at("/spec/topologySpreadConstraints/0");
        JsonNode soft =
                db0(nodes().policy("p", warned).view()).at("/spec/topologySpreadConstraints/0");

        assertThat(hard.path("whenUnsatisfiable").asString()).isEqualTo("DoNotSchedule");
        assertThat(hard.path("maxSkew").asInt()).isEqualTo(2);
        assertThat(hard.path("minDomains").asInt()).isEqualTo(1_000_000);
        assertThat(soft.path("whenUnsatisfiable").asString()).isEqualTo("ScheduleAnyway");
        assertThat(soft.has("minDomains")).isFalse();
    }

    @Test
    void aDomainWithinAnotherIsNeverHard() {
        // Rack 1 of zone a and rack 1 of zone b have the same label.
        String spec =
                """
                {enforcement: Enforce, selector: {matchLabels: {app: db}},
                 domains: [{name: zone, key: topology.kubernetes.io/zone}, {name: rack, key: example.org/rack}],
                 roles: [{replication: {factor: 3}, spread: [{domain: rack}, {domain: node}]}]}
                """;

        JsonNode constraints =
                db0(nodes().policy("p", spec).view()).at("/spec/topologySpreadConstraints");

        assertThat(constraints.findValuesAsString("topologyKey"))
                .containsExactly("example.org/rack", "kubernetes.io/hostname");
        assertThat(constraints.findValuesAsString("whenUnsatisfiable"))
                .containsExactly("ScheduleAnyway", "DoNotSchedule");
    }

    @Test
    void membersThatHoldTheSameDataCountTogether() {
        String labels =
                "selector: {matchExpressions: [{key: app, operator: Exists}]}, replication: {by: Labels, labels: [shard], factor: 3}";
        String pattern = "replication: {by: Pattern, pattern: '(\\d)-\\d', factor: 3}";

        JsonNode selector =
                Reviewed.pod(enforced(labels), Reviewed.db0("metadata: {labels: {shard: s1}}"))
                        .at("/spec/topologySpreadConstraints/0/labelSelector");

        assertThat(selector)
                .isEqualTo(
                        yaml(
                                "{matchLabels: {holdfast.dev/policy: p, shard: s1}, matchExpressions: [{key: app, operator: Exists}]}"));
        assertThat(db0(enforced(labels)).at("/spec").has("topologySpreadConstraints")).isFalse();
        assertThat(db0(enforced(pattern)).at("/spec").has("topologySpreadConstraints")).isFalse();
    }

    // --- pins

    private static SmallCluster replicated() {
        return nodes().db("db-0")
                .replicated("db-0", Amount.Word.Any, "a1", "b1")
                .enforce("replication: {factor: 3}, dataLocality: {mode: Required}");
    }

    private static final String MOUNTED =
            "volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]";

    @Test
    void aMemberWithCopiesIsPinnedToTheirNodes() {
        Reviewed pod = Reviewed.pod(replicated().view(), Reviewed.db0("spec: {" + MOUNTED + "}"));

        assertThat(pod.at("/spec/affinity/nodeAffinity"))
                .isEqualTo(
                        yaml(
                                """

                                  requiredDuringSchedulingIgnoredDuringExecution:
                                    nodeSelectorTerms:
                                    - matchFields: [{key: metadata.name, operator: In, values: [a1]}]
                                    - matchFields: [{key: metadata.name, operator: In, values: [b1]}]
                                """));
    }

    @Test
    void pinsNarrowEveryTermOfThePodsOwnAffinity() {
        String affinity =
                """
                spec:
                  %s
                  affinity:
                    podAntiAffinity: {}
                    nodeAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        nodeSelectorTerms:
                        - matchExpressions: [{key: disk, operator: In, values: [ssd]}]
                        - {}
                        - matchExpressions: [{key: disk, operator: In, values: [nvme]}]
                """
                        .formatted(MOUNTED);

        JsonNode terms =
                Reviewed.pod(replicated().view(), Reviewed.db0(affinity))
                        .at(
                                "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms");

        assertThat(terms.valueStream().map(term -> term.findValues("values").toString()))
                .containsExactly(
                        "[[\"ssd\"], [\"a1\"]]",
                        "[[\"ssd\"], [\"b1\"]]",
                        "[]",
                        "[[\"nvme\"], [\"a1\"]]",
                        "[[\"nvme\"], [\"b1\"]]");
    }

    @Test
    void aPodOfOpenKruiseGetsItsOverridesAndNoPin() {
        ClusterView view =
                nodes().db("db-0")
                        .replicated("db-0", Amount.Word.Any, "a1", "b1")
                        .enforce(
                                "replication: {factor: 3}, dataLocality: {mode: Required}, overrides: {labels: {l: v}}")
                        .view();
        ObjectNode review = Reviewed.db0("spec: {" + MOUNTED + "}");
        ((ObjectNode) review.at("/request/object/metadata/ownerReferences/0"))
                .put("apiVersion", "apps.kruise.io/v1beta1");

        Reviewed pod = Reviewed.pod(view, review);

        assertThat(pod.at("/metadata/labels/l").asString()).isEqualTo("v");
        assertThat(pod.at("/spec").has("affinity")).isFalse();
    }

    // --- pods from a backup

    private static final String REQUIRED =
            "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution";

    private static ObjectNode withTerms(String terms) {
        return Reviewed.db0(
                "spec: {%s, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [%s]}}}}"
                        .formatted(MOUNTED, terms));
    }

    /** A pod that was pinned to a1 and b1, as Velero creates it in a cluster with these nodes. */
    private static Reviewed restored(ObjectNode original, String... nodes) {
        ObjectNode review = Reviewed.pod(replicated().view(), original).again(original);
        ((ObjectNode) review.at("/request/object/metadata")).remove("ownerReferences");
        ClusterView view = new SmallCluster().nodes(nodes).enforce(THREE).view();
        Reviewed pod = Reviewed.pod(view, review);
        assertThat(Reviewed.pod(view, pod.again(review)).patch()).isEmpty();
        return pod;
    }

    @Test
    void aRestoredPodLosesPinsToNodesThatDoNotExistAndKeepsItsOwnAffinity() {
        ObjectNode plain = Reviewed.db0("spec: {" + MOUNTED + "}");
        ObjectNode choosy =
                withTerms(
                        "{matchExpressions: [{key: disk, operator: Exists}]}, {}, {matchFields: [{key: metadata.name, operator: NotIn, values: [a9]}]}");

        assertThat(restored(plain, "a7", "b7").at(REQUIRED).isMissingNode()).isTrue();
        assertThat(restored(choosy, "a7", "b7").at(REQUIRED))
                .isEqualTo(choosy.at("/request/object" + REQUIRED));
        assertThat(restored(plain, "a7", "b1").at(REQUIRED).toString()).contains("b1");
    }

    @Test
    void aTemplateMayNameANodeThatIsStillToCome() {
        ObjectNode review =
                withTerms("{matchFields: [{key: metadata.name, operator: In, values: [later]}]}");

        Reviewed once = Reviewed.pod(enforced(THREE), review);
        Reviewed twice = Reviewed.pod(enforced(THREE), once.again(review));

        assertThat(twice.at(REQUIRED)).isEqualTo(review.at("/request/object" + REQUIRED));
    }

    @Test
    void aRestoredPodDoesNotSayThatItRunsWhereItRan() {
        String zone = "{topology.holdfast.dev/zone: x, other: y}";

        Reviewed pod =
                Reviewed.pod(
                        enforced(THREE),
                        Reviewed.db0(
                                "metadata: {labels: %s, annotations: %s}".formatted(zone, zone)));

        assertThat(pod.at("/metadata/annotations")).isEqualTo(yaml("{other: y}"));
        assertThat(pod.at("/metadata/labels").propertyNames())
                .contains("other")
                .doesNotContain("topology.holdfast.dev/zone");
    }

    // --- one StatefulSet, several roles

    private static final String MASTERS_AND_DATA =
            """
            {enforcement: Enforce, selector: {matchLabels: {app: db}}, roles: [
              {name: masters, members: {ordinals: 0-2}, replication: {factor: 3}, survive: [{lose: {zone: 1}}],
               overrides: {labels: {example.org/role: master}, annotations: {a/b~c: x},
                 containers: [{name: c, image: db:2, args: [--master], env: [{name: ROLE, value: master}],
                   envFrom: [{secretRef: {name: m}}], resources: {limits: {cpu: 1, memory: 1Gi}}}]}},
              {name: data, selector: {matchExpressions: [{key: example.org/role, operator: DoesNotExist}]},
               replication: {factor: 2}, overrides: {containers: [{name: c, args: [--data]}, {name: gone}]}}]}
            """;

    @Test
    void theFirstPodsOfOneStatefulSetAreMastersAndTheOthersHoldData() {
        ClusterView view = nodes().policy("p", MASTERS_AND_DATA).view();

        Reviewed master = db0(view);
        Reviewed data =
                Reviewed.pod(
                        view,
                        Reviewed.db0(
                                "metadata: {name: db-3, labels: {apps.kubernetes.io/pod-index: '3'}}"));

        assertThat(master.at("/spec/containers/0/image").asString()).isEqualTo("db:2");
        assertThat(master.at("/spec/containers/0/args")).isEqualTo(yaml("[--master]"));
        assertThat(master.at("/spec/containers/0/env"))
                .isEqualTo(yaml("[{name: ROLE, value: master}]"));
        assertThat(master.at("/spec/containers/0/resources"))
                .isEqualTo(
                        yaml(
                                "{limits: {cpu: '1', memory: 1Gi, holdfast.dev/member: '0'}, requests: {cpu: '1', memory: 1Gi, holdfast.dev/member: '0'}}"));
        assertThat(master.at("/metadata/labels/example.org~1role").asString()).isEqualTo("master");
        assertThat(master.at("/metadata/annotations/a~1b~0c").asString()).isEqualTo("x");
        assertThat(master.at("/spec/topologySpreadConstraints/0/labelSelector/matchExpressions"))
                .isEqualTo(
                        yaml(
                                "[{key: apps.kubernetes.io/pod-index, operator: In, values: ['0', '1', '2']}]"));
        assertThat(data.at("/spec/containers/0/image").asString()).isEqualTo("x");
        assertThat(data.at("/spec/containers/0/args")).isEqualTo(yaml("[--data]"));
        assertThat(data.warnings())
                .containsExactly(
                        "the policy's overrides name the container gone, which the pod does not have");
    }

    @Test
    void anOverridesLabelMayGiveThePodAnotherRole() {
        String spec =
                """
                {selector: {matchLabels: {app: db}}, roles: [
                  {name: voters, selector: {matchLabels: {vote: 'yes'}}, replication: {factor: 3},
                   overrides: {containers: [{name: c, args: [--vote]}]}},
                  {name: first, members: {ordinals: '0'}, replication: {factor: 1}, overrides: {labels: {vote: 'yes'}}}]}
                """;
        ClusterView view = nodes().policy("p", spec).view();
        ObjectNode review = Reviewed.db0("{}");

        Reviewed pod = Reviewed.pod(view, review);

        assertThat(pod.at("/spec/containers/0/args")).isEqualTo(yaml("[--vote]"));
        assertThat(Reviewed.pod(view, pod.again(review)).patch()).isEmpty();
    }

    // --- who is a member

    @Test
    void aPodWithoutAPolicyIsAllowedAsItIs() {
        Reviewed pod =
                Reviewed.pod(enforced(THREE), Reviewed.db0("metadata: {labels: {app: other}}"));

        assertThat(pod.patch()).isEmpty();
        assertThat(pod.answer().outcome()).isEqualTo(HookOutcome.ALLOWED);
    }

    @Test
    void aPodWithoutARoleIsAllowedWithAWarning() {
        Reviewed pod = db0(enforced("selector: {matchLabels: {a: b}}, replication: {factor: 3}"));

        assertThat(pod.patch()).isEmpty();
        assertThat(pod.warnings())
                .containsExactly(
                        "policy ns/p selects this pod, but none of its roles does; it is not protected");
    }

    @Test
    void aPodWithAGeneratedNameIsAMember() {
        ObjectNode review =
                Reviewed.db0(pod -> {
                    pod.withObjectProperty("metadata").remove(List.of("name", "ownerReferences"));
                });

        Reviewed pod = Reviewed.pod(enforced(THREE), review);

        assertThat(pod.at("/metadata").has("name")).isFalse();
        assertThat(pod.at("/metadata/labels/holdfast.dev~1policy").asString()).isEqualTo("p");
        assertThat(pod.answer().object()).isEqualTo("ns/db-");
    }

    @Test
    void aJobThatFillsAMembersClaimIsScheduledLikeTheMemberAndIsNone() {
        String job =
                "{metadata: {ownerReferences: [{apiVersion: batch/v1, kind: Job, name: j, uid: u, controller: true}]}, spec: {%s}}";
        ClusterView view =
                enforced("initializers: {matchLabels: {app: db}}, replication: {factor: 3}");

        Reviewed filling = Reviewed.pod(view, Reviewed.db0(job.formatted(MOUNTED)));
        Reviewed another = Reviewed.pod(view, Reviewed.db0(job.formatted("")));

        assertThat(filling.at("/spec/schedulerName").asString()).isEqualTo("holdfast-scheduler");
        assertThat(filling.at(MEMBER.formatted("requests")).asString()).isEqualTo("0");
        assertThat(filling.at("/metadata/labels").has("holdfast.dev/policy")).isFalse();
        assertThat(filling.at("/spec").has("topologySpreadConstraints")).isFalse();
        assertThat(another.patch()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Warn", "Enforce"})
    void aPodOfTwoPoliciesIsRefusedIfOneOfThemEnforces(String enforcement) {
        String spec =
                "{enforcement: %s, selector: {matchLabels: {app: db}}, roles: [{replication: {factor: 3}}]}";
        ClusterView view =
                nodes().policy("p", spec.formatted("Warn"))
                        .policy("q", spec.formatted(enforcement))
                        .view();

        Reviewed pod = db0(view);

        String text =
                "HF1013: two policies select this pod: ns/p and ns/q; add a label to one selector that tells their pods apart";
        if (enforcement.equals("Enforce")) {
            assertThat(pod.response().path("allowed").asBoolean()).isFalse();
            assertThat(pod.response().at("/status/message").asString()).isEqualTo(text);
        } else {
            assertThat(pod.response().path("allowed").asBoolean()).isTrue();
            assertThat(pod.warnings()).containsExactly(text);
            assertThat(pod.at("/metadata/labels/holdfast.dev~1policy").asString()).isEqualTo("p");
        }
    }

    @Test
    void withoutASchedulerOfOursTheNameStays() {
        PodHook hook = Reviewed.pods(new ViewState.Ready(enforced(THREE)), "");

        Reviewed pod = Reviewed.pod(hook, Reviewed.db0("{}"));

        assertThat(pod.at("/spec/schedulerName").asString()).isEqualTo("default-scheduler");
        assertThat(pod.at(MEMBER.formatted("requests")).asString()).isEqualTo("0");
    }

    private static Reviewed scheduledBy(String name, ClusterView view, Schedulers schedulers) {
        return Reviewed.pod(
                Reviewed.pods(new ViewState.Ready(view), schedulers),
                Reviewed.db0("spec: {schedulerName: " + name + "}"));
    }

    @Test
    void theSchedulersOfTheListAreReplacedAndNoOthers() {
        Schedulers usual = Schedulers.of("ours");
        Schedulers listed = new Schedulers("ours", Set.of("packer"), Set.of(), State.UNWATCHED);
        String gke = "gke.io/optimize-utilization-scheduler";

        assertThat(
                        List.of(
                                scheduledBy(gke, enforced(THREE), usual),
                                scheduledBy("packer", enforced(THREE), usual),
                                scheduledBy(gke, enforced(THREE), listed),
                                scheduledBy("packer", enforced(THREE), listed)))
                .extracting(pod -> pod.at("/spec/schedulerName").asString())
                .containsExactly("ours", "packer", gke, "ours");
    }

    @ParameterizedTest
    @EnumSource(State.class)
    void onlyAWarnedMemberKeepsItsSchedulerAndOnlyWhileOursIsMissing(State state) {
        String spec = "{selector: {matchLabels: {app: db}}, roles: [{%s}]}".formatted(THREE);
        Schedulers schedulers = Schedulers.of("ours").in(state);

        Reviewed warned =
                scheduledBy("default-scheduler", nodes().policy("p", spec).view(), schedulers);
        Reviewed enforced = scheduledBy("default-scheduler", enforced(THREE), schedulers);

        boolean missing = state == State.MISSING;
        assertThat(warned.at("/spec/schedulerName").asString())
                .isEqualTo(missing ? "default-scheduler" : "ours");
        assertThat(warned.warnings()).hasSize(missing ? 1 : 0);
        assertThat(warned.at("/spec/topologySpreadConstraints")).isNotEmpty();
        assertThat(enforced.at("/spec/schedulerName").asString()).isEqualTo("ours");
    }

    // --- what is not known

    @Test
    void anUnknownClusterIsNoAnswer() {
        for (ViewState state :
                List.of(
                        new ViewState.Incomplete("pods are not listed yet"),
                        new ViewState.Stale("the API server is silent", Optional.empty()))) {
            HookAnswer answer =
                    Reviewed.pods(state, "")
                            .review(Json.MAPPER.writeValueAsBytes(Reviewed.db0("{}")));

            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.outcome()).isEqualTo(HookOutcome.NOT_READY);
            assertThat(new String(answer.body(), StandardCharsets.UTF_8))
                    .matches("holdfast: HF200[12]: [^\n]*(not listed yet|is silent)\n");
        }
    }

    @Test
    void aPolicyThatWasJustMadeCountsAlready() {
        DataPlacementPolicy policy = nodes().enforce(THREE).members("p").policy();
        ClusterView readable =
                nodes().put(
                                new Change.PolicyPending(
                                        new PendingPolicy("ns", "p", Optional.of(policy))))
                        .view();
        ClusterView unreadable =
                nodes().put(
                                new Change.PolicyPending(
                                        new PendingPolicy("ns", "p", Optional.empty())))
                        .view();

        assertThat(db0(readable).at("/metadata/labels/holdfast.dev~1policy").asString())
                .isEqualTo("p");
        HookAnswer answer =
                Reviewed.pods(new ViewState.Ready(unreadable), "")
                        .review(Json.MAPPER.writeValueAsBytes(Reviewed.db0("{}")));
        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.message()).startsWith("HF2005");
    }
}
