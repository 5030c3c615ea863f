package dev.holdfast.whatif;

import static java.util.Objects.requireNonNull;

import dev.holdfast.fit.LimitRanges;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.fit.PodAdmission;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Volume;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.HostData;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.KnownInitializer;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.NodeState.Taint;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what gives a node to a pod that has none. Each step is applied to a copy of the pod or the
 * cluster. It is advised only if Kubernetes and the pod's policies then allow the node.
 *
 * @param pod is pending in the view
 */
record PodFixes(ClusterView view, NodeFit room, PodState pod, Instant now) {
    /** Limits the nodes that are tried for one pod. */
    static final int MAX_NODES = 12;

    private static final int MAX_STEPS = 3;

    /** No real node has a space in its name. */
    private static final String NEW_NODE = "new node";

    /** One change, and the state after it. */
    private record Step(ToDo toDo, PodFixes after) {}

    /** Returns the steps after which the pod may run on a node, or on a new node like it. */
    Optional<ToDo> on(NodeState node) {
        Optional<ToDo> here = steps(node.name(), MAX_STEPS);
        if (!node.ready() || !node.schedulable() || !allowsNew(like(node, node.allocatable()))) {
            return here;
        }
        return Optional.of(
                here.map(toDo ->
                                new ToDo(
                                        toDo.text() + ", or add a node like " + node.name(),
                                        toDo.commands()))
                        .orElse(ToDo.of("add a node like " + node.name())));
    }

    private Optional<ToDo> steps(String name, int left) {
        NodeState node = requireNonNull(view.node(name));
        return left == 0
                ? Optional.empty()
                : answer(name).obstacle().stream()
                        .flatMap(obstacle -> options(obstacle, node))
                        .flatMap(step ->
                                (step.after.answer(name).allowed()
                                                ? Optional.of(step.toDo)
                                                : step.after
                                                        .steps(name, left - 1)
                                                        .map(rest -> both(step.toDo, rest)))
                                        .stream())
                        .findFirst();
    }

    private static ToDo both(ToDo first, ToDo second) {
        return new ToDo(
                first.text() + "; and " + second.text(),
                Stream.concat(first.commands().stream(), second.commands().stream()).toList());
    }

    private PodPlaces.OfNode answer(String node) {
        return PodPlaces.of(view, room, pod, now).on(requireNonNull(view.node(node)));
    }

    /**
     * The affinity of a pod with data in a hostPath is what ties it to that data. The volume of a
     * joining member has none yet.
     */
    private ToDo awayFromData(ToDo lift) {
        List<String> paths = HostData.of(view, pod);
        if (pod.isOwnedBy("Job")
                && pod.labels().entrySet().contains(KnownInitializer.CLOUD_NATIVE_PG_JOB.ownLabel())
                && UsableNodes.volumesFixNode(view, pod)) {
            return ToDo.of(
                    "delete this Job and its PVC, which has no data yet, so that the operator makes both on another node. Or "
                            + lift.text());
        }
        return paths.isEmpty()
                ? lift
                : ToDo.of(
                        "bring back or keep the node that has its data in the hostPath %s. If you cannot, %s: the pod then starts with an empty directory, so restore its data there"
                                .formatted(Printable.escape(Wording.names(paths)), lift.text()));
    }

    private Stream<Step> options(Obstacle obstacle, NodeState node) {
        ToDo usual = ToDo.of(obstacle.fix(node.name()));
        PodNeeds needs = pod.needs();
        return switch (obstacle.kind()) {
            case Cordoned ->
                    Stream.of(
                            new Step(
                                    ToDo.of(usual.text(), Kubectl.uncordon(node.name())),
                                    with(WhatIf.uncordoned(node))));
            case NotReady ->
                    Stream.of(
                            new Step(
                                    usual,
                                    with(
                                            ready(
                                                    node,
                                                    node.taints().stream()
                                                            .filter(NodeState.Taint::lasts)
                                                            .toList(),
                                                    node.allocatable()))));
            case Taint ->
                    Stream.of(
                            new Step(
                                    usual,
                                    with(
                                            ready(
                                                    node,
                                                    node.taints().stream()
                                                            .filter(taint ->
                                                                    obstacle.subject().isEmpty()
                                                                            && taint.goesByItself())
                                                            .toList(),
                                                    node.allocatable()))));
            case Full, TooSmall -> withRoom(obstacle, node);
            case NodeAffinity ->
                    Stream.of(
                            new Step(
                                    awayFromData(usual),
                                    with(
                                            PodAdmission.withNamespaceSelector(
                                                    view,
                                                    pod.with(next ->
                                                            next.constraints =
                                                                    new SchedulingConstraints(
                                                                            NodeAffinity.ANYWHERE,
                                                                            pod.constraints()
                                                                                    .tolerations()))))));
            case TopologySpread ->
                    Stream.concat(
                            withoutMinDomains(node),
                            Stream.of(
                                    new Step(
                                            usual,
                                            with(
                                                    needs.with(
                                                            List.of(),
                                                            needs.affinity(),
                                                            needs.hostPorts())))));
            case PodAffinity ->
                    Stream.of(
                            new Step(
                                    usual,
                                    with(
                                            needs.with(
                                                    needs.spread(),
                                                    List.of(),
                                                    needs.hostPorts()))));
            case HostPort ->
                    Stream.of(
                            new Step(
                                    usual,
                                    with(needs.with(needs.spread(), needs.affinity(), Set.of()))));
            case PodAntiAffinity -> apartFrom(obstacle.subject(), node);
            case VolumeLimit ->
                    Stream.of(
                            new Step(
                                    usual,
                                    with(
                                            List.of(
                                                    new ListedFact.VolumeLimits(
                                                            node.name(),
                                                            Set.of(obstacle.subject()),
                                                            Map.of())))));
            case StorageFull, NoFreeVolume ->
                    Stream.of(new Step(usual, with(freeVolumes(obstacle.subject()))));
            case VolumeInUse ->
                    VolumeInUse.of(view, pod).stream()
                            .map(VolumeInUse::user)
                            .filter(user -> user.workload().equals(pod.workload()))
                            .limit(1)
                            .map(user ->
                                    new Step(VolumeInUse.wayOut(pod, user.name()), without(user)));
            case Parked, Volume, VolumeUnavailable -> Stream.empty();
        };
    }

    /** Room that the pod's own replicas take cannot be freed for it. */
    private Stream<Step> withRoom(Obstacle obstacle, NodeState node) {
        String resource = obstacle.subject();
        Map<String, Long> plenty = new HashMap<>(node.allocatable());
        plenty.put(resource, Long.MAX_VALUE / 2);
        long all = node.allocatable().getOrDefault(resource, 0L);
        long needed =
                Stream.concat(
                                Stream.of(pod),
                                view.podsOn(node.name()).stream()
                                        .filter(other ->
                                                other.namespace().equals(pod.namespace())
                                                        && other.owner().isPresent()
                                                        && other.owner().equals(pod.owner())))
                        .mapToLong(each -> each.needs().requests().getOrDefault(resource, 0L))
                        .sum();
        if (needed > all && LimitRanges.allowsNoLess(view, pod, resource)) {
            return Stream.empty();
        }
        String text =
                all == 0
                        ? "install what provides %s on %s, or do not request it"
                                .formatted(resource, node.name())
                        : Obstacle.of(
                                        needed > all ? Obstacle.Kind.TooSmall : obstacle.kind(),
                                        resource)
                                .fix(node.name());
        boolean largerHelps =
                all > 0
                        && obstacle.kind() == Obstacle.Kind.TooSmall
                        && allowsNew(like(node, plenty));
        return Stream.of(
                new Step(
                        ToDo.of(
                                text
                                        + (largerHelps
                                                ? ", or add a node that is larger than "
                                                        + node.name()
                                                : "")),
                        with(ready(node, node.taints(), plenty))));
    }

    private Stream<Step> withoutMinDomains(NodeState node) {
        PodNeeds needs = pod.needs();
        PodFixes after =
                with(
                        needs.with(
                                needs.spread().stream()
                                        .map(each ->
                                                new PodNeeds.Spread(
                                                        each.selector(),
                                                        each.topologyKey(),
                                                        each.maxSkew(),
                                                        1,
                                                        each.honorsAffinity(),
                                                        each.honorsTaints()))
                                        .toList(),
                                needs.affinity(),
                                needs.hostPorts()));
        return Stream.of(
                        new Step(
                                ToDo.of(
                                        "lower minDomains in its topologySpreadConstraints: the pod may use fewer domains than that"),
                                after))
                .filter(_ ->
                        after.answer(node.name())
                                .obstacle()
                                .filter(next -> next.kind() == Obstacle.Kind.TopologySpread)
                                .isEmpty());
    }

    /**
     * The pod in the way must have another node. Who asks may have no permission to see other
     * namespaces.
     */
    private Stream<Step> apartFrom(String key, NodeState node) {
        String[] name = key.split("/", 2);
        @Nullable PodState other = view.pod(name[0], name[1]);
        if (other == null) {
            return Stream.empty();
        }
        if (VolumeInUse.sharers(view, pod).contains(other)) {
            return Stream.of(
                    new Step(
                            ToDo.of(
                                    "remove the podAntiAffinity, or give each pod a PVC of its own: it shares a ReadWriteOnce volume with "
                                            + key),
                            without(other)));
        }
        ToDo move =
                ToDo.of(
                        "move %s, which keeps %s from %s"
                                .formatted(
                                        other.namespace().equals(pod.namespace())
                                                ? key
                                                : "a pod of another namespace",
                                        pod.name(),
                                        node.name()));
        return PodPlaces.of(view.apply(new Change.PodPut(pod.runningOn(node.name()))), other, now)
                .best()
                .stream()
                .map(to ->
                        new Step(
                                move,
                                withPods(
                                        view.apply(
                                                new Change.PodPut(other.runningOn(to.name()))))));
    }

    private List<ListedFact> freeVolumes(String storageClass) {
        return DataVolume.allOf(view, pod).stream()
                .flatMap(data -> Stream.ofNullable(data.claim()))
                .<ListedFact>map(claim ->
                        new ListedFact.FreeVolume(
                                claim.name(),
                                storageClass,
                                0,
                                Set.of(),
                                claim.request().block(),
                                NodeAffinity.ANYWHERE,
                                claim.key(),
                                Map.of()))
                .toList();
    }

    /**
     * Tries a new node with all labels that the pod and its volumes ask for, and then a wider node
     * affinity.
     */
    Optional<ToDo> lastResort(Set<String> given) {
        Map<String, String> labels = new HashMap<>(Map.of(Domain.ZONE.key(), NEW_NODE));
        view.policiesOf(pod)
                .forEach(policy ->
                        policy.policy()
                                .spec()
                                .domains()
                                .forEach(domain -> labels.put(domain.key(), NEW_NODE)));
        Stream.concat(
                        Stream.of(pod.constraints().affinity()),
                        UsableNodes.volumeAffinities(view, pod).stream())
                .flatMap(affinity -> affinity.terms().stream().limit(1))
                .flatMap(term -> term.labels().stream())
                .filter(label -> !label.matches(labels.get(label.key())))
                .forEach(label ->
                        labels.put(
                                label.key(),
                                label.values().isEmpty() ? "" : label.values().getFirst()));
        labels.put(Domain.NODE.key(), NEW_NODE);
        if (allowsNew(NodeState.ready(NEW_NODE, labels))) {
            boolean newZone =
                    NEW_NODE.equals(labels.get(Domain.ZONE.key()))
                            && WhatIf.valuesOf(view, Domain.ZONE.name()).stream()
                                    .limit(1)
                                    .anyMatch(zone -> !allowsNew(inZone(labels, zone)));
            return Optional.of(
                    ToDo.of(
                            "add a node%s that matches the nodeSelector, the node affinity and the volumes of %s"
                                    .formatted(newZone ? " in a new zone" : "", pod.name())));
        }
        return view.nodes().stream()
                .filter(node ->
                        !given.contains(node.name()) && UsableNodes.attaches(view, pod, node))
                .limit(MAX_NODES)
                .flatMap(node -> steps(node.name(), MAX_STEPS).stream())
                .findFirst();
    }

    private static NodeState inZone(Map<String, String> labels, String zone) {
        Map<String, String> all = new HashMap<>(labels);
        all.put(Domain.ZONE.key(), zone);
        return NodeState.ready(NEW_NODE, all);
    }

    private boolean allowsNew(NodeState node) {
        return !UsableNodes.volumesFixNode(view, pod) && with(node).answer(node.name()).allowed();
    }

    private static NodeState like(NodeState node, Map<String, Long> allocatable) {
        return new NodeState(
                        NEW_NODE,
                        node.labelsFor(NEW_NODE),
                        true,
                        0,
                        true,
                        node.taints(),
                        allocatable,
                        List.of())
                .with(node.missing());
    }

    /** A node that comes back brings its storage system along. */
    private static NodeState ready(
            NodeState node, List<NodeState.Taint> taints, Map<String, Long> allocatable) {
        return new NodeState(
                        node.name(),
                        node.labels(),
                        true,
                        0,
                        node.schedulable(),
                        taints,
                        allocatable,
                        node.ready() ? node.storageDown() : List.of())
                .with(node.missing());
    }

    private PodFixes with(NodeState node) {
        return with(new Change.NodePut(node));
    }

    private PodFixes with(List<ListedFact> facts) {
        return with(new Change.ListedPut(facts));
    }

    private PodFixes with(Change change) {
        ClusterView changed = view.apply(change);
        return new PodFixes(changed, room.withNodesOf(changed), pod, now);
    }

    private PodFixes with(PodNeeds needs) {
        return with(pod.with(next -> next.needs = needs));
    }

    private PodFixes with(PodState changed) {
        return new PodFixes(view, room, changed, now);
    }

    private PodFixes without(PodState other) {
        return withPods(view.apply(new Change.PodGone(other.namespace(), other.name())));
    }

    private PodFixes withPods(ClusterView changed) {
        return new PodFixes(changed, new NodeFit(changed), pod, now);
    }
}
