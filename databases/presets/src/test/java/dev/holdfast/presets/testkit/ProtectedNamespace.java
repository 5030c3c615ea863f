package dev.holdfast.presets.testkit;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.document.Documents;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.generate.Generation;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The enforced namespace {@code db}, and a leader that stores what it generates. */
public final class ProtectedNamespace {
    public static final Map<String, String> ETCD =
            Map.of("app.kubernetes.io/name", "etcd", "app.kubernetes.io/instance", "kv");

    public final SmallCluster cluster;
    public PresetResources resources = PresetResources.NONE;
    public List<String> zones = List.of();

    public ProtectedNamespace() {
        this(PresetExamples.nodes());
    }

    public ProtectedNamespace(SmallCluster cluster) {
        this.cluster = cluster;
        protect(Enforcement.Enforce);
    }

    public void protect(Enforcement enforcement) {
        cluster.put(new Change.ProtectionPut("db", Optional.of(enforcement)));
    }

    public void having(String... yaml) {
        resources = PresetResources.of(Stream.of(yaml).map(Documents::yaml).toList());
    }

    /** A StatefulSet with a claim for each pod, whose first pods run on these nodes. */
    public StatefulSetState set(
            String name, int replicas, Map<String, String> labels, String... nodes) {
        return set(name, replicas, pod -> pod.labels = labels, nodes);
    }

    public StatefulSetState set(
            String name, int replicas, Consumer<PodState.Fields> template, String... nodes) {
        StatefulSetState set =
                SmallCluster.statefulSet(
                        "db",
                        name,
                        replicas,
                        PodState.pending("db", StatefulSetState.POD)
                                .with(
                                        template.andThen(pod ->
                                                pod.claims =
                                                        List.of(
                                                                new PodState.Mount(
                                                                        "data",
                                                                        "data-"
                                                                                + StatefulSetState
                                                                                        .POD)))));
        cluster.put(new Change.StatefulSetPut(set));
        for (int i = 0; i < nodes.length; i++) {
            PodState pod = set.pod(i).runningOn(nodes[i]);
            cluster.put(new Change.PodPut(pod.with(its -> its.claims = List.of())));
            cluster.zonal(pod.name(), nodes[i].substring(0, 1));
        }
        return set;
    }

    public void lose(String... pods) {
        Stream.of(pods).forEach(pod -> cluster.put(new Change.PodGone("db", pod)));
    }

    public Generation generation() {
        return Generation.of(cluster.view(), "db", Presets.builtIn(), resources, zones);
    }

    /** Stores what is due at once; how many writes that took. */
    public int keep() {
        int writes = 0;
        for (Generation.Outcome outcome : generation().policies()) {
            if (outcome.now().isEmpty()) {
                cluster.put(new Change.PolicyGone("db", outcome.name()));
                writes++;
            } else if (outcome.stored().filter(outcome.now().get()::isStoredAs).isEmpty()) {
                cluster.put(new Change.PolicyPut(outcome.now().get().policy()));
                writes++;
            }
        }
        return writes;
    }

    /** The only policy, once it is stored. */
    public DataPlacementPolicy policy() {
        keep();
        List<DataPlacementPolicy> kept = cluster.view().generatedPolicies("db");
        if (kept.size() != 1) {
            throw new AssertionError("not one policy: " + kept);
        }
        return kept.getFirst();
    }

    /** Its enforcement and the factors of its roles, as {@code Enforce etcd=3}. */
    public String shape() {
        DataPlacementPolicy policy = policy();
        StringBuilder text = new StringBuilder(policy.spec().enforcement().name());
        policy.spec()
                .roles()
                .forEach(
                        role -> text.append(" " + role.name() + "=" + role.replication().factor()));
        return text.toString();
    }
}
