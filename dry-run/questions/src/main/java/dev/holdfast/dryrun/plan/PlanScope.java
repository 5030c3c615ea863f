package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.plan.PlacementReview.Subject;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.manifest.Rollout;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects that a dry run is about, looked up from the names in its request: the databases to
 * judge, and the nodes to drain or to lose.
 *
 * @param statefulSets the StatefulSets, with the replicas that they are to have
 * @param rollouts what operators do to the databases that are asked about
 * @param names the databases and workloads that are asked about, as {@code namespace/name}; empty
 *     for all databases
 * @param owners the controllers of their pods, as {@code namespace/name}
 * @param pods further pods that are asked about, as {@code namespace/name}
 */
record PlanScope(
        List<StatefulSetState> statefulSets,
        List<Rollout> rollouts,
        Set<String> names,
        Set<String> owners,
        Set<String> pods,
        List<NodeState> drained,
        List<NodeState> lost) {
    private static final int NAMED = 10;
    private static final Set<String> PLAIN_OWNERS =
            Set.of("ReplicaSet", "ReplicationController", "DaemonSet", "Job");

    /**
     * Looks up everything that a question names.
     *
     * @param view the cluster with the manifest applied
     * @param everyPod whether all namespaces are in the view
     * @param problems gets an entry for each name that does not exist
     */
    static PlanScope of(
            ClusterView view,
            Databases before,
            boolean everyPod,
            Manifests applied,
            Spec spec,
            List<Problem> problems) {
        List<StatefulSetState> statefulSets = new ArrayList<>();
        Set<String> owners = new TreeSet<>();
        Set<String> members = new TreeSet<>();
        List<Rollout> rollouts =
                applied.rollouts().stream()
                        .filter(one -> spec.subject().filter(it -> !isAbout(one, it)).isEmpty())
                        .toList();
        if (spec.subject().isEmpty()) {
            for (Change change : applied.changes()) {
                if (change instanceof Change.StatefulSetPut(StatefulSetState statefulSet)) {
                    statefulSets.add(statefulSet);
                    owners.add(statefulSet.key());
                }
            }
        } else if (rollouts.isEmpty() && !isWorkload(view, applied, spec.subject().get())) {
            Subject subject = spec.subject().get();
            owners.add(subject.toString());
            @Nullable StatefulSetState statefulSet =
                    view.owner(subject.namespace(), subject.name());
            if (statefulSet != null) {
                statefulSets.add(statefulSet);
            } else if (!hasPods(view, subject) && !membersOf(view, before, subject).isEmpty()) {
                List<PodState> found = membersOf(view, before, subject);
                found.forEach(pod -> members.add(pod.key()));
                view.statefulSets(subject.namespace()).stream()
                        .filter(set -> found.stream().anyMatch(set::owns))
                        .sorted(Comparator.comparing(StatefulSetState::name))
                        .forEach(statefulSets::add);
            } else if (!hasPods(view, subject)) {
                problems.add(
                        new Problem(
                                "spec.subject",
                                "there is no StatefulSet "
                                        + subject
                                        + (everyPod ? "" : "; not all namespaces were read")));
            }
        }
        Set<String> names = new TreeSet<>(owners);
        statefulSets.forEach(set -> owners.add(set.key()));
        for (Rollout rollout : rollouts) {
            names.add(rollout.key());
            rollout.owners().forEach(owner -> owners.add(rollout.namespace() + "/" + owner));
        }
        List<StatefulSetState> wanted = scaled(statefulSets, spec.replicas(), problems);
        long pods =
                wanted.stream().mapToLong(StatefulSetState::replicas).sum()
                        + rollouts.stream()
                                .flatMap(one -> one.changes().stream())
                                .filter(Change.PodPut.class::isInstance)
                                .count();
        if (pods > PlacementReview.MOST_PODS) {
            problems.add(
                    new Problem(
                            "spec",
                            "%d replicas are too many for one question; the most are %d"
                                    .formatted(pods, PlacementReview.MOST_PODS)));
        }
        return new PlanScope(
                wanted,
                rollouts,
                names,
                owners,
                members,
                nodes(view, spec.drain(), Domain.NODE_NAME, "spec.drain", problems),
                lost(view, spec.lose(), problems));
    }

    private static boolean isWorkload(ClusterView view, Manifests applied, Subject subject) {
        return view.owner(subject.namespace(), subject.name()) == null
                && applied.workloads().stream()
                        .anyMatch(each -> each.key().equals(subject.toString()));
    }

    /**
     * Returns the pods of a database that is named as in the answers of {@code survive}, and the
     * first pod of each of its StatefulSets.
     */
    private static List<PodState> membersOf(ClusterView view, Databases before, Subject subject) {
        ClusterView named = view.policy(subject.toString()).isPresent() ? view : before.view();
        return Stream.concat(
                        named.pods(subject.namespace()).stream(),
                        named.statefulSets(subject.namespace()).stream().map(set -> set.pod(0)))
                .filter(pod -> PlannedMembers.isMember(named, Set.of(subject.toString()), pod))
                .toList();
    }

    /** Returns this scope with further subjects and their pods, by {@code namespace/name}. */
    PlanScope and(Map<String, List<PodState>> more) {
        return new PlanScope(
                statefulSets,
                rollouts,
                new TreeSet<>(Stream.concat(names.stream(), more.keySet().stream()).toList()),
                owners,
                Stream.concat(
                                pods.stream(),
                                more.values().stream().flatMap(List::stream).map(PodState::key))
                        .collect(Collectors.toSet()),
                drained,
                lost);
    }

    /** Whether it is only about workloads whose data nothing judges. */
    boolean isOnlyPlacement() {
        return !names.isEmpty() && owners.isEmpty() && pods.isEmpty() && rollouts.isEmpty();
    }

    private static boolean isAbout(Rollout rollout, Subject subject) {
        return rollout.namespace().equals(subject.namespace())
                && (rollout.name().equals(subject.name())
                        || rollout.owners().contains(subject.name()));
    }

    private static boolean hasPods(ClusterView view, Subject subject) {
        return view.pods(subject.namespace()).stream()
                .anyMatch(pod -> isOwned(pod, Set.of(subject.toString())));
    }

    /** A Deployment owns the pods of its ReplicaSets. */
    private static boolean isOwned(PodState pod, Set<String> owners) {
        return owners.contains(
                        pod.namespace() + "/" + pod.owner().map(PodState.Owner::name).orElse(""))
                || pod.deployment()
                        .filter(name -> owners.contains(pod.namespace() + "/" + name))
                        .isPresent();
    }

    /** Applies {@code spec.replicas}, which needs exactly one StatefulSet. */
    private static List<StatefulSetState> scaled(
            List<StatefulSetState> statefulSets,
            Optional<Integer> replicas,
            List<Problem> problems) {
        if (replicas.isPresent() && statefulSets.size() != 1 && problems.isEmpty()) {
            problems.add(new Problem("spec.replicas", "needs one StatefulSet as the subject"));
        }
        return replicas.isEmpty()
                ? statefulSets
                : statefulSets.stream()
                        .map(statefulSet -> statefulSet.withReplicas(replicas.get()))
                        .toList();
    }

    /** Returns the nodes of the failure domains in {@code spec.lose}. */
    private static List<NodeState> lost(
            ClusterView view, List<String> lose, List<Problem> problems) {
        Set<String> names = new TreeSet<>();
        List<NodeState> lost = new ArrayList<>();
        for (int i = 0; i < lose.size(); i++) {
            String field = "spec.lose[" + i + "]";
            String[] parts = lose.get(i).split("=", 2);
            if (parts.length < 2) {
                problems.add(new Problem(field, "must be DOMAIN=VALUE, for example zone=a"));
                continue;
            }
            nodes(view, List.of(parts[1]), parts[0], field, problems).stream()
                    .filter(node -> names.add(node.name()))
                    .forEach(lost::add);
        }
        return lost;
    }

    /**
     * Returns the nodes that have one of these values of a domain. A value without a node is a
     * problem of the request.
     */
    private static List<NodeState> nodes(
            ClusterView view,
            List<String> values,
            String domain,
            String field,
            List<Problem> problems) {
        List<NodeState> found = new ArrayList<>();
        for (String value : values) {
            List<NodeState> nodes = WhatIf.nodesOf(view, domain, value);
            if (nodes.isEmpty()) {
                List<String> known = List.copyOf(WhatIf.valuesOf(view, domain));
                String there =
                        known.isEmpty()
                                ? "no node has this label"
                                : "there is "
                                        + String.join(", ", known.stream().limit(NAMED).toList())
                                        + (known.size() > NAMED ? " and more" : "");
                problems.add(
                        new Problem(field, "there is no " + domain + " " + value + "; " + there));
            }
            found.addAll(nodes);
        }
        return found;
    }

    /** Returns whether the question names no database, and so is about all. */
    boolean isEverything() {
        return names.isEmpty();
    }

    /** Whether the question names this pod's database, or all. */
    boolean has(PodState pod) {
        return isEverything()
                || (isOwned(pod, owners) && !isNamesake(pod))
                || pods.contains(pod.key());
    }

    /** An application's Deployment or Job may have the name of its database. */
    private boolean isNamesake(PodState pod) {
        return !(statefulSets.isEmpty() && rollouts.isEmpty())
                && pod.owner().filter(owner -> PLAIN_OWNERS.contains(owner.kind())).isPresent();
    }

    /** Returns whether the question drains or loses nodes. */
    boolean takesNodes() {
        return !drained.isEmpty() || !lost.isEmpty();
    }

    /** The nodes that are drained or lost. */
    List<NodeState> drainedOrLost() {
        return Stream.concat(drained.stream(), lost.stream()).toList();
    }

    /** Returns the subject of the answer's sentence. */
    String who() {
        return isEverything()
                ? "every database"
                : names.size() <= NAMED
                        ? String.join(", ", names)
                        : String.join(", ", names.stream().limit(NAMED).toList())
                                + " and "
                                + (names.size() - NAMED)
                                + " more";
    }
}
