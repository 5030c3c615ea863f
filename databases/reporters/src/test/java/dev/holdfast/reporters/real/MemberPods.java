package dev.holdfast.reporters.real;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.storage.JointDrain;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.report.DataReport;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.Durability;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What Kubernetes shows of real {@link Members}, and what {@code drain-check --replace} makes of
 * it. At first all pods are Ready, on local volumes that are a month old.
 */
final class MemberPods {
    /** By default a pod stays Ready until three probes have failed, ten seconds apart. */
    private static final long PROBE_TOLERANCE_SECONDS = 30;

    private final Members members;
    private final Layout layout;
    private final SmallCluster cluster;
    private final long longAgo = now() - Duration.ofDays(30).toSeconds();

    /** When each running member last passed its probe; 0 if it never has. */
    private final Map<String, Long> passed = new HashMap<>();

    MemberPods(Members members) {
        this.members = members;
        this.layout = members.layout();
        this.cluster = layout.cluster();
        generatePolicy();
        for (String pod : layout.pods()) {
            cluster.change(node -> node.createdAt(longAgo), layout.node(pod));
            createClaim(pod, longAgo);
            cluster.change(
                    pod,
                    fields -> {
                        fields.created = longAgo;
                        fields.readySince = longAgo;
                    });
            passed.put(pod, now());
        }
    }

    private void generatePolicy() {
        cluster.policy(
                Layout.POLICY,
                "{enforcement: Enforce, selector: {matchLabels: {app: db}}, roles: [%s]}"
                        .formatted(members.preset().roles()));
        DataPlacementPolicy own = cluster.members(Layout.POLICY).policy();
        cluster.put(
                new Change.PolicyPut(
                        new DataPlacementPolicy(
                                own.namespace(),
                                own.name(),
                                own.generation(),
                                own.spec(),
                                own.newMembers(),
                                /* generated= */ true,
                                own.generatedState(),
                                own.formerClaims(),
                                own.rules(),
                                own.takenOver())));
    }

    /** Records that a member's node has lost its power. */
    void died(String pod) {
        passed.remove(pod);
        setReady(pod, false);
        cluster.change(node -> node.notReady(now()), layout.node(pod));
    }

    /** Records an eviction. The next pod is Pending, because its volume is on a cordoned node. */
    void evicted(String pod) {
        passed.remove(pod);
        recreate(pod, Optional.empty());
        cluster.change(NodeState::cordoned, layout.node(pod));
    }

    /** Records that a member has started in a new pod with a new PVC. */
    void cameBackEmpty(String pod) {
        passed.put(pod, 0L);
        recreate(pod, Optional.of(layout.node(pod)));
        createClaim(pod, now());
    }

    private void recreate(String pod, Optional<String> node) {
        setReady(pod, false);
        cluster.change(
                pod,
                fields -> {
                    fields.node = node;
                    fields.created = now();
                    fields.past = PodState.Past.NEVER_READY;
                });
    }

    private void createClaim(String pod, long time) {
        ClaimState claim = requireNonNull(cluster.view().claim(Layout.NAMESPACE, "data-" + pod));
        cluster.put(new Change.ClaimPut(claim.createdAt(time)));
    }

    private void setReady(String pod, boolean ready) {
        if (cluster.pod(pod).ready() != ready) {
            cluster.change(
                    pod,
                    fields -> {
                        fields.ready = ready;
                        fields.readySince = ready ? now() : 0;
                        fields.unreadySince = now();
                    });
        }
    }

    /**
     * Probes the pods and queries the database. Later answers rest on the report that is returned.
     *
     * @param primary the member that has the primary's label, if the database sets such a label
     */
    Asked query(String primary) {
        for (String pod : List.copyOf(passed.keySet())) {
            if (!hasPassedLately(pod)
                    && Wait.within(Duration.ZERO, () -> members.passesProbe(pod))) {
                passed.put(pod, now());
            }
            setReady(pod, hasPassedLately(pod));
        }
        describeMembers(primary);
        List<String> unready =
                layout.pods().stream().filter(pod -> !cluster.pod(pod).ready()).toList();
        Asked asked = members.ask(layout.down(unready));
        cluster.report(new DataReport(Layout.NAMESPACE, "db", asked.report()));
        return asked;
    }

    private boolean hasPassedLately(String pod) {
        return now() - passed.getOrDefault(pod, 0L) < PROBE_TOLERANCE_SECONDS;
    }

    private void describeMembers(String primary) {
        Map<String, Durability> facts = new HashMap<>();
        for (String pod : layout.pods()) {
            boolean labelled = pod.equals(primary) && cluster.pod(pod).node().isPresent();
            facts.put(pod, members.preset().ofMember(labelled));
        }
        DatabaseFacts none = DatabaseFacts.NONE;
        cluster.put(
                new Change.FactsPut(
                        Layout.NAMESPACE,
                        new DatabaseFacts(
                                none.signs(),
                                none.needs(),
                                none.unread(),
                                none.pending(),
                                none.accepted(),
                                none.migrating(),
                                DiskFacts.of(facts))));
    }

    /** Returns whether a member's node may be replaced, which destroys the member's disk. */
    EvictionAnswer replace(String pod) {
        Instant now = Instant.now();
        ClusterView view = cluster.view().at(now);
        String node = layout.node(pod);
        List<PodState> going = cluster.pod(pod).isOn(node) ? List.of(cluster.pod(pod)) : List.of();
        return JointDrain.none(view, StorageDrain.ofEverything(view), now, true)
                .with(List.of(node), going)
                .answer();
    }

    private static long now() {
        return Instant.now().getEpochSecond();
    }
}
