package dev.holdfast.whatif;

import dev.holdfast.fit.Obstacle;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.StuckMembers;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What is seen to keep a pod from starting now. It changes answers, and no placement.
 *
 * @param claim the one that it is about; else empty
 * @param subject the node or the pod in the way; else empty
 */
public record StartTrouble(Kind kind, PodState pod, String claim, String subject) {

    /** From the gravest. Up to {@link #UNBOUND}, the pod can start on no node. */
    public enum Kind {
        NO_COPY,
        DEAD_NODE,
        DELETED_NODE,
        UNBOUND,
        OLD_TEMPLATE,
        IN_USE,
        ATTACHED_ELSEWHERE,
        NO_STORAGE,
        NOT_ATTACHED,
        UNREADY
    }

    /** The gravest one. A pod that is Ready on a Ready node has none. */
    public static Optional<StartTrouble> of(ClusterView view, PodState pod, Instant now) {
        Optional<NodeState> node = pod.node().map(view::node).filter(NodeState::ready);
        if (pod.finished() || pod.isParked() || (pod.ready() && node.isPresent())) {
            return Optional.empty();
        }
        List<StartTrouble> all = new ArrayList<>();
        for (DataVolume data : DataVolume.allOf(view, pod)) {
            ofVolume(
                    view,
                    pod,
                    data,
                    (kind, subject) ->
                            all.add(new StartTrouble(kind, pod, data.mount().claim(), subject)));
        }
        if (hasOldTemplate(view, pod)) {
            all.add(new StartTrouble(Kind.OLD_TEMPLATE, pod, "", ""));
        }
        if (node.isPresent() && pod.starting()) {
            VolumeInUse.of(view, pod).stream()
                    .filter(used -> !used.node().equals(node.get()) && !used.user().starting())
                    .forEach(used ->
                            all.add(
                                    new StartTrouble(
                                            Kind.IN_USE, pod, used.claim(), used.user().name())));
            if (UsableNodes.lacksStorage(view, pod, node.get())) {
                all.add(new StartTrouble(Kind.NO_STORAGE, pod, "", node.get().name()));
            }
        }
        if (StuckMembers.isStuck(view, pod, now)) {
            all.add(new StartTrouble(Kind.UNREADY, pod, "", pod.node().orElseThrow()));
        }
        return all.stream().min(Comparator.comparing(StartTrouble::kind));
    }

    private static void ofVolume(
            ClusterView view, PodState pod, DataVolume data, BiConsumer<Kind, String> found) {
        @Nullable VolumeState volume = data.volume();
        if (data.unbound() && pod.attempted() && data.placedFirstBy(view) != null) {
            found.accept(Kind.UNBOUND, "");
        }
        if (volume == null) {
            return;
        }
        if (volume.copies() instanceof VolumeState.Copies.Listed listed
                && !volume.isUnused()
                && isOffline(view, listed)) {
            found.accept(Kind.NO_COPY, Wording.names(listed.withData().sorted().toList()));
        }
        List<ListedFact.Attachment> attachments =
                view.listed().about(ListedFact.Attachment.class, volume.name()).toList();
        attachments.stream()
                .filter(each ->
                        !each.attached()
                                && pod.starting()
                                && pod.node().equals(Optional.of(each.node())))
                .forEach(each -> found.accept(Kind.NOT_ATTACHED, each.node()));
        for (String holder : holders(view, data, volume, attachments)) {
            @Nullable NodeState node = view.node(holder);
            if (node == null) {
                found.accept(Kind.DELETED_NODE, holder);
            } else if (!node.ready() && !node.isOutOfService()) {
                found.accept(Kind.DEAD_NODE, holder);
            } else if (pod.starting() && !pod.node().equals(Optional.of(holder))) {
                found.accept(Kind.ATTACHED_ELSEWHERE, holder);
            }
        }
    }

    /** Too few copies may serve. One on a host outside the cluster, or in an unknown state, may. */
    private static boolean isOffline(ClusterView view, VolumeState.Copies.Listed listed) {
        List<VolumeState.Copy> up =
                listed.copies().stream()
                        .filter(copy ->
                                Optional.ofNullable(view.node(copy.node()))
                                        .map(NodeState::ready)
                                        .orElse(listed.traits().outside()))
                        .toList();
        long serving =
                up.stream()
                        .filter(copy ->
                                copy.serves() || copy.state() == VolumeState.Copy.State.Unknown)
                        .count();
        long votes =
                serving
                        + up.stream()
                                .filter(copy -> copy.state() == VolumeState.Copy.State.TieBreaker)
                                .count();
        return listed.withData().findAny().isPresent()
                && (serving == 0 || votes < listed.usable().of(Math.max(1, listed.wanted())));
    }

    /**
     * The nodes that keep a volume from all others. Where no VolumeAttachments were read, its pods
     * tell.
     */
    private static List<String> holders(
            ClusterView view,
            DataVolume data,
            VolumeState volume,
            List<ListedFact.Attachment> attachments) {
        if (!VolumeInUse.attachesToOneNode(view, data) || data.isOnOneNode()) {
            return List.of();
        }
        return view.listed().has(ListedFact.Attachment.class)
                ? attachments.stream()
                        .filter(ListedFact.Attachment::attached)
                        .map(ListedFact.Attachment::node)
                        .toList()
                : view.usersOf(volume.name()).stream()
                        .filter(user -> WhatIf.isOnDownNode(view, user))
                        .flatMap(user -> user.node().stream())
                        .toList();
    }

    /** A StatefulSet waits for a pod to be Ready before it replaces it. */
    private static boolean hasOldTemplate(ClusterView view, PodState pod) {
        String revision = pod.labels().getOrDefault("controller-revision-hash", "");
        return (pod.isPending() || pod.starting() || pod.past() == PodState.Past.NEVER_READY)
                && !pod.terminating()
                && !revision.isEmpty()
                && pod.isOwnedBy("StatefulSet")
                && view.listed()
                        .about(
                                ListedFact.SetStatus.class,
                                pod.namespace() + "/" + pod.owner().orElseThrow().name())
                        .anyMatch(set ->
                                !set.revision().isEmpty() && !set.revision().equals(revision));
    }

    /** What it has against every node; empty if another node may help. */
    public Optional<Obstacle> obstacle() {
        return kind.compareTo(Kind.UNBOUND) <= 0
                ? Optional.of(Obstacle.of(Obstacle.Kind.VolumeUnavailable, claim))
                : Optional.empty();
    }

    /** For people, as a clause that begins with the pod. */
    public String text() {
        String volume = "the volume of claim " + claim;
        return pod.key()
                + (obstacle().isPresent() ? " may run on no node: " : " does not start: ")
                + switch (kind) {
                    case NO_COPY ->
                            "too few current copies of %s are online. Its copies are on %s"
                                    .formatted(volume, subject);
                    case DEAD_NODE ->
                            "%s is still attached to %s, which is not Ready"
                                    .formatted(volume, subject);
                    case DELETED_NODE ->
                            "a VolumeAttachment keeps %s on %s, which was deleted"
                                    .formatted(volume, subject);
                    case UNBOUND ->
                            "claim %s has no volume yet, and its StorageClass does not wait for a pod"
                                    .formatted(claim);
                    case OLD_TEMPLATE ->
                            "its template is outdated, and a StatefulSet may wait for it to be Ready before it replaces it";
                    case IN_USE -> "pod %s uses %s on another node".formatted(subject, volume);
                    case ATTACHED_ELSEWHERE ->
                            "%s is still attached to %s".formatted(volume, subject);
                    case NO_STORAGE ->
                            "the CSI driver or the storage system of its volume does not serve on "
                                    + subject;
                    case NOT_ATTACHED -> "%s is not attached to %s yet".formatted(volume, subject);
                    case UNREADY ->
                            "it has not been Ready since %s, although its node %s is"
                                    .formatted(Instant.ofEpochSecond(pod.unreadySince()), subject);
                };
    }

    /** How it ends. */
    public ToDo toDo() {
        return switch (kind) {
            case NO_COPY ->
                    ToDo.of(
                            "bring back the nodes with its copies, or repair the volume in its storage system");
            case DEAD_NODE ->
                    ToDo.of(
                            "bring %s back; if it is gone, holdfast survive says whether to fence it"
                                    .formatted(subject));
            case DELETED_NODE ->
                    ToDo.of(
                            "make sure that the machine %s is off. Then detach the volume in its storage system, and delete that VolumeAttachment"
                                    .formatted(subject));
            case UNBOUND ->
                    ToDo.of(
                            "read in the claim's events why it gets no volume",
                            Kubectl.of(pod.namespace(), "describe", "pvc", claim));
            case OLD_TEMPLATE ->
                    ToDo.of(
                            "delete the pod, so that it is recreated from the new template",
                            Kubectl.of(pod.namespace(), "delete", "pod", pod.name()));
            case IN_USE -> ToDo.of(Obstacle.of(Obstacle.Kind.VolumeInUse, subject).fix(""));
            case NO_STORAGE -> ToDo.of("bring the storage system back on " + subject);
            case ATTACHED_ELSEWHERE, NOT_ATTACHED, UNREADY ->
                    ToDo.of(
                            "read in its events why",
                            Kubectl.of(pod.namespace(), "describe", "pod", pod.name()));
        };
    }

    /**
     * The pod whose nodes are of interest: that of the new template, if this one has an old one.
     */
    public PodState next(ClusterView view) {
        return pod.owner()
                .filter(_ -> kind == Kind.OLD_TEMPLATE)
                .map(owner -> view.owner(pod.namespace(), owner.name()))
                .map(set ->
                        pod.with(next -> {
                            next.needs = set.template().needs();
                            next.constraints = set.template().constraints();
                        }))
                .orElse(pod);
    }
}
