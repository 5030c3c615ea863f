package dev.holdfast.presets.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.testkit.PresetExamples;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.KnownInitializer;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.Software;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class NewPodsTest {
    private static final NewPods PODS = new NewPods(Presets.builtIn());
    private static final Map<String, String> ETCD =
            Map.of("app.kubernetes.io/name", "etcd", "app.kubernetes.io/instance", "db");

    private static PodState pod(String owner, Map<String, String> labels, boolean claim) {
        return PodState.pending("db", "db-0")
                .with(pod -> {
                    pod.labels = labels;
                    pod.owner =
                            Optional.of(new PodState.Owner(owner, "db"))
                                    .filter(_ -> !owner.isEmpty());
                    pod.claims = claim ? List.of(new PodState.Mount("data", "data")) : List.of();
                });
    }

    private static Optional<StatefulSetState> set(int replicas, Map<String, String> annotations) {
        PodState template =
                PodState.pending("db", StatefulSetState.POD)
                        .with(pod -> pod.annotations = annotations);
        return Optional.of(SmallCluster.statefulSet("db", "db", replicas, template));
    }

    @ParameterizedTest
    @CsvSource({
        "StatefulSet, false, true",
        "EtcdCluster, false, true",
        "ReplicaSet, true, true",
        "'', true, true",
        "ReplicaSet, false, false",
        "DaemonSet, false, false",
        "'', false, false",
        "Job, true, false"
    })
    void theLabelsOfADatabaseDoNotMakeAnExporterOrABackupWait(
            String owner, boolean claim, boolean waits) {
        assertThat(PODS.mayGetPolicy(pod(owner, ETCD, claim), Optional.empty())).isEqualTo(waits);
    }

    @Test
    void aJobThatFillsAMembersVolumeWaits() {
        Map<String, String> labels = Map.of("cnpg.io/cluster", "pay", "cnpg.io/jobRole", "join");

        assertThat(PODS.mayGetPolicy(pod("Job", labels, true), Optional.empty())).isTrue();
        assertThat(PODS.mayGetPolicy(pod("Job", labels, false), Optional.empty())).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"majority, true", "One-Copy, true", "none, false", "quorum, false"})
    void theAnnotationOfTheStatefulSetWinsOverAPreset(String value, boolean waits) {
        for (Map<String, String> labels : List.of(ETCD, SmallCluster.DB)) {
            assertThat(
                            PODS.mayGetPolicy(
                                    pod("StatefulSet", labels, true),
                                    set(3, Map.of(WellKnown.DATA, value))))
                    .isEqualTo(waits);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper:3, 3, true",
        "zookeeper:3, 1, false",
        "postgres:18, 3, false",
        "web, 3, false"
    })
    void anImageCountsOnlyWhereItsPresetMakesAPolicy(String image, int replicas, boolean waits) {
        Software software =
                new Software(
                        List.of(new Software.Container(image, List.of(), Map.of(), List.of())),
                        List.of(),
                        Map.of());
        PodState pod =
                pod("StatefulSet", SmallCluster.DB, true).with(its -> its.software = software);

        assertThat(PODS.mayGetPolicy(pod, set(replicas, Map.of()))).isEqualTo(waits);
    }

    @ParameterizedTest
    @MethodSource("dev.holdfast.presets.testkit.PresetExamples#examples")
    void theMembersOfEachPresetWaitAndTheApiServerCanTellThem(PresetExamples.Example example) {
        Databases databases =
                Databases.of(
                        PresetExamples.cluster(example), Presets.builtIn(), PresetResources.NONE);
        List<PodState> members =
                databases.view().pods("db").stream()
                        .filter(pod ->
                                databases.view().policiesOf(pod).stream()
                                        .map(policy -> databases.known().get(policy.policy().key()))
                                        .anyMatch(known ->
                                                known != null
                                                        && known.origin()
                                                                == Databases.Origin.PRESET))
                        .map(pod -> pod("Operator", pod.labels(), !pod.claims().isEmpty()))
                        .toList();

        assertThat(members)
                .isNotEmpty()
                .allMatch(pod -> PODS.mayGetPolicy(pod, Optional.empty()))
                .allMatch(pod ->
                        PODS.members().stream()
                                .anyMatch(looks -> looks.labels().matches(pod.labels())));
    }

    @Test
    void theEngineKnowsTheInitializersOfTheBuiltInPresets() {
        String key = KnownInitializer.CLOUD_NATIVE_PG_JOB.databaseKey();

        assertThat(new NewPods(Presets.builtIn()).initializers())
                .extracting(LabelSelector::keys)
                .containsExactly(List.of(key));
        assertThat(Presets.builtIn())
                .filteredOn(preset -> preset.name().equals("ceph"))
                .singleElement()
                .extracting(
                        preset -> preset.selector().toString(), InstanceOfAssertFactories.STRING)
                .contains(KnownInitializer.CANARY.selector().keys())
                .contains(KnownInitializer.DISK_PREPARATION.memberLabel().getValue());
    }
}
