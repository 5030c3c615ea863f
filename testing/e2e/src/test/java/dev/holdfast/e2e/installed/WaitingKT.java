package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.harness.NodeSpec;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** How the wait of a member for its zone ends. */
@SharedInstallation
final class WaitingKT {
    private final Cluster cluster;
    private final Installed holdfast;

    WaitingKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        cluster.addZones(2);
    }

    /** Cordons the zone of a member, and deletes its pod. Returns when its successor exists. */
    private Pod pushOut(Namespaced in, String member) {
        Pod old = in.pod(member);
        cluster.kubectl(
                        "cordon",
                        "-l",
                        NodeSpec.ZONE + "=" + Holdfast.zone(old.getSpec().getNodeName()))
                .orThrow();
        in.kubectl("delete", "pod", member, "--wait=false").orThrow();
        return in.awaitPod(
                member,
                pod -> !pod.getMetadata().getUid().equals(old.getMetadata().getUid()),
                "is recreated");
    }

    @Test
    void aMemberStartsInAUsedZoneAfterMaxWait() {
        String namespace = holdfast.namespaceWithSpec("maxWait: 6s\nroles: [{" + ONE_EACH + "}]");
        Namespaced in = cluster.in(namespace);
        holdfast.startThreeMembers(namespace);

        Instant created = Instant.parse(pushOut(in, "db-1").getMetadata().getCreationTimestamp());

        in.awaitMessage("db-1", "4 HF1007: ");
        in.awaitServing(3);
        assertThat(Duration.between(created, Instant.now())).isGreaterThan(Duration.ofSeconds(6));
    }

    @Test
    void aMemberThatItsDatabaseNeedsDoesNotWait() {
        String namespace = holdfast.namespaceWithRole(ONE_EACH);
        Namespaced in = cluster.in(namespace);
        holdfast.startThreeMembers(namespace);
        pushOut(in, "db-1");
        holdfast.awaitStatus(namespace, "MemberHeld");
        cluster.staysSo(
                () -> in.pod("db-1").getSpec().getNodeName() == null,
                Duration.ofSeconds(2),
                "db-1 waits");

        cluster.setPodReady(namespace, "db-0", false);

        in.awaitPod("db-1", Namespaced::serves, "serves");
    }

    @Test
    void aMemberThatWaitsStartsWhenItIsRecreatedUnderWarn() {
        String namespace =
                holdfast.namespaceWithSpec("maxWait: Unlimited\nroles: [{" + ONE_EACH + "}]");
        Namespaced in = cluster.in(namespace);
        holdfast.startThreeMembers(namespace);
        pushOut(in, "db-1");
        in.awaitMessage("db-1", "4 HF1007: ");

        holdfast.patchSpec(namespace, "'enforcement': 'Warn'");
        in.kubectl("delete", "pod", "db-1", "--wait=false").orThrow();

        in.awaitServing(3);
    }
}
