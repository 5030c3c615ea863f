package dev.holdfast.app.ask;

import static dev.holdfast.app.ask.PlannedCluster.said;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A plan compares a manifest with the stored object, and replays the update of its running pods.
 */
final class PlanUpdatesTest {
    private static final String POLICY =
            """
            {apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: kv, namespace: db},
             spec: {selector: {matchLabels: {app: kv}}, roles: [{name: db, replication: {factor: %d}, survive: [{lose: {node: 1}}]}]}}
            """;
    private static final String SET =
            """
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kv, namespace: db},
             spec: {replicas: 3, podManagementPolicy: Parallel, serviceName: kv, selector: {matchLabels: {app: kv}},
                    volumeClaimTemplates: [{metadata: {name: data}}],
                    template: {metadata: {labels: {app: kv}},
                               spec: {containers: [{name: c, image: "kv:1", resources: {requests: {cpu: 1}}}]}}}}
            """;
    private static final String NEW_IMAGE = SET.replace("kv:1", "kv:2");
    private static final String POSTGRES =
            "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: pg, namespace: db}, spec: {instances: 3, storage: {size: 1Gi}, %s}}";
    private static final List<String> NODES = List.of("a1", "b1", "c1", "d1", "e1");

    private final PlannedCluster cluster;

    PlanUpdatesTest(@TempDir Path folder) {
        cluster = new PlannedCluster(folder).nodes(NODES.toArray(String[]::new));
    }

    /** Stores a StatefulSet with a member on each of the first nodes. */
    private void run(String stored, int members, int... down) {
        cluster.add(POLICY.formatted(members)).add(stored);
        for (int i = 0; i < members; i++) {
            int ordinal = i;
            cluster.claim("data-kv-" + i, NODES.get(i))
                    .add(
                            """
                            {apiVersion: v1, kind: Pod,
                             metadata: {name: kv-%1$d, namespace: db, labels: {app: kv, controller-revision-hash: one},
                                        ownerReferences: [{kind: StatefulSet, name: kv, controller: true}]},
                             spec: {nodeName: %2$s, containers: [{name: c, image: "kv:1", resources: {requests: {cpu: 1}}}],
                                    volumes: [{name: data, persistentVolumeClaim: {claimName: data-kv-%1$d}}]},
                             status: {phase: Running, conditions: [{type: Ready, status: "%3$s"}]}}
                            """
                                    .formatted(
                                            i,
                                            NODES.get(i),
                                            IntStream.of(down).anyMatch(one -> one == ordinal)
                                                    ? "False"
                                                    : "True"));
        }
    }

    private static String withSpec(String set, String fields) {
        return set.replace("serviceName:", fields + ", serviceName:");
    }

    private static String withPodSpec(String set, String fields) {
        return set.replace("spec: {containers:", "spec: {" + fields + ", containers:");
    }

    @Test
    void anUnchangedManifestAndANewImageGetAYes() {
        run(SET, 3);

        assertThat(said(cluster.apply(SET))).startsWith("0 Yes").doesNotContain("cannot tell");
        assertThat(said(cluster.apply(NEW_IMAGE))).startsWith("0 Yes");
        assertThat(said(cluster.applyToDump(SET)))
                .startsWith("0 Yes")
                .contains("The verdict is the same either way");
    }

    @Test
    void aLargerRequestNeedsRoomAgain() {
        run(SET, 3);

        assertThat(said(cluster.apply(SET.replace("cpu: 1", "cpu: 9"))))
                .startsWith("1 No: db/kv-0 has no node");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Parallel | 0 | 1 No: the restart of db/kv-2 in the update would not be safe",
                "Parallel | 2 | 2 Unknown: db/kv-2 is down, and the update of db/kv ends only if its new pod works",
                "OrderedReady | 2 | 1 No: the manifest is in doubt (the update of db/kv does not begin until kv-2 is Ready)"
            })
    void aMemberThatIsDownStaysDown(String management, int down, String answer) {
        run(SET.replace("Parallel", management), 3, down);

        assertThat(said(cluster.apply(NEW_IMAGE.replace("Parallel", management))))
                .startsWith(answer);
    }

    @Test
    void aDatabaseThatToleratesItGetsNoNo() {
        run(SET.replace("replicas: 3", "replicas: 5"), 5, 0);

        assertThat(said(cluster.apply(NEW_IMAGE.replace("replicas: 3", "replicas: 5"))))
                .startsWith("2 Unknown: db/kv-0 is down");
    }

    @Test
    void theRestartOfTheOnlyMemberIsNamedAsADowntime() {
        run(SET.replace("replicas: 3", "replicas: 1"), 1);

        assertThat(said(cluster.apply(NEW_IMAGE.replace("replicas: 3", "replicas: 1"))))
                .contains("Note: In the update, db/kv (db) is down until kv-0 runs.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{type: OnDelete}", "{rollingUpdate: {partition: 3}}"})
    void aStrategyThatReplacesNothingRepairsNothing(String strategy) {
        run(SET, 3, 2);

        assertThat(said(cluster.apply(withSpec(NEW_IMAGE, "updateStrategy: " + strategy))))
                .startsWith("1 No: `lose 1 node` of db/kv fails already")
                .contains("The old pod template stays in kv-0, kv-1, kv-2");
    }

    @Test
    void aTemplateThatNoPodGetsYetMustStillFit() {
        run(SET, 3);

        assertThat(
                        said(
                                cluster.apply(
                                        withSpec(
                                                SET.replace("cpu: 1", "cpu: 9"),
                                                "updateStrategy: {type: OnDelete}"))))
                .startsWith("2 Unknown: db/kv-2 would find no node once it is restarted");
    }

    @Test
    void aLowerPartitionReplacesThePodsThatWereLeftBehind() {
        String behind =
                withSpec(NEW_IMAGE, "updateStrategy: {rollingUpdate: {partition: 3}}")
                        .replace(
                                "kind: StatefulSet,",
                                "kind: StatefulSet, status: {updateRevision: two},");
        run(behind, 3, 0);

        assertThat(said(cluster.apply(behind))).doesNotContain("the restart of");
        assertThat(said(cluster.apply(behind.replace("partition: 3", "partition: 0"))))
                .contains("the restart of db/kv-2");
    }

    @Test
    void anUpdateThatIsStuckAtItsFirstPodDoesNotGoOn() {
        String stuck =
                NEW_IMAGE
                        .replace("replicas: 3", "replicas: 6")
                        .replace(
                                "kind: StatefulSet,",
                                "kind: StatefulSet, status: {updateRevision: two},");
        run(stuck, 5);
        cluster.claim("data-kv-5", "a1")
                .add(
"""
{apiVersion: v1, kind: Pod,
 metadata: {name: kv-5, namespace: db, labels: {app: kv, controller-revision-hash: two}, ownerReferences: [{kind: StatefulSet, name: kv, controller: true}]},
 spec: {nodeName: a1, containers: [{name: c, image: "kv:2"}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-kv-5}}]},
 status: {phase: Running, conditions: [{type: Ready, status: "False"}]}}
""");

        assertThat(said(cluster.apply(stuck)))
                .startsWith("2 ")
                .contains("the update of db/kv does not begin until kv-5 is Ready");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}} | 0 Yes",
                "{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], volumeAttributesClassName: fast}} | 1 No: the API server would refuse StatefulSet db/kv: its volumeClaimTemplates cannot be changed. To do",
                "{metadata: {name: data, annotations: {a: b}}, spec: {accessModes: [ReadWriteOnce]}} | 1 No: the API server would refuse",
                "{metadata: {name: other}, spec: {accessModes: [ReadWriteOnce]}} | 1 No: the API server would refuse",
                "{metadata: {name: data}} | 2 "
            })
    void noFieldOfAClaimTemplateMayChange(String template, String answer) {
        String plain = "{metadata: {name: data}}";
        run(
                SET.replace(
                        plain,
                        "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], volumeMode: Filesystem}, status: {phase: Pending}}"),
                3);

        assertThat(said(cluster.apply(SET.replace(plain, template))))
                .startsWith(answer)
                .doesNotContain("Also: the API server");
    }

    @Test
    void aDaemonSetThatWouldLoseAllItsPodsIsUnknown() {
        cluster.add(
                "{apiVersion: v1, kind: Pod, metadata: {name: agent-x, namespace: db, ownerReferences: [{kind: DaemonSet, name: agent, controller: true}]}, spec: {nodeName: a1, containers: [{name: c}]}}");

        assertThat(
                        said(
                                cluster.apply(
                                        "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {template: {spec: {nodeSelector: {gpu: nvidea}, containers: [{name: c}]}}}}")))
                .startsWith("2 ")
                .contains("DaemonSet db/agent would select no node");
    }

    @Test
    void anImmutableFieldThatTheManifestLacksIsNamed() {
        run(SET, 3);

        assertThat(said(cluster.apply(SET.replace("podManagementPolicy: Parallel,", ""))))
                .startsWith("2 ")
                .contains("the change of spec.podManagementPolicy");
    }

    @Test
    void aChangedPodWithoutAControllerIsUnknown() {
        String pod =
                "{apiVersion: v1, kind: Pod, metadata: {name: one, namespace: db}, spec: {nodeName: a1, containers: [{name: c, image: 'kv:1'}]}}";
        cluster.add(pod);

        assertThat(said(cluster.apply(pod))).startsWith("0 Yes");
        assertThat(said(cluster.apply(pod.replace("kv:1", "kv:2"))))
                .startsWith("2 ")
                .contains("image does to Pod db/one");
    }

    /** With a member down, only an update is refused for its restarts. */
    private boolean replacesPods(String stored, String manifest) {
        run(stored, 3, 0);
        String answer = said(cluster.apply(manifest));
        assertThat(answer).doesNotContain("cannot tell");
        return answer.contains("the restart of db/kv-2");
    }

    @Test
    void defaultsAndOtherSpellingsAreNoChange() {
        String stored =
                withPodSpec(
                                SET,
                                "dnsPolicy: ClusterFirst, securityContext: {}, terminationGracePeriodSeconds: 30, serviceAccount: kv, serviceAccountName: kv")
                        .replace(
                                "cpu: 1}}",
                                "cpu: 1000m}}, imagePullPolicy: IfNotPresent, terminationMessagePolicy: File");

        assertThat(
                        replacesPods(
                                stored,
                                withPodSpec(
                                        SET,
                                        "serviceAccountName: kv, hostNetwork: false, tolerations: []")))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "terminationGracePeriodSeconds: 31",
                "subdomain: other",
                "aFieldOfTomorrow: true"
            })
    void anyOtherFieldOfTheTemplateReplacesThePods(String field) {
        assertThat(replacesPods(SET, withPodSpec(SET, field))).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"template":{"spec":{"subdomain":"x"}}}}'} | true
                    annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"template":{"spec":{"hostname":"x"}}}}'} | false
                    managedFields: [{operation: Apply, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:subdomain": {}}}}}}] | true
                    managedFields: [{operation: Apply, fieldsV1: {"f:spec": {"f:replicas": {}, "f:selector": {}, "f:template": {"f:spec": {"f:hostname": {}}}}}}, {operation: Update, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:subdomain": {}}}}}}] | false
                    managedFields: [{operation: Apply, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:subdomain": {}}}}}}, {operation: Update, fieldsV1: {"f:spec": {"f:replicas": {}, "f:selector": {}, "f:template": {"f:spec": {"f:hostname": {}}}}}}] | true
                    """)
    void aStoredFieldIsRemovedUnlessOthersHaveSetIt(String metadata, boolean replaces) {
        assertThat(
                        replacesPods(
                                withPodSpec(SET, "subdomain: x")
                                        .replace(
                                                "name: kv, namespace",
                                                metadata + ", name: kv, namespace"),
                                SET))
                .isEqualTo(replaces);
    }

    @Test
    void withoutARecordOfTheLastApplyBothOutcomesAreTried() {
        run(withPodSpec(SET, "subdomain: x"), 3);

        assertThat(said(cluster.apply(SET)))
                .startsWith("0 Yes")
                .contains("cannot tell whether this replaces the pods of db/kv");
    }

    @Test
    void anImmutableFieldIsANoAndAnUnlistedOneIsNamed() {
        run(SET, 3);

        assertThat(said(cluster.apply(SET.replace("serviceName: kv", "serviceName: other"))))
                .startsWith(
                        "1 No: the API server would refuse StatefulSet db/kv: its spec.serviceName cannot be changed");
        assertThat(said(cluster.apply(withSpec(SET, "shuffle: often"))))
                .startsWith(
                        "2 Unknown: Holdfast does not know what the change of spec.shuffle does to StatefulSet db/kv");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "description: new | 0 Yes",
                "imageName: 'postgresql:17.2' | 0 Yes",
                "replica: {enabled: true} | 2 Unknown: Holdfast does not know what the change of spec.replica.enabled does",
                "primaryUpdateStrategy: supervised, imageName: 'postgresql:17.2' | 2 Unknown: with primaryUpdateStrategy: supervised",
                "walStorage: {size: 1Gi, storageClass: missing} | 1 No: a PVC gets no volume: there is no StorageClass missing"
            })
    void eachChangedFieldOfAnOperatorsResourceCounts(String fields, String answer) {
        runPostgres("logLevel: info, postgresUID: 26, imageName: 'postgresql:17.1'");

        assertThat(said(cluster.apply(POSTGRES.formatted(fields)))).startsWith(answer);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "postgresql: {parameters: {wal_level: logical}} | 0 Yes(?!.*cannot tell).*",
                "postgresql: {parameters: {max_connections: '500'}} | .*cannot tell whether this replaces.*",
                "walStorage: {size: 1Gi} | 2 .*the change of spec.walStorage.size.*"
            })
    void onlyWhatTheOperatorFillsInMayBeMissing(String stored, String answer) {
        runPostgres(stored);

        assertThat(said(cluster.apply(POSTGRES.formatted("")))).matches(answer);
    }

    @Test
    void aPausedOperatorAddsNoInstance() {
        runPostgres("");

        assertThat(
                        said(
                                cluster.apply(
                                        POSTGRES.formatted("")
                                                .replace("instances: 3", "instances: 4")
                                                .replace(
                                                        "name: pg,",
                                                        "name: pg, annotations: {cnpg.io/reconciliationLoop: disabled},"))))
                .startsWith("2 ")
                .contains("keeps the operator from changing");
    }

    @Test
    void aNewVersionOfAKafkaRestartsThePoolsThatAreNotInTheFiles() {
        String kafka =
                "{apiVersion: kafka.strimzi.io/v1beta2, kind: Kafka, metadata: {name: k, namespace: db}, spec: {kafka: {version: 4.0.0}}}";
        cluster.add(kafka)
                .pod(
                        "k-all-0",
                        "StrimziPodSet",
                        "strimzi.io/cluster: k, strimzi.io/name: k-kafka, strimzi.io/kind: Kafka, strimzi.io/broker-role: 'true', strimzi.io/controller-role: 'true'",
                        "a1");

        assertThat(said(cluster.apply(kafka))).doesNotContain("In the update");
        assertThat(said(cluster.apply(kafka.replace("4.0.0", "4.1.0")))).contains("In the update");
    }

    private void runPostgres(String fields) {
        for (int i = 1; i <= 3; i++) {
            cluster.pod(
                    "pg-" + i,
                    "Cluster",
                    "cnpg.io/cluster: pg, cnpg.io/podRole: instance",
                    NODES.get(i));
        }
        cluster.add(POSTGRES.formatted(fields));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name: app | interval: 1h | 0 Yes",
                "name: app | interval: 2h | 2 Unknown: HelmRelease db/app is not planned",
                "name: app, annotations: {holdfast.dev/data: none} | interval: 2h | 0 Yes"
            })
    void aReleaseThatWasNotRenderedCountsUnlessItIsHarmless(
            String metadata, String spec, String answer) {
        String release =
                "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {%s, namespace: db}, spec: {%s}}";
        run(SET, 3);
        cluster.add(release.formatted("name: app", "interval: 1h"));

        assertThat(said(cluster.apply(SET, release.formatted(metadata, spec))))
                .startsWith(answer)
                .contains("Not planned: HelmRelease db/app");
    }

    @Test
    void anUnchangedReleaseCountsIfItsValuesMayChange() {
        String release =
                "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: app, namespace: db}, spec: {valuesFrom: [{kind: ConfigMap, name: values}]}}";
        run(SET, 3);
        cluster.add(release);

        assertThat(said(cluster.apply(SET, release))).startsWith("0 Yes");
        assertThat(
                        said(
                                cluster.apply(
                                        SET,
                                        release,
                                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: values}}")))
                .startsWith("2 Unknown: HelmRelease db/app is not planned");
    }

    @Test
    void aNamespaceThatResemblesAnotherIsUnknown() {
        run(SET, 3);
        String web =
                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: %s}, spec: {template: {spec: {containers: [{name: c, image: web}]}}}}";

        assertThat(said(cluster.apply(web.formatted("dbb"))))
                .startsWith("2 Unknown: the namespace dbb is neither")
                .contains("resembles db");
        assertThat(said(cluster.apply(web.formatted("wiki"))))
                .startsWith("0 Yes")
                .contains("There is no namespace wiki");
    }

    @ParameterizedTest
    @CsvSource({
        "'name: kv,', 'name: My_Store,', metadata.name",
        "replicas: 3, replicas: -1, must not be negative"
    })
    void anInvalidNameOrCountIsRefused(String old, String invalid, String cause) {
        assertThat(said(cluster.apply(SET.replace(old, invalid)))).startsWith("65").contains(cause);
    }
}
