package dev.holdfast.presets.generate;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.GeneratedRules;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Guesses;
import dev.holdfast.presets.discovery.JudgedView;
import dev.holdfast.presets.discovery.SelectorSearch;
import dev.holdfast.presets.recognition.PolicyTree;
import dev.holdfast.presets.recognition.WantedPods;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.reason.FactRemedy;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.PolicyReview;
import dev.holdfast.view.Bystanders;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.RoleMembers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@link Databases} makes a policy for each database that has none, but only to answer one
 * question. A policy that {@link Init} prints or the leader stores must also pass the checks for
 * written policies, and must not be enforced where it rests on a guess.
 *
 * <p>A draft is one such policy while it is being adapted. What needs the findings about it is in
 * {@link Fixed}, which {@link #fix} returns.
 */
final class PolicyDraft {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][-a-z0-9./]*");

    private final Databases databases;
    private final Databases.Known database;
    private final DataPlacementPolicy generated;
    private final List<PodState> pods;
    private final List<DraftRole> roles = new ArrayList<>();
    private Map<String, Object> selectorTree;
    private LabelSelector selector;
    private final List<PodState> members;
    private String name;
    private Optional<DataPlacementPolicy> stored = Optional.empty();
    private Enforcement wanted = Enforcement.Warn;
    private Optional<String> guess = Optional.empty();
    private List<String> zones = List.of();
    private boolean movesBack;

    PolicyDraft(Databases databases, String key) {
        this.databases = databases;
        this.database = Objects.requireNonNull(databases.known().get(key));
        PolicyMembers members = databases.view().policy(key).orElseThrow();
        this.generated = members.policy();
        this.pods =
                databases.view().pods(generated.namespace()).stream()
                        .filter(pod -> PolicyMembers.counts(pod) && members.selects(pod))
                        .sorted(Comparator.comparing(PodState::name))
                        .toList();
        this.members = pods.stream().filter(pod -> !members.rolesOf(pod).isEmpty()).toList();
        this.name = generated.name();
        Map<?, ?> spec = (Map<?, ?>) Objects.requireNonNull(database.document().get("spec"));
        this.selectorTree =
                PolicyTree.merged(
                        Map.of(), (Map<?, ?>) Objects.requireNonNull(spec.get("selector")));
        this.selector = generated.spec().selector();
        for (Object each : (List<?>) Objects.requireNonNull(spec.get("roles"))) {
            Map<?, ?> role = (Map<?, ?>) each;
            String basis = database.basis(String.valueOf(role.get("name"))).text();
            roles.add(
                    isSkeleton()
                            ? DraftRole.skeleton(role)
                            : new DraftRole(roles.size(), role, basis));
            roles.getLast().withoutChangingLabels(members.roles().get(roles.size() - 1));
        }
    }

    /**
     * Turns each role's yes into unknown if the database needs another one whose policy cannot be
     * applied, and so is only printed in comments.
     */
    private void doubtUnjudgedNeed() {
        for (DatabaseNeed need : databases.needs(generated.key())) {
            Databases.@Nullable Known needed = databases.known().get(need.policy());
            if (needed != null
                    && (needed.origin() == Databases.Origin.GENERAL
                            || hasMark(needed.document()))) {
                roles.forEach(role -> role.doubtYes(need.text() + ", which has no policy"));
                return;
            }
        }
    }

    String key() {
        return namespace() + "/" + name;
    }

    String name() {
        return name;
    }

    void rename(String other) {
        name = other;
    }

    /**
     * Makes this draft the next version of a stored generated policy. It takes that policy's name,
     * and its selector if both select the same pods.
     */
    void follow(DataPlacementPolicy policy) {
        stored = Optional.of(policy);
        name = policy.name();
        // A new selector would change whenever a workload that it has to exclude comes or goes.
        LabelSelector its = policy.spec().selector();
        if (databases.view().pods(namespace()).stream()
                .allMatch(pod -> its.matches(pod.labels()) == selector.matches(pod.labels()))) {
            selector = its;
            selectorTree = PolicyTree.encodedSelector(its);
        }
    }

    /**
     * Makes the policy list the zones that there should be, so that members wait for an empty one.
     */
    void listZones(List<String> expected) {
        zones = expected;
    }

    /** Prepares the policy for a user, who changes its factor without the leader's help. */
    void handOver() {
        List<RoleMembers> members = databases.view().policy(generated.key()).orElseThrow().roles();
        for (int i = 0; !isSkeleton() && i < roles.size(); i++) {
            roles.get(i).stateThatAllHoldAll(members.get(i));
        }
    }

    Optional<DataPlacementPolicy> stored() {
        return stored;
    }

    Databases.Known database() {
        return database;
    }

    /** Returns the selected pods that have a role, sorted by name. */
    List<PodState> members() {
        return members;
    }

    GeneratedRules rules() {
        return new GeneratedRules(
                Optional.of(Bystanders.admitting(members)), generated.rules().quorums());
    }

    boolean hasPodsOf(DataPlacementPolicy policy) {
        return members.stream().anyMatch(pod -> policy.spec().selector().matches(pod.labels()));
    }

    String namespace() {
        return generated.namespace();
    }

    LabelSelector selector() {
        return selector;
    }

    /**
     * Whether no preset or annotation describes the workload, so that the draft is only a skeleton
     * for the user to complete.
     */
    boolean isSkeleton() {
        return database.origin() == Databases.Origin.GENERAL;
    }

    /** Whether the policy can be applied as it is. */
    boolean isReady() {
        return !isSkeleton() && !lacksLabel();
    }

    private boolean lacksLabel() {
        // A selector that only excludes would take in each new pod of the namespace.
        return hasMark(database.document()) || generated.spec().selector().matches(Map.of());
    }

    /**
     * Whether a policy's tree uses a label that exists only in the {@link JudgedView}. The whole
     * tree is searched, because a label may stand in a selector, and also name a replica group or a
     * rack.
     */
    private static boolean hasMark(Object tree) {
        return switch (tree) {
            case Map<?, ?> map -> hasMark(map.keySet()) || hasMark(map.values());
            case Collection<?> items -> items.stream().anyMatch(PolicyDraft::hasMark);
            default -> tree.toString().startsWith(JudgedView.MARK);
        };
    }

    /**
     * Returns the values of a label on the selected pods, and on the pods that their StatefulSets
     * will make.
     */
    Set<String> valuesOf(String label) {
        return Stream.concat(
                        pods.stream().map(PodState::labels),
                        databases.view().statefulSets(namespace()).stream()
                                .map(owner -> owner.templateLabels())
                                .filter(selector::matches))
                .flatMap(labels -> Stream.ofNullable(labels.get(label)))
                .collect(Collectors.toSet());
    }

    /** Adds a requirement to the policy's selector. */
    void require(Map<String, Object> requirement) {
        selectorTree = SelectorSearch.and(selectorTree, requirement);
        selector = PolicyTree.decodedSelector(selectorTree);
    }

    /** Lets the policy have {@code moveBack} if it is enforced. */
    void moveBackIf(boolean wished) {
        movesBack = wished;
    }

    DataPlacementPolicy policy() {
        return PolicyTree.decoded(document());
    }

    private Map<String, Object> document() {
        return PolicyTree.merged(
                PolicyTree.of(namespace(), name, Map.of(), List.of()), Map.of("spec", spec()));
    }

    Map<String, Object> spec() {
        Map<String, Object> spec = new LinkedHashMap<>();
        if (wanted == Enforcement.Enforce && guess.isEmpty()) {
            spec.put("enforcement", wanted.name());
            if (movesBack) {
                spec.put("moveBack", Map.of());
            }
        }
        spec.put("selector", selectorTree);
        if (!zones.isEmpty()) {
            spec.put(
                    "domains",
                    List.of(
                            Map.of(
                                    "name",
                                    Domain.ZONE.name(),
                                    "key",
                                    Domain.ZONE.key(),
                                    "values",
                                    zones)));
        }
        spec.put("roles", roles.stream().map(DraftRole::fields).toList());
        return spec;
    }

    /**
     * Adapts the roles to this cluster, for example by dropping zone goals where no node has a
     * zone, and keeps the findings that remain. Call it once.
     */
    Fixed fix(ClusterView view) {
        doubtUnjudgedNeed();
        // Domain 0 of a generated policy is the zone.
        boolean withoutZones = view.topology(policy()).nodesWithValue(0) == 0;
        if (withoutZones) {
            roles.forEach(DraftRole::withoutZones);
        }
        List<PolicyFinding> found = findings(view);
        roles.forEach(role -> role.fix(found));
        // The fixes may have removed findings, so the policy is reviewed again.
        return new Fixed(found.isEmpty() ? found : findings(view), withoutZones);
    }

    /** Why the whole policy must not be enforced, as a clause for people; empty if it may be. */
    Optional<String> guess() {
        return guess;
    }

    /** Whether the policy was to be enforced, and only warns because it rests on a guess. */
    boolean isHeldBack() {
        return wanted == Enforcement.Enforce && guess.isPresent();
    }

    /** Why the draft is not {@linkplain #isReady ready}, and what to do. */
    String whyNot() {
        return isSkeleton()
                ? "No preset says what its data needs. Set its annotation %s to majority, one-copy or none, or write a policy: holdfast init prints a skeleton."
                        .formatted(WellKnown.DATA)
                : "No label tells its pods, or their replica groups, apart. Label them and write a policy: holdfast init prints one in comments.";
    }

    /** The draft after {@link #fix}. Only now can it be enforced or printed. */
    final class Fixed {
        private final List<PolicyFinding> findings;
        private final boolean withoutZones;

        private Fixed(List<PolicyFinding> findings, boolean withoutZones) {
            this.findings = findings;
            this.withoutZones = withoutZones;
        }

        /**
         * Sets the enforcement. A role that rests on a guess only warns. If all roles do, the whole
         * policy only warns.
         */
        void enforce(Enforcement enforcement, WantedPods owners) {
            wanted = enforcement;
            DataPlacementPolicy policy = policy();
            List<Role> all = policy.spec().roles();
            Set<Role> guessed = new LinkedHashSet<>();
            all.stream().filter(role -> role.uncertain().isPresent()).forEach(guessed::add);
            Optional<String> ofAll = Guesses.ofAllRoles(findings, members, owners);
            // A member without a disk may be a cache. But an annotation says that the data matters.
            if (ofAll.isEmpty() && database.origin() == Databases.Origin.PRESET) {
                guessed.addAll(Guesses.withoutDisk(policy, members, owners));
            }
            guess =
                    guessed.size() == all.size()
                            ? guessed.stream().findFirst().map(Guesses::ofRole)
                            : ofAll;
            if (guess.isEmpty() && enforcement == Enforcement.Enforce) {
                guessed.forEach(
                        role -> roles.get(all.indexOf(role)).onlyWarn(Guesses.ofRole(role)));
            }
        }

        /** Returns the policy as a YAML document with comments. */
        String text() {
            YamlText text = new YamlText(!isReady());
            introduce(text);
            describeStorage(text);
            if (withoutZones) {
                text.comment(
                        "",
                        "No node has the label %s, so no goal names the zone."
                                .formatted(Domain.ZONE.key()));
            }
            if (isHeldBack()) {
                text.comment("", "Not enforced, because " + guess.orElseThrow() + ".");
            }
            findings.stream()
                    .filter(finding -> roles.stream().noneMatch(role -> role.has(finding)))
                    .forEach(
                            finding -> text.comment("", DraftRole.advice(finding, finding.path())));
            document()
                    .forEach((field, value) -> {
                        if (!field.equals("spec")) {
                            text.field("", field, value);
                        }
                    });
            text.open("", "spec");
            spec().forEach((field, value) -> {
                if (!field.equals("roles")) {
                    text.field("  ", field, value);
                }
            });
            text.open("  ", "roles");
            roles.forEach(role -> role.write(text, findings));
            return text.text();
        }
    }

    private List<PolicyFinding> findings(ClusterView view) {
        ClusterView with = view.apply(new Change.PolicyPut(policy()));
        return new PolicyReview(with).of(with.policy(key()).orElseThrow());
    }

    private void introduce(YamlText text) {
        if (isSkeleton()) {
            text.comment(
                    "",
                    "%s %s. Check this skeleton, and remove the first # of each line."
                            .formatted(database.database(), key()));
            annotate()
                    .ifPresent(command -> {
                        text.comment(
                                "",
                                "For answers without a policy, an annotation is enough (majority, one-copy or none):");
                        text.command(command);
                    });
        } else {
            text.comment("", database.database());
        }
        if (lacksLabel() && !hasMark(database.document())) {
            text.comment(
                    "",
                    "The pods have no label in common, so this would select other pods, too. Label them, and select them by that label.");
        } else if (lacksLabel()) {
            text.comment(
                    "",
                    "The pods lack a label that tells them apart, so this cannot be applied. Label them, and use your labels in place of those that begin with %s."
                            .formatted(JudgedView.MARK));
        }
    }

    /**
     * Adds a comment on how to declare where the volumes are stored, if nothing tells, as with NFS.
     */
    private void describeStorage(YamlText text) {
        List<DataVolume> volumes =
                pods.stream()
                        .flatMap(pod -> DataVolume.allOf(databases.view(), pod).stream())
                        .toList();

        volumes.stream()
                .filter(volume -> volume.unknownCause() != null && !volume.isDeclared())
                .flatMap(volume -> Stream.ofNullable(volume.annotation()))
                .map(where -> new FactRemedy.DescribeStorage(where.kind(), where.name()))
                .distinct()
                .limit(1)
                .forEach(remedy -> {
                    text.comment(
                            "",
                            "Nothing says where the volumes are stored, so goals are unknown. To do: "
                                    + remedy.action()
                                    + ".");
                    remedy.command().ifPresent(text::command);
                });
    }

    /**
     * Returns the {@code kubectl annotate} command for the workload; empty where a shell could
     * misread a name, or there is no pod.
     */
    private Optional<String> annotate() {
        Set<String> owners =
                pods.stream()
                        .map(PolicyDraft::annotated)
                        .collect(Collectors.toCollection(TreeSet::new));
        boolean plain =
                Stream.concat(owners.stream(), Stream.of(namespace()))
                        .allMatch(NAME.asMatchPredicate());
        return plain && !owners.isEmpty()
                ? Optional.of(
                        "kubectl annotate -n %s %s %s=VALUE %s"
                                .formatted(
                                        namespace(),
                                        String.join(" ", owners),
                                        WellKnown.DATA,
                                        Kubectl.FIELD_MANAGER))
                : Optional.empty();
    }

    private static String annotated(PodState pod) {
        return switch (pod.owner().map(PodState.Owner::kind).orElse("")) {
            case "StatefulSet" -> "statefulset/" + Workload.name(pod);
            case "ReplicaSet" -> "deployment/" + Workload.name(pod);
            default -> "pod/" + pod.name();
        };
    }
}
