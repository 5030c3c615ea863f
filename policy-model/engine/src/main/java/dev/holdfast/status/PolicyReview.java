package dev.holdfast.status;

import static java.util.Comparator.comparing;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.check.ClusterFacts;
import dev.holdfast.policy.check.ClusterFacts.OtherPolicy;
import dev.holdfast.policy.check.ClusterFacts.Owner;
import dev.holdfast.policy.check.ClusterFacts.Shown;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.policy.check.PolicyValidator;
import dev.holdfast.policy.check.SelectorOverlap;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What is wrong with the policies of a view: the validator with all that the view knows. */
public final class PolicyReview {
    private final ClusterView view;

    /** Reviews policies of one view. */
    public PolicyReview(ClusterView view) {
        this.view = view;
    }

    /** The findings of one policy of the view. */
    public List<PolicyFinding> of(PolicyMembers policy) {
        List<PolicyFinding> findings =
                new ArrayList<>(PolicyValidator.validate(policy.policy(), facts(policy)));
        for (int i = 0; i < policy.roles().size(); i++) {
            Set<String> classes = new TreeSet<>();
            Role role = policy.roles().get(i).role();
            for (PodState pod : policy.roles().get(i).all().values()) {
                for (DataVolume volume : DataVolume.of(view, role, pod)) {
                    Optional.ofNullable(volume.placedFirstBy(view)).ifPresent(classes::add);
                }
            }
            for (String name : classes) {
                findings.add(
                        PolicyFinding.of(
                                PolicyCode.VOLUME_FIRST,
                                "spec.roles[" + i + "].volume",
                                "StorageClass %s has volumeBindingMode: Immediate, so it chooses the zone of a volume before its pod has a node; use WaitForFirstConsumer"
                                        .formatted(name)));
            }
            unplacedInitializer(policy, i).ifPresent(findings::add);
        }
        return List.copyOf(findings);
    }

    /** Finds a role whose own {@code initializers} leave out what the default would place. */
    private static Optional<PolicyFinding> unplacedInitializer(PolicyMembers policy, int index) {
        RoleMembers role = policy.roles().get(index);
        @Nullable LabelSelector written = role.role().initializers().orElse(null);
        if (written == null) {
            return Optional.empty();
        }
        // The labels that the policy requires stand for a member, if they tell all that is asked.
        Map<String, String> required = policy.policy().spec().selector().matchLabels();
        return Stream.concat(
                        role.all().values().stream().map(PodState::labels),
                        Stream.of(required)
                                .filter(_ -> required.keySet().containsAll(written.keys())))
                .flatMap(labels -> policy.unplacedInitializer(index, labels).stream())
                .findFirst()
                .map(known ->
                        PolicyFinding.of(
                                PolicyCode.UNPLACED_INITIALIZER,
                                "spec.roles[" + index + "].initializers",
                                "does not select %s, which choose where new members will run; remove the field, and Holdfast places them"
                                        .formatted(known.title())));
    }

    /** What the view knows about the cluster of a policy. */
    ClusterFacts facts(PolicyMembers members) {
        Topology topology = view.topology(members.policy());
        Map<String, Integer> values = new HashMap<>();
        Map<String, Integer> without = new HashMap<>();
        for (int domain = 0; view.nodeCount() > 0 && domain <= topology.labelled(); domain++) {
            String name = topology.domains().get(domain).name();
            if (domain == topology.labelled()) {
                values.put(name, view.nodeCount());
            } else {
                values.put(name, topology.expected(domain));
                without.put(name, view.nodeCount() - topology.nodesWithValue(domain));
            }
        }
        return new ClusterFacts(
                values, without, others(members), owners(members), volumes(members));
    }

    /** The names of the claims' volumes in the pods of each role. */
    private static Map<String, Set<String>> volumes(PolicyMembers members) {
        Map<String, Set<String>> volumes = new HashMap<>();
        for (RoleMembers role : members.roles()) {
            Set<String> names = new HashSet<>();
            role.all()
                    .forEach((_, pod) -> pod.claims().forEach(mount -> names.add(mount.volume())));
            volumes.put(role.role().name(), names);
        }
        return volumes;
    }

    private List<OtherPolicy> others(PolicyMembers policy) {
        List<OtherPolicy> others = new ArrayList<>();
        // The leader's policies give way, so they overlap nothing.
        if (policy.policy().generatedState().isPresent()) {
            return others;
        }
        for (PolicyMembers other : view.policies(policy.policy().namespace())) {
            LabelSelector its = other.policy().spec().selector();
            if (!other.policy().name().equals(policy.policy().name())
                    && other.policy().generatedState().isEmpty()
                    && SelectorOverlap.possible(policy.policy().spec().selector(), its)) {
                others.add(new OtherPolicy(other.policy().key(), its, shown(policy, other)));
            }
        }
        return others;
    }

    private Shown shown(PolicyMembers one, PolicyMembers other) {
        Set<String> ofOne = selected(one);
        Set<String> ofOther = selected(other);
        return ofOne.isEmpty() || ofOther.isEmpty()
                ? new Shown.Nothing()
                : ofOne.stream()
                        .filter(ofOther::contains)
                        .findFirst()
                        .<Shown>map(Shown.Both::new)
                        .orElse(new Shown.Apart());
    }

    /** The names of the pods that a policy selects, in order. */
    private Set<String> selected(PolicyMembers policy) {
        return view.pods(policy.policy().namespace(), policy.policy().spec().selector()).stream()
                .filter(PolicyMembers::counts)
                .map(PodState::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The controllers of each role's members: StatefulSets by their template, others by pods. */
    private Map<String, List<Owner>> owners(PolicyMembers policy) {
        Map<String, List<Owner>> owners = new HashMap<>();
        for (int i = 0; i < policy.roles().size(); i++) {
            Set<Owner> found = new TreeSet<>(comparing(Owner::kind).thenComparing(Owner::name));
            Role role = policy.roles().get(i).role();
            for (StatefulSetState owner : view.statefulSets(policy.policy().namespace())) {
                if (selects(policy, role, owner.templateLabels())) {
                    found.add(new Owner("StatefulSet", owner.name(), owner.replicas()));
                }
            }
            if (role.members().isPresent()) {
                otherOwners(policy, role, found);
            }
            owners.put(role.name(), List.copyOf(found));
        }
        return owners;
    }

    /** How many pods other kinds want is not known; only ordinals ask for their kind. */
    private void otherOwners(PolicyMembers policy, Role role, Set<Owner> found) {
        view.pods(policy.policy().namespace()).stream()
                .filter(pod -> PolicyMembers.counts(pod) && selects(policy, role, pod.labels()))
                .flatMap(pod -> pod.owner().stream())
                .filter(owner -> !owner.kind().equals("StatefulSet"))
                .forEach(owner -> found.add(new Owner(owner.kind(), owner.name(), 0)));
    }

    private static boolean selects(PolicyMembers policy, Role role, Map<String, String> labels) {
        return policy.policy().spec().selector().matches(labels)
                && role.selector().orElse(LabelSelector.EVERYTHING).matches(labels);
    }
}
