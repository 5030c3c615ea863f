package dev.holdfast.app.ask;

import static dev.holdfast.app.ask.PlannedCluster.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.GeneratedState;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.Documents;
import dev.holdfast.policy.document.GeneratedMetadata;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a plan guesses, or does not model, gives neither a no nor a yes. */
final class PlanGuessesTest {
    private static final String NOTES =
            "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: notes}, spec: {template: {metadata: {labels: {app: notes}}, spec: {containers: [{name: main, image: notes}]}}, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: new, resources: {requests: {storage: 10Gi}}}}]}}";
    private static final String WEB =
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{name: main, image: web}], %s}}}}";
    private static final String STORE =
            "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: store, namespace: db, annotations: {holdfast.dev/data: majority}}, spec: {replicas: 5, updateStrategy: {%s}, template: {metadata: {labels: {app: store}}, spec: {containers: [{name: main, image: 'store:%d'}]}}, volumeClaimTemplates: [{metadata: {name: data}}]}}";

    private static final String POLICY =
            "{apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: store, namespace: db}, spec: {enforcement: %s, selector: {matchLabels: {app: store}}, roles: [{replication: {factor: %d}, survive: [{lose: {zone: 1}}]}]}}";

    private final PlannedCluster cluster;

    PlanGuessesTest(@TempDir Path folder) {
        this.cluster = new PlannedCluster(folder).nodes("a1", "b1", "c1", "d1", "e1");
    }

    @ParameterizedTest
    @CsvSource({
        "Immediate, '', 2",
        "WaitForFirstConsumer, '', 2",
        "Immediate, outside, 0",
        "WaitForFirstConsumer, outside, 0"
    })
    void onlyAnAnnotationTellsWhereAnUnknownDriverKeepsTheData(
            String mode, String stored, String exit) {
        cluster.add(
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: new, annotations: {holdfast.dev/stored: '%s'}}, volumeBindingMode: %s, provisioner: san.example.org}"
                        .formatted(stored, mode));

        assertThat(said(cluster.apply(NOTES))).startsWith(exit).contains("holdfast.dev/stored");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "schedulingGroup: {podGroupName: web} | its schedulingGroup",
                "hostNetwork: true, hostUsers: false | hostUsers: false",
                "tolerations: [{key: sla, operator: Lt, value: '9'}] | Gt or Lt"
            })
    void aRuleThatIsNotFollowedIsNamed(String field, String named) {
        assertThat(said(cluster.apply(WEB.formatted(field))))
                .startsWith("2 Unknown")
                .contains(named);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rollingUpdate: {maxUnavailable: 2} | 0 Yes",
                "rollingUpdate: {maxUnavailable: 3} | 2 Unknown: the update of db/store may stop 3 members",
                "rollingUpdate: {maxUnavailable: 50%} | 2 Unknown: the update of db/store may stop 3 members",
                "rollingUpdate: {maxUnavailable: 3, partition: 3} | 0 Yes",
                "type: OnDelete | 0 Yes",
                "type: Recreate | 2 Unknown: not checked: updateStrategy.type: Recreate"
            })
    void anUpdateMayStopAsManyMembersAsTheDatabaseCanDoWithout(String strategy, String answer) {
        addStore(STORE.formatted("", 1));

        assertThat(said(cluster.apply(STORE.formatted(strategy, 2)))).startsWith(answer);
    }

    @Test
    void aChangeOfAFieldThatIsNotReadRestartsThePodsToo() {
        String stored = STORE.formatted("rollingUpdate: {maxUnavailable: 3}", 1);
        addStore(stored);

        assertThat(said(cluster.apply(stored.replace("name: main,", "name: main, tty: true,"))))
                .startsWith("2 Unknown: the update of db/store may stop 3 members");
    }

    @ParameterizedTest
    @CsvSource({
        "Warn, Warn, 2 Unknown: db/store has no replicas in the manifest",
        "Warn, Enforce, 2 Unknown: db/store has no replicas in the manifest",
        "Enforce, Warn, 2 Unknown: db/store has no replicas in the manifest",
        "Enforce, Enforce, 0 Yes"
    })
    void theFirstApplyWithoutReplicasMayScaleToOne(String stored, String applied, String answer) {
        String store = STORE.formatted("", 1);
        addStore(store);
        cluster.add(POLICY.formatted(stored, 5));

        assertThat(said(cluster.apply(withoutReplicas(store), POLICY.formatted(applied, 5))))
                .startsWith(answer);
    }

    @Test
    void aWeakerPolicyInTheClusterMayLetTheScaleDownPass() {
        String store = STORE.formatted("", 1);
        addStore(store);
        cluster.add(POLICY.formatted("Enforce", 5).replace("factor: 5", "by: Any, factor: 1"));

        assertThat(said(cluster.apply(withoutReplicas(store), POLICY.formatted("Enforce", 5))))
                .startsWith("2 Unknown: db/store has no replicas in the manifest");
    }

    @ParameterizedTest
    @CsvSource({
        "true, Warn, 2 Unknown: db/store has no replicas",
        "true, enforce, 0 Yes",
        "false, Warn, 0 Yes"
    })
    void aManifestMayEndAGeneratedPolicyFirst(boolean generated, String label, String answer) {
        String store = STORE.formatted("", 1);
        String policy = POLICY.formatted("Enforce", 5);
        String digest =
                GeneratedMetadata.annotations(
                                Documents.decoded(Documents.yaml(policy)),
                                new GeneratedState(
                                        "", "", List.of(), Optional.empty(), List.of(), List.of()))
                        .get(WellKnown.SPEC_DIGEST);
        String marks =
                "labels: {holdfast.dev/generated: '%s'}, annotations: {holdfast.dev/spec-digest: '%s'}, namespace:"
                        .formatted(generated, digest);
        addStore(store);
        cluster.add(policy.replace("namespace:", marks));
        String namespace =
                "{apiVersion: v1, kind: Namespace, metadata: {name: db, labels: {holdfast.dev/protect: %s}}}";

        assertThat(said(cluster.apply(namespace.formatted(label), withoutReplicas(store))))
                .startsWith(answer);
    }

    @Test
    void aPolicyInTheManifestMayComeTooLateForAnUpdate() {
        addStore(STORE.formatted("", 1));

        assertThat(
                        said(
                                cluster.apply(
                                        STORE.formatted("rollingUpdate: {maxUnavailable: 3}", 2),
                                        POLICY.formatted("Enforce", 5))))
                .startsWith("2 Unknown: the update of db/store may stop 3 members");
    }

    @Test
    void theClaimsOfUnknownSoftwareMayBeScaledAwayToo() {
        String store = STORE.formatted("", 1).replace("holdfast.dev/data: majority", "");
        addStore(store);

        assertThat(said(cluster.apply(withoutReplicas(store))))
                .startsWith("2 Unknown")
                .contains("db/store has no replicas in the manifest");
    }

    @Test
    void theStatefulSetsOfOneDatabaseMayBeScaledToOneTogether() {
        List<String> sets = addThreeSets("Warn", 3);

        assertThat(said(cluster.apply(withoutReplicas(sets.getFirst())))).startsWith("0 Yes");
        assertThat(
                        said(
                                cluster.apply(
                                        sets.stream()
                                                .map(PlanGuessesTest::withoutReplicas)
                                                .toArray(String[]::new))))
                .startsWith("2 Unknown: db/ab has no replicas in the manifest");
    }

    @ParameterizedTest
    @CsvSource({
        "Warn, 4, 3, 2, 2 Unknown: the updates of db/ab",
        "Warn, 4, 2, 2, 0 Yes",
        "Warn, 3, 3, 2, 0 Yes",
        "Enforce, 4, 3, 2, 0 Yes"
    })
    void theStatefulSetsOfOneDatabaseRestartTheirPodsTogether(
            String enforcement, int quorum, int applied, int image, String answer) {
        String[] sets =
                addThreeSets(enforcement, quorum).stream()
                        .limit(applied)
                        .map(set -> set.replace("store:1", "store:" + image))
                        .toArray(String[]::new);

        assertThat(said(cluster.apply(sets))).startsWith(answer);
        assertThat(said(cluster.applyToDump(sets))).startsWith(answer);
    }

    @ParameterizedTest
    @CsvSource({"Warn, 2 Unknown: the updates of db/ab", "Enforce, 0 Yes"})
    void aNewVariableRestartsThemTogetherToo(String enforcement, String answer) {
        String[] sets =
                addThreeSets(enforcement, 4).stream()
                        .map(set -> set.replace("value: info", "value: debug"))
                        .toArray(String[]::new);

        assertThat(said(cluster.apply(sets))).startsWith(answer);
    }

    @Test
    void aDumpDoesNotShowThatTheyStay() {
        String[] sets = addThreeSets("Warn", 4).toArray(String[]::new);

        assertThat(said(cluster.apply(sets))).startsWith("0 Yes");
        assertThat(said(cluster.applyToDump(sets)))
                .startsWith(
                        "2 Unknown: Holdfast cannot tell whether this replaces the pods of db/ab");
    }

    /** Adds a database of six members in three StatefulSets, and returns their manifests. */
    private List<String> addThreeSets(String enforcement, int quorum) {
        cluster.add(
                        POLICY.formatted(enforcement, 6)
                                .replace(
                                        "survive:",
                                        "quorum: {read: %d, write: %1$d}, survive:"
                                                .formatted(quorum)))
                .nodes("f1");
        List<String> sets = new ArrayList<>();
        for (String zones : List.of("ab", "cd", "ef")) {
            sets.add(
                    STORE.formatted("", 1)
                            .replace("name: store", "name: " + zones)
                            .replace("replicas: 5", "replicas: 2")
                            .replace(
                                    "name: main,",
                                    "name: main, env: [{name: LEVEL, value: info}],"));
            cluster.add(sets.getLast());
            addMembers(zones, zones);
        }

        return sets;
    }

    private static String withoutReplicas(String statefulSet) {
        return statefulSet.replaceAll("replicas: ., ", "");
    }

    @Test
    void aDumpHasNothingOfTheManifestThatWasLastApplied() {
        addStore(
                STORE.formatted("", 1)
                        .replace(
                                "annotations: {",
                                "annotations: {kubectl.kubernetes.io/last-applied-configuration: sesame, "));

        assertThat(cluster.dump()).contains("StatefulSet").doesNotContain("sesame");
    }

    @Test
    void aDatabaseWithTheNameOfAReleaseIsNotItsRendering() {
        assertThat(
                        said(
                                cluster.apply(
                                        "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: photos}}",
                                        "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: photos}, spec: {instances: 3, storage: {size: 1Gi}}}")))
                .startsWith("2 Unknown: HelmRelease db/photos is not planned")
                .doesNotContain("The manifest has all that");
    }

    @Test
    void aYesNamesTheWorkloadsWhoseDataWasJudged() {
        cluster.add(
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: nas, annotations: {holdfast.dev/stored: outside}}, provisioner: nas.example.org}");
        String claim =
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: nas, resources: {requests: {storage: 1Gi}}}}";
        String web =
                WEB.formatted("volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]");
        String media =
                WEB.formatted("volumes: [{name: media, nfs: {server: nas.example, path: /}}]")
                        .replace("web", "media");

        assertThat(said(cluster.apply(claim, web))).contains("and the data survives");
        assertThat(said(cluster.apply(claim, web, WEB.formatted("").replace("web", "proxy"))))
                .contains("and the data of db/web survives");
        assertThat(cluster.apply(claim, web, media).out().replaceAll("\\s+", " "))
                .contains(
                        "Does the data survive? Unknown",
                        "nothing says where the NFS server of db/media is");
    }

    @Test
    void theAdviceForAHostPathNamesNoFieldOfAClaim() {
        assertThat(
                        said(
                                cluster.apply(
                                        WEB.formatted(
                                                        "volumes: [{name: data, hostPath: {path: /srv/data}}]")
                                                .replace(
                                                        "image: web",
                                                        "image: web, volumeMounts: [{name: data, mountPath: /data}]"))))
                .contains("keep the data of Deployment db/web in a PVC of a class");
    }

    @Test
    void anApiVersionThatIsNotServedIsAnErrorBesideOtherWorkloadsToo() {
        assertThat(
                        said(
                                cluster.apply(
                                        NOTES,
                                        WEB.formatted("")
                                                .replace("apps/v1", "extensions/v1beta1"))))
                .startsWith("65")
                .contains("applied.yaml:4", "use apps/v1");
    }

    private void addStore(String statefulSet) {
        cluster.add(statefulSet);
        addMembers("store", "abcde");
    }

    /** Adds a Ready pod of a StatefulSet in each zone. */
    private void addMembers(String set, String zones) {
        for (int i = 0; i < zones.length(); i++) {
            String node = zones.charAt(i) + "1";
            cluster.claim("data-%s-%d".formatted(set, i), node)
                    .add(
                            "{apiVersion: v1, kind: Pod, metadata: {name: %s-%d, namespace: db, labels: {app: store}, ownerReferences: [{kind: StatefulSet, name: %1$s, controller: true}]}, spec: {nodeName: %3$s, containers: [{name: main, image: 'store:1'}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-%1$s-%2$d}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}"
                                    .formatted(set, i, node));
        }
    }

    @Test
    void aNewVolumeOfTheEngineV2AvoidsANodeWithoutIt() {
        cluster.node("f1", "node.longhorn.io/disable-v2-data-engine: 'true'", "")
                .add(
                        "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: new}, provisioner: driver.longhorn.io, parameters: {dataEngine: v2}}");

        assertThat(said(cluster.apply(NOTES)))
                .startsWith(
                        "2 Unknown: kube-scheduler may put the pods of statefulset/notes on f1");
    }
}
