package dev.holdfast.whatif;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Successor;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.DataDistance;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.StorkKey;
import dev.holdfast.view.pod.PodTrait;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What brings a bound pod and its copies together. */
public sealed interface WayHome {
    /**
     * Its successor would start beside its copies.
     *
     * @param needsLabel only once its namespace has locality
     */
    record Restart(String node, boolean needsLabel) implements WayHome {}

    /**
     * No restart of this pod alone helps, so its node needs a copy.
     *
     * @param partner a pod with which it would change places if both were restarted together
     */
    record NoBetterNode(List<RemoteCause> causes, Optional<String> partner) implements WayHome {}

    /** It is not to be restarted, so its node needs a copy. */
    enum Stays implements WayHome {
        NO_CONTROLLER("it has no controller that starts it on another node"),
        OPERATOR_AWAY("its operator is paused or has no Ready pod"),
        JOB("a Job would lose its work"),
        BATCH("its restartPolicy is not Always, so it may lose its work"),
        COPY_COMES("its storage system is bringing the data there"),
        MACHINE("it runs a virtual machine, which KubeVirt can migrate"),
        EPHEMERAL("an ephemeral PVC is deleted with it"),
        SHARED("another pod uses its volume"),
        OTHER_SCHEDULER("its scheduler does not ask Holdfast"),
        NOT_ASKED("kube-scheduler gets no answer from Holdfast now"),
        OFF("its locality is switched off");

        private final String text;

        Stays(String text) {
            this.text = text;
        }

        /** Why, as a clause. */
        public String text() {
            return text;
        }
    }

    /**
     * The way of one pod while all others stay. It looks at every node.
     *
     * @param view with the policies that the cluster has, and no assumed ones
     */
    static WayHome of(ClusterView view, PodState pod, Instant now) {
        boolean needsLabel = needsLabel(view, pod);
        ClusterView on = needsLabel ? labelled(view, pod.namespace()) : view;
        return stays(on, pod)
                .<WayHome>map(why -> why)
                .or(() -> nextNode(on, pod, now).map(node -> new Restart(node, needsLabel)))
                .orElseGet(() ->
                        new NoBetterNode(
                                RemoteCause.ofCopies(on, pod, now), partner(on, pod, now)));
    }

    private static Optional<String> partner(ClusterView view, PodState pod, Instant now) {
        return view.siblings(pod).stream()
                .filter(other ->
                        other.node()
                                .map(view::node)
                                .filter(node ->
                                        DataDistance.isBeside(view, pod, node)
                                                && !DataDistance.isBeside(view, other, node))
                                .isPresent())
                .filter(other ->
                        stays(view, other).isEmpty()
                                && Eviction.of(view, List.of(pod, other), PodAction.STOP, now)
                                                .result()
                                        != EvictionResult.REFUSED
                                && goesHomeWith(view, pod, other, now)
                                && goesHomeWith(view, other, pod, now))
                .map(PodState::name)
                .min(Comparator.naturalOrder());
    }

    private static boolean goesHomeWith(
            ClusterView view, PodState pod, PodState other, Instant now) {
        return nextNode(view.apply(new Change.PodPut(Successor.of(view, other))), pod, now)
                .isPresent();
    }

    /** Whether Holdfast would place a pod's successor only with a label on its namespace. */
    static boolean needsLabel(ClusterView view, PodState pod) {
        return !isPlaced(view, pod)
                && PodLocality.mayHave(pod)
                && view.policiesOf(pod).isEmpty()
                && !pod.namespace().equals("kube-system")
                && view.ownLocality(pod.namespace()).isEmpty()
                && view.locality(pod.namespace()).orElse(DataLocality.Mode.Off)
                        == DataLocality.Mode.Off;
    }

    private static ClusterView labelled(ClusterView view, String namespace) {
        Change label = new Change.LocalityPut(namespace, Optional.of(DataLocality.Mode.Preferred));
        return view.shared(ClusterView.class, label, () -> view.apply(label));
    }

    /** Whether a policy or the label draws a pod to its copies. */
    static boolean isPlaced(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream()
                .flatMap(policy ->
                        policy.rolesOf(pod).stream().map(role -> policy.roles().get(role).role()))
                .findFirst()
                .map(role -> role.dataLocality().mode() != DataLocality.Mode.Off)
                .orElseGet(() ->
                        PodLocality.of(view, pod) != DataLocality.Mode.Off
                                && !StorkKey.NO_SCORES.isSet(view, pod));
    }

    private static Optional<Stays> stays(ClusterView view, PodState pod) {
        Recreation recreation = Recreation.of(view, pod);
        if (recreation != Recreation.AT_ONCE) {
            return Optional.of(recreation.needsNode() ? Stays.OPERATOR_AWAY : Stays.NO_CONTROLLER);
        }
        return switch (pod.owner().orElseThrow().kind()) {
            case "Job", "Workflow", "TaskRun" -> Optional.of(Stays.JOB);
            case "VirtualMachineInstance" -> Optional.of(Stays.MACHINE);
            default -> staysDespiteController(view, pod);
        };
    }

    private static Optional<Stays> staysDespiteController(ClusterView view, PodState pod) {
        List<DataVolume> volumes = DataVolume.allOf(view, pod);
        if (pod.has(PodTrait.FINITE_WORK)) {
            return Optional.of(Stays.BATCH);
        }
        // Longhorn throws such a copy away when the pod leaves.
        if (volumes.stream()
                .anyMatch(data ->
                        data.copies() instanceof Copies.Listed listed
                                && listed.has(pod.node().orElse(""), Copy.State.Rebuilding))) {
            return Optional.of(Stays.COPY_COMES);
        }
        if (volumes.stream().anyMatch(data -> data.goesWith(pod))) {
            return Optional.of(Stays.EPHEMERAL);
        }
        if (!VolumeInUse.sharers(view, pod).isEmpty()
                || volumes.stream()
                        .anyMatch(data ->
                                data.attracts()
                                        && view.usersOf(requireNonNull(data.volume()).name()).size()
                                                > 1)) {
            return Optional.of(Stays.SHARED);
        }
        if (!Schedulers.usualIn(view).willAskAbout(pod)) {
            return Optional.of(Stays.OTHER_SCHEDULER);
        }
        if (!isPlaced(view, pod)) {
            return Optional.of(Stays.OFF);
        }
        return view.schedulerState().isBroken() ? Optional.of(Stays.NOT_ASKED) : Optional.empty();
    }

    /**
     * Returns the nodes with a pod's copies that are open to its successor, and that its policies
     * allow. Without one, no restart helps. Unlike {@link #of}, this looks at no other node, and
     * not at the room.
     */
    static List<NodeState> nodesWithCopies(ClusterView view, PodState pod, Instant now) {
        NextNodes next = NextNodes.after(view, pod, now);
        return DataVolume.allOf(view, pod).stream()
                .flatMapToInt(data -> data.listedOn(view))
                .distinct()
                .mapToObj(view::node)
                .filter(Objects::nonNull)
                .filter(node ->
                        DataDistance.isBeside(view, pod, node)
                                && NodeFit.admits(view, next.pod(), node)
                                && next.refusal(node).isEmpty())
                .sorted(Comparator.comparing(NodeState::name))
                .toList();
    }

    /**
     * Whether a pod's successor may get a node with its copies. Among several such nodes,
     * kube-scheduler chooses by scores that Holdfast does not know.
     */
    static boolean mayGoTo(ClusterView view, PodState pod, String node, Instant now) {
        NodeFit room = new NodeFit(view);
        return PodPlaces.of(view, room, pod, now)
                .possible()
                .map(PodPlaces.OfNode::node)
                .anyMatch(one ->
                        one.name().equals(node)
                                && DataDistance.isBeside(view, pod, one)
                                && room.takes(pod, one));
    }

    /** Each of the best nodes must have the data: kube-scheduler may choose any of them. */
    private static Optional<String> nextNode(ClusterView view, PodState pod, Instant now) {
        NodeFit room = new NodeFit(view);
        List<NodeState> best =
                PodPlaces.of(view, room, pod, now).bestPossible(node -> room.takes(pod, node));
        return best.stream().allMatch(node -> DataDistance.isBeside(view, pod, node))
                ? best.stream().findFirst().map(NodeState::name)
                : Optional.empty();
    }
}
