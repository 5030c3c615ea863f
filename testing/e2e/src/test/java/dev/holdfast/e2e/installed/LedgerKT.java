package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Manifests;
import dev.holdfast.e2e.fixture.HookCaller;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.Namespaced;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The guard without a race: the test takes the place of a scheduler or of the API server, and so
 * chooses what is asked and who answers.
 */
@SharedInstallation
final class LedgerKT {
    private final Cluster cluster;
    private final Installed holdfast;
    private final List<String> zoneA;
    private final String namespace;
    private final Namespaced in;

    LedgerKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        this.zoneA = cluster.addZones(2).subList(0, 2);
        this.namespace =
                holdfast.namespaceWithSpec("maxWait: Unlimited\nroles: [{" + ONE_EACH + "}]");
        this.in = cluster.in(namespace);
    }

    private void createMembersThatNobodySchedules() {
        cluster.createStatefulSet(holdfast.members(namespace, 3).parallel().scheduledBy("nobody"));
        in.awaitPods(pods -> pods.size() == 3, "three members");
    }

    @Test
    void anInstanceRefusesTheZoneThatAnotherOneHasJustGiven() throws Exception {
        createMembersThatNobodySchedules();

        assertThat(caller(0).bind(in.pod("db-0"), zoneA.getFirst()))
                .matches(HookCaller.Answer::allowed);

        assertThat(caller(1).bind(in.pod("db-1"), zoneA.getLast()))
                .matches(HookCaller.Answer::isRefusal);
    }

    @Test
    void anInstanceCountsAMemberAsDownThatAnotherOneHasJustLetGo() throws Exception {
        holdfast.startThreeMembers(namespace);

        assertThat(caller(0).evict(in.pod("db-0"))).matches(HookCaller.Answer::allowed);

        assertThat(caller(1).evict(in.pod("db-1"))).matches(HookCaller.Answer::isRefusal);
    }

    private HookCaller caller(int instance) throws GeneralSecurityException, IOException {
        return new HookCaller(cluster, holdfast.pods().get(instance));
    }

    @Test
    void theApiServerRefusesABindingToAUsedZoneWhicheverSchedulerAsks() {
        createMembersThatNobodySchedules();
        bind(Manifests.ACCOUNT, "db-0", zoneA.getFirst()).orThrow();

        assertThat(bind(Manifests.ACCOUNT, "db-1", zoneA.getLast()).errors())
                .contains("\"bindings.holdfast.dev\" denied the request: HF1007");
        // The API server waits only a second for an answer about other schedulers.
        assertThat(bind("system:kube-scheduler", "db-1", zoneA.getLast()).errors())
                .contains("denied the request: HF1007");
    }

    /**
     * The database is down without the second member, so that one does not wait for a best node.
     */
    @Test
    void aLateBindingToAUsedZoneIsRefusedUntilTheSchedulerHasChosenAgain()
            throws InterruptedException {
        String waiting = holdfast.namespaceWithSpec("roles: [{" + ONE_EACH + "}]");
        cluster.createStatefulSet(holdfast.members(waiting, 3).parallel().scheduledBy("nobody"));
        cluster.in(waiting).awaitPods(pods -> pods.size() == 3, "three members");
        bind(Manifests.ACCOUNT, waiting, "db-0", zoneA.getFirst()).orThrow();
        // Longer than a scheduler may need to learn of the first member.
        Thread.sleep(Duration.ofSeconds(7));

        assertThat(bind(Manifests.ACCOUNT, waiting, "db-1", zoneA.getLast()).errors())
                .contains("denied the request: HF1007");
        bind(Manifests.ACCOUNT, waiting, "db-1", zoneA.getLast()).orThrow();
    }

    private CommandResult bind(String user, String pod, String node) {
        return bind(user, namespace, pod, node);
    }

    private CommandResult bind(String user, String namespace, String pod, String node) {
        String binding =
                """
                {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": "%s", "uid": "%s"}, "target": {"kind": "Node", "name": "%s"}}
                """
                        .formatted(
                                pod, cluster.in(namespace).pod(pod).getMetadata().getUid(), node);
        return cluster.kubectlOn(
                binding,
                "create",
                "--as=" + user,
                "--raw=/api/v1/namespaces/%s/pods/%s/binding".formatted(namespace, pod));
    }
}
