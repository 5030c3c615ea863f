package dev.holdfast.replica;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.Replication;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.StatefulSetState;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the members of a database that should have a pod and do not. Without them, a database of
 * three that has lost one pod would look like a healthy database of two.
 *
 * <p>There are two sources: ordinals of a StatefulSet without a pod, and claims that match the
 * policy's selector and that no pod mounts. Claims of {@link FormerMembers} are left out.
 */
public final class ExpectedMembers {
    /**
     * The most pods that Kubernetes supports in a cluster. The API server takes a StatefulSet with
     * two billion replicas, too, and each one costs memory here.
     */
    private static final int MOST_PODS = 150_000;

    private final PolicyMembers policy;
    private final int role;
    private final Map<String, PodState> missing = new TreeMap<>();
    private int replicas;

    private ExpectedMembers(PolicyMembers policy, int role) {
        this.policy = policy;
        this.role = role;
    }

    /**
     * Returns the missing members of a role as Pending pods, sorted by name. Returns none if all
     * members hold all data ({@code by: All}), because the replication factor then tells how many
     * are missing.
     */
    public static Collection<PodState> of(ClusterView view, PolicyMembers policy, int role) {
        return policy.roles().get(role).role().replication().sharing() == Replication.By.All
                ? List.of()
                : find(view, policy, role);
    }

    /**
     * Returns the missing members of a role as Pending pods, however the role replicates its data.
     */
    public static Collection<PodState> find(ClusterView view, PolicyMembers policy, int role) {
        ExpectedMembers expected = new ExpectedMembers(policy, role);
        String namespace = policy.policy().namespace();
        view.statefulSets(namespace, policy.policy().spec().selector())
                .forEach(expected::addReplicas);
        List<ClaimState> idle = view.idleClaims(namespace);
        idle.removeIf(claim ->
                !policy.policy().spec().selector().matches(claim.labels())
                        || FormerMembers.hasLeft(view, policy, claim));
        if (!idle.isEmpty()) {
            Set<String> templates = expected.claimTemplates();
            Map<String, PodState> pools = expected.pools();
            idle.forEach(claim -> expected.addClaim(claim, templates, pools));
        }
        return expected.missing.values();
    }

    /** Adds each ordinal of a StatefulSet that has no pod. */
    private void addReplicas(StatefulSetState owner) {

        for (int i = 0; i < owner.replicas() && replicas < MOST_PODS; i++) {
            replicas++;
            String name = owner.name() + "-" + (owner.firstOrdinal() + i);
            add(
                    name,
                    owner.templateLabels(),
                    owner.template().annotations(),
                    Optional.of(new PodState.Owner("StatefulSet", owner.name())),
                    owner.template().claims());
        }
    }

    /**
     * Returns the names of the members' {@code volumeClaimTemplates}. A StatefulSet calls a claim
     * TEMPLATE-POD.
     */
    private Set<String> claimTemplates() {
        Set<String> templates = new HashSet<>();
        for (PodState pod : policy.roles().get(role).all().values()) {
            for (PodState.Mount mount : pod.claims()) {
                if (mount.claim().equals(mount.volume() + "-" + pod.name())) {
                    templates.add(mount.volume());
                }
            }
        }
        return templates;
    }

    /**
     * Returns one member for each set of numbered pods that an operator creates without a
     * StatefulSet, such as a Strimzi node pool. The key is the pods' name without the number.
     */
    private Map<String, PodState> pools() {
        Map<String, PodState> pools = new TreeMap<>();
        for (RoleMembers members : policy.roles()) {
            members.all().forEach((name, pod) -> pools.put(withoutNumber(name), pod));
        }
        pools.values().removeIf(pod -> pod.ordinal().isPresent() || !pod.name().contains("-"));
        return pools;
    }

    private static String withoutNumber(String name) {
        return name.substring(0, name.lastIndexOf('-') + 1);
    }

    /**
     * Adds the member that an unused claim stands for, with a name and labels guessed from the
     * claim.
     */
    private void addClaim(ClaimState claim, Set<String> templates, Map<String, PodState> pools) {
        if (missing.keySet().stream().anyMatch(pod -> claim.name().endsWith("-" + pod))) {
            return;
        }
        String stem = withoutNumber(claim.name());
        Optional<String> pool =
                pools.keySet().stream().filter(name -> stem.endsWith("-" + name)).findFirst();
        String pod =
                pool.map(name -> name + claim.name().substring(stem.length()))
                        .orElseGet(() -> withoutTemplate(claim.name(), templates));
        // Strimzi puts the labels of roles on pods only. Without its pool, a claim may be of any
        // role.
        LabelSelector selector =
                policy.roles().get(role).role().selector().orElse(LabelSelector.EVERYTHING);
        Map<String, String> ofRole = pools.isEmpty() ? Map.of() : wanted(selector);
        Map<String, String> labels =
                new HashMap<>(pool.map(pools::get).map(PodState::labels).orElse(ofRole));
        labels.keySet().retainAll(selector.keys());
        labels.putAll(claim.labels());
        add(pod, labels, Map.of(), Optional.empty(), List.of(new PodState.Mount("", claim.name())));
    }

    /** Returns labels that satisfy a selector. */
    private static Map<String, String> wanted(LabelSelector selector) {
        Map<String, String> labels = new HashMap<>(selector.matchLabels());
        for (LabelSelector.Requirement requirement : selector.matchExpressions()) {
            switch (requirement.operator()) {
                case In ->
                        requirement.values().stream()
                                .findFirst()
                                .ifPresent(value -> labels.put(requirement.key(), value));
                case Exists -> labels.putIfAbsent(requirement.key(), "");
                case NotIn, DoesNotExist -> {}
            }
        }
        return labels;
    }

    private static String withoutTemplate(String claim, Set<String> templates) {
        return templates.stream()
                .filter(template -> claim.startsWith(template + "-"))
                .map(template -> claim.substring(template.length() + 1))
                .findFirst()
                .orElse(claim);
    }

    /** Adds a member unless it has a pod, or does not belong to this role. */
    private void add(
            String name,
            Map<String, String> labels,
            Map<String, String> annotations,
            Optional<PodState.Owner> owner,
            List<PodState.Mount> claims) {
        if (policy.roles().get(role).all().containsKey(name)) {
            return;
        }
        PodState pod =
                PodState.pending(policy.policy().namespace(), name)
                        .with(fields -> {
                            fields.labels = labels;
                            fields.annotations = annotations;
                            fields.owner = owner;
                        });
        // The claims are needed only to recognize the pod as a member. A missing member counts as
        // having lost its data.
        if (policy.rolesOf(pod.with(fields -> fields.claims = claims)).contains(role)) {
            missing.putIfAbsent(name, pod);
        }
    }
}
