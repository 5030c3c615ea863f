package dev.holdfast.admission;

import dev.holdfast.placement.member.OutgoingPods;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Spread;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates the spread rules of a member's policy into <a
 * href="https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/">topologySpreadConstraints</a>,
 * at most one per topology key. kube-scheduler and autoscalers obey those without calling Holdfast.
 * A rule that a label selector cannot express is left to the extender.
 *
 * <p>A role with {@code by: Annotation} gets no constraint. One with {@code by: Pattern} gets soft
 * constraints that list the pods of its group, if a StatefulSet makes them. A rack inside a zone is
 * never a hard constraint. Soft constraints are left out if the pod's volumes already fix its zone
 * or node, and ignore the old pods of a Deployment's rolling update.
 */
final class SpreadConstraints {
    /**
     * More domains than any cluster has. kube-scheduler then takes 0 for the fewest members in a
     * domain, and maxSkew is the most that a domain may hold.
     */
    private static final int MIN_DOMAINS = 1_000_000;

    private static final String WHEN_UNSATISFIABLE = "whenUnsatisfiable";

    private static final String HARD = "DoNotSchedule";

    /**
     * Tells a provisional constraint from the pod's own. No pod has this label, so it excludes
     * none.
     */
    private static final LabelSelector.Requirement PROVISIONAL =
            new LabelSelector.Requirement(
                    WellKnown.AWAITS_POLICY, LabelSelector.Operator.DoesNotExist, List.of());

    private static final NodeAffinity HAS_ZONE =
            new NodeAffinity(
                    List.of(
                            new NodeAffinity.Term(
                                    List.of(
                                            new NodeAffinity.Requirement(
                                                    Domain.ZONE.key(), "Exists", List.of())),
                                    List.of())));

    private final Topology topology;
    private final PolicyMembers policy;
    private final PodState pod;
    private final Map<String, ObjectNode> byKey = new LinkedHashMap<>();
    private final List<LabelSelector.Requirement> leftOut = new ArrayList<>();

    /** What only the soft constraints leave out. A hard one counts all running pods. */
    private final List<LabelSelector.Requirement> oldPods = new ArrayList<>();

    private SpreadConstraints(Topology topology, PolicyMembers policy, PodState pod) {
        this.topology = topology;
        this.policy = policy;
        this.pod = pod;
    }

    /**
     * Returns the constraints of a member, by topologyKey.
     *
     * @param pod a member, with the labels that it will have
     */
    static Map<String, ObjectNode> of(ClusterView view, PolicyMembers policy, PodState pod) {
        // A volume that the pod shares decides its node, and a constraint could only keep it
        // Pending.
        if (!VolumeInUse.of(view, pod).isEmpty()
                || VolumeInUse.sharers(view, pod).stream()
                        .anyMatch(other -> view.policiesOf(other).contains(policy))) {
            return new LinkedHashMap<>();
        }
        SpreadConstraints constraints =
                new SpreadConstraints(view.topology(policy.policy()), policy, pod);
        if (VolumeInUse.tiesReplicas(view, pod)) {
            constraints.leaveOutReplicas();
        }
        constraints.leaveOutOldPods();
        for (int index : policy.rolesOf(pod)) {
            RoleMembers role = policy.roles().get(index);
            if (role.role().replication().sharing() == Replication.By.Pattern) {
                // The names lack later members, so no such constraint is hard.
                PeerSelectors.byNames(view, policy, role, pod)
                        .ifPresent(peers ->
                                constraints.add(role.role(), peers, /* enforced= */ false));
            } else {
                constraints.add(role.role(), policy.enforcesAny(List.of(index)));
            }
        }
        return withoutUnattainable(view, pod, constraints.byKey);
    }

    /**
     * Returns soft constraints for a pod whose policy does not exist yet, so that an autoscaler
     * adds nodes in several zones. Nodes are named too, because any constraint switches
     * kube-scheduler's default spreading off.
     *
     * @param peers selects the pods that probably hold the same data
     */
    static Map<String, ObjectNode> provisional(
            ClusterView view, PodState pod, LabelSelector peers) {
        Map<String, ObjectNode> byKey = new LinkedHashMap<>();
        if (VolumeInUse.tiesReplicas(view, pod)
                || !VolumeInUse.of(view, pod).isEmpty()
                || (view.nodeCount() > 0 && view.matching(HAS_ZONE).length == 0)) {
            return byKey;
        }
        List<LabelSelector.Requirement> expressions = new ArrayList<>(peers.matchExpressions());
        expressions.add(PROVISIONAL);
        for (Domain domain : List.of(Domain.NODE, Domain.ZONE)) {
            byKey.put(
                    domain.key(),
                    constraint(
                            domain,
                            1,
                            false,
                            selector(new TreeMap<>(peers.matchLabels()), expressions)));
        }
        return withoutUnattainable(view, pod, byKey);
    }

    /** Whether a pod's constraint was made by {@link #provisional}. */
    static boolean isProvisional(JsonNode constraint) {
        return constraint
                .at("/labelSelector/matchExpressions")
                .valueStream()
                .anyMatch(expression ->
                        expression.path("key").asString("").equals(PROVISIONAL.key()));
    }

    /**
     * Drops the soft constraints for domains that the pod's volumes have fixed. A descheduler would
     * evict the pod for them in every run.
     */
    private static Map<String, ObjectNode> withoutUnattainable(
            ClusterView view, PodState pod, Map<String, ObjectNode> byKey) {
        boolean nodeFixed = UsableNodes.volumesFixNode(view, pod);
        boolean zoneFixed = UsableNodes.volumesFixZone(view, pod);
        byKey.entrySet()
                .removeIf(entry ->
                        !isHard(entry.getValue())
                                && (nodeFixed
                                        || (zoneFixed
                                                && entry.getKey().equals(Domain.ZONE.key()))));
        return byKey;
    }

    private static boolean isHard(JsonNode constraint) {
        return constraint.path(WHEN_UNSATISFIABLE).asString("").equals(HARD);
    }

    private static ObjectNode constraint(
            Domain domain, int maxSkew, boolean hard, ObjectNode selector) {
        return AdmissionJson.MAPPER
                .createObjectNode()
                .put("maxSkew", maxSkew)
                .put("topologyKey", domain.key())
                .put(WHEN_UNSATISFIABLE, hard ? HARD : "ScheduleAnyway")
                .set("labelSelector", selector);
    }

    /**
     * Returns the constraints of a pod that prepares a member's volume, such as an operator's Job.
     * They are all {@code ScheduleAnyway}, because their selector does not count this pod.
     */
    static Map<String, ObjectNode> ofInitializer(
            Topology topology, PolicyMembers policy, PodState pod) {
        SpreadConstraints constraints = new SpreadConstraints(topology, policy, pod);
        for (int index : policy.rolesInitializedBy(pod)) {
            constraints.add(policy.roles().get(index).role(), false);
        }
        return constraints.byKey;
    }

    /**
     * Excludes the pods of the same ReplicaSet from the count, since a shared volume ties them to
     * one node. They are selected by hash, because the view may not have them yet.
     */
    private void leaveOutReplicas() {
        @Nullable String hash = pod.labels().get(pod.templateHashKey());
        if (hash != null) {
            leftOut.add(
                    new LabelSelector.Requirement(
                            pod.templateHashKey(), LabelSelector.Operator.NotIn, List.of(hash)));
        }
    }

    private void add(Role role, boolean enforced) {
        PeerSelectors.byLabels(policy, role, pod, leftOut)
                .ifPresent(peers -> add(role, peers, enforced));
    }

    private void add(Role role, LabelSelector peers, boolean enforced) {
        role.spread().forEach(spread -> add(spread, peers, enforced));
    }

    /**
     * Keeps the old pods of a rolling update out of the soft constraints, which would otherwise
     * outvote the extender's scores. The pod keeps its constraints for life, and Karpenter packs
     * the pods that they leave out, so all others count.
     */
    private void leaveOutOldPods() {
        if (pod.rolledBy().isEmpty()) {
            return;
        }
        List<PodState> others = policy.groupMatesOf(pod);
        // The newest member stands for the time, so that a second call gives the same patch.
        long now = others.stream().mapToLong(PodState::created).max().orElse(0);
        Set<String> outgoing = OutgoingPods.among(others, pod, now);
        String key = pod.templateHashKey();
        List<String> hashes =
                others.stream()
                        .filter(other -> outgoing.contains(other.name()))
                        .sorted(Comparator.comparing(PodState::name))
                        .flatMap(other -> Stream.ofNullable(other.labels().get(key)))
                        .filter(hash -> !hash.equals(pod.labels().get(key)))
                        .distinct()
                        .limit(PeerSelectors.MAX_VALUES)
                        .toList();
        if (!hashes.isEmpty()) {
            oldPods.add(new LabelSelector.Requirement(key, LabelSelector.Operator.NotIn, hashes));
        }
    }

    private void add(Spread spread, LabelSelector peers, boolean enforced) {
        List<Domain> domains = policy.policy().spec().domains();
        int index = policy.policy().spec().domainIndex(spread.domain()).orElse(-1);
        // kube-scheduler refuses nodes without the label of a constraint, or does not score them.
        if (index < 0 || topology.isUnlabelled(index)) {
            return;
        }
        Domain domain = domains.get(index);
        boolean hard =
                spread.mode() == Spread.Mode.Required
                        && enforced
                        && isDefinedByLabelAlone(domain, index);
        @Nullable ObjectNode other = byKey.get(domain.key());
        // The first constraint for a key stays, unless a hard one replaces a soft one.
        if (other != null && (!hard || isHard(other))) {
            return;
        }
        List<LabelSelector.Requirement> expressions = new ArrayList<>(peers.matchExpressions());
        if (!hard) {
            expressions.addAll(oldPods);
        }
        ObjectNode constraint =
                constraint(
                        domain,
                        spread.mode() == Spread.Mode.Auto ? 1 : spread.max(),
                        hard,
                        selector(new TreeMap<>(peers.matchLabels()), expressions));
        // Members count where they are, also on nodes that this pod may not use.
        constraint.put("nodeAffinityPolicy", "Ignore");
        if (hard) {
            constraint.put("minDomains", MIN_DOMAINS);
        }
        byKey.put(domain.key(), constraint);
    }

    /**
     * Whether two nodes share a domain exactly if they have the same value of its label. That is
     * not so for racks, since two zones may each have a rack {@code r1}, or if a node without the
     * label counts as a domain of its own.
     */
    private static boolean isDefinedByLabelAlone(Domain domain, int index) {
        return domain.name().equals(Domain.NODE_NAME)
                || (index == 0 && domain.onMissing() == Domain.OnMissing.Deny);
    }

    private static ObjectNode selector(
            Map<String, String> labels, List<LabelSelector.Requirement> expressions) {
        ObjectNode selector = AdmissionJson.MAPPER.createObjectNode();
        ObjectNode matchLabels = selector.putObject("matchLabels");
        labels.forEach(matchLabels::put);
        if (!expressions.isEmpty()) {
            ArrayNode matchExpressions = selector.putArray("matchExpressions");
            for (LabelSelector.Requirement requirement : expressions) {
                ObjectNode expression =
                        matchExpressions
                                .addObject()
                                .put("key", requirement.key())
                                .put("operator", requirement.operator().name());
                if (!requirement.values().isEmpty()) {
                    requirement.values().forEach(expression.putArray("values")::add);
                }
            }
        }
        return selector;
    }
}
