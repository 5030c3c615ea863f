package dev.holdfast.operations.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** From the pods and StatefulSets of a cluster to the databases that are asked. */
final class DatabaseInventoryTest {
    private static final String ETCD =
            "labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: store}";
    private static final String OWNED =
            "ownerReferences: [{kind: StatefulSet, name: own, controller: true}]";

    private final DatabaseInventory inventory = new DatabaseInventory(Presets.builtIn());

    private void put(String yaml) {
        inventory.put(new YAMLMapper().readValue(yaml, Map.class));
    }

    private void pod(String name, String metadata, String status) {
        put(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: db, uid: u, %s}
                spec:
                  hostNetwork: true
                  subdomain: peers
                  containers:
                  - image: server
                    env: [{name: ETCD_ROOT_PASSWORD, value: hunter2}]
                    ports: [{containerPort: 1}, {name: client, containerPort: 2379}]
                  - {image: sidecar, ports: [{name: metrics, containerPort: 9100}]}
                status: {%s}
                """
                        .formatted(name, metadata, status));
    }

    private List<Target> targets() {
        return inventory.targets("db", PresetResources.NONE);
    }

    @Test
    void aMemberHasItsAddressesAndPorts() {
        pod("store-0", ETCD, "podIP: 10.0.0.1, podIPs: [{ip: 10.0.0.1}, {ip: 'fd00::1'}]");

        Target target = targets().getFirst();
        Pod pod = target.pods().getFirst();

        assertThat(target.key()).isEqualTo("db/etcd-store");
        assertThat(pod.addresses()).containsExactly("10.0.0.1", "fd00::1");
        assertThat(pod.ports()).isEqualTo(Map.of("client", 2379, "metrics", 9100));
        assertThat(List.of(pod.hostNetwork(), pod.hostname(), pod.subdomain()))
                .containsExactly(true, "store-0", "peers");
        assertThat(target.access().password()).contains(new DatabaseAccess.Literal("hunter2"));
        assertThat(target.toString()).doesNotContain("hunter2");
    }

    @Test
    void aPresetMayKnowAPodByItsImageAlone() {
        put(
                "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: own, namespace: db}, spec: {replicas: 3}}");
        put(
                "{apiVersion: v1, kind: Pod, metadata: {name: own-0, namespace: db, %s}, spec: {containers: [{image: 'etcd:3'}]}}"
                        .formatted(OWNED));

        assertThat(targets()).extracting(Target::reporter).containsExactly("etcd");
    }

    @Test
    void otherPodsAndRepeatedEventsCauseNoWork() {
        pod("web", "labels: {app: web}", "");
        assertThat(inventory.changed()).isEmpty();

        pod("store-0", ETCD, "");
        assertThat(inventory.changed()).containsExactly("db");

        pod("store-0", ETCD, "qosClass: Burstable");
        assertThat(inventory.changed()).isEmpty();
    }

    @Test
    void aStatefulSetNamesTheReporterAfterItsPodsWereSeen() {
        pod("own-0", OWNED + ", annotations: {holdfast.dev/report-port: '1'}", "");
        pod("own-1", OWNED, "");
        assertThat(targets()).isEmpty();

        put(
                """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata:
                  name: own
                  namespace: db
                  annotations: {holdfast.dev/reporter: nats, holdfast.dev/report-port: '2'}
                spec: {replicas: 2}
                """);

        Target target = targets().getFirst();
        assertThat(target.key()).isEqualTo("db/nats-own");
        assertThat(target.pods()).extracting(Pod::name).containsExactly("own-0", "own-1");
        assertThat(target.access().port()).contains("2");
    }

    @Test
    void anAddressThatAnotherPodMayHaveByNowIsNoMembers() {
        pod("store-0", ETCD, "podIP: 10.0.0.1");
        Pod first = targets().getFirst().pods().getFirst();
        assertThat(inventory.stillOwnsAddresses("db", first)).isTrue();

        pod("store-0", ETCD, "podIP: 10.0.0.2");
        assertThat(inventory.stillOwnsAddresses("db", first)).isFalse();

        pod("store-0", ETCD, "podIP: 10.0.0.1, phase: Failed");
        assertThat(inventory.stillOwnsAddresses("db", first)).isFalse();

        pod("store-0", ETCD, "podIP: 10.0.0.1");
        inventory.remove(new ObjectId("", "Pod", "db", "store-0"));
        assertThat(inventory.stillOwnsAddresses("db", first)).isFalse();
        assertThat(targets()).isEmpty();
    }

    @Test
    void aMemberThatIsNotReadyLosesItsAddressToAPodOfAnotherNamespace() {
        String pod =
                "{apiVersion: v1, kind: Pod, metadata: {%s}, spec: {containers: [{image: server}]}, status: {podIP: 10.0.0.1, %s}}";
        String member = "name: store-0, namespace: db, " + ETCD;
        put(pod.formatted(member, ""));
        Pod first = targets().getFirst().pods().getFirst();

        put(pod.formatted("name: web, namespace: other", ""));
        assertThat(inventory.stillOwnsAddresses("db", first)).isFalse();

        put(pod.formatted(member, "conditions: [{type: Ready, status: 'True'}]"));
        assertThat(inventory.stillOwnsAddresses("db", first)).isTrue();

        put(pod.formatted(member, ""));
        assertThat(inventory.stillOwnsAddresses("db", first)).isFalse();

        inventory.remove(new ObjectId("", "Pod", "other", "web"));
        assertThat(inventory.stillOwnsAddresses("db", first)).isTrue();
    }

    @Test
    void aPersonSendsOnlyTheSecretsThatAllMembersMountOrThatAreNamed() {
        DatabaseInventory asking =
                new DatabaseInventory(
                        Presets.builtIn(), Optional.of(Set.of("db/named", "other/foreign")));
        for (int i = 0; i < 2; i++) {
            asking.put(
                    new YAMLMapper()
                            .readValue(
                                    """
                                    apiVersion: v1
                                    kind: Pod
                                    metadata:
                                      name: store-%d
                                      namespace: db
                                      annotations: {holdfast.dev/report-password-secret: stolen/word}
                                      %s
                                    spec: {containers: [{image: server, envFrom: [{secretRef: {name: both}}, {secretRef: {name: only-%1$d}}]}]}
                                    """
                                            .formatted(i, ETCD),
                                    Map.class));
        }

        assertThat(asking.targets("db", PresetResources.NONE).getFirst().onlySecrets())
                .contains(Set.of("both", "named"));
    }
}
