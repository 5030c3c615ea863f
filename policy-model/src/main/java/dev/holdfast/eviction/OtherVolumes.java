package dev.holdfast.eviction;

import dev.holdfast.policy.Role;
import dev.holdfast.policy.Volume;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.Unread;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The volumes that are not the data of a policy's member, and the nodes that they cannot do
 * without. Nothing says that their data exists anywhere else, so each must keep its own copies.
 * Making one looks at every volume of the view, so the guard never does.
 */
final class OtherVolumes {
    private final ClusterView view;

    /** By the node whose copy they need, or may need. */
    private final Map<String, List<Used>> needing = new HashMap<>();

    /** By node, the names of all volumes that a file server there shares, those of members too. */
    private final Map<String, Set<String>> shares = new HashMap<>();

    /** Those that a pod uses and whose copies no storage system lists. */
    private final List<Used> unlisted = new ArrayList<>();

    /** By storage system with a quorum of its own, the first of its volumes that a pod uses. */
    private final Map<String, Used> onQuorum = new TreeMap<>();

    /**
     * @param name the volume for people, with its claim
     * @param pods those that use it, sorted
     */
    private record Used(VolumeState volume, String name, List<PodState> pods) {}

    OtherVolumes(ClusterView view, Consumer<Consumer<VolumeState>> volumes) {
        this.view = view;
        volumes.accept(volume -> add(DataVolume.placed(view, volume)));
        needing.values().forEach(some -> some.sort(Comparator.comparing(Used::name)));
        unlisted.sort(Comparator.comparing(Used::name));
    }

    private void add(VolumeState volume) {
        if (DataVolume.isEmpty(view, volume)) {
            return;
        }
        @Nullable StorageSystemState system = view.storageSystemOf(volume);
        if (system != null && !system.voters().isEmpty()) {
            uncovered(volume)
                    .filter(used -> !used.pods.isEmpty())
                    .ifPresent(used ->
                            onQuorum.merge(
                                    system.name(),
                                    used,
                                    BinaryOperator.minBy(Comparator.comparing(Used::name))));
        }
        if (volume.copies() instanceof Listed listed) {
            listed.traits()
                    .share()
                    .ifPresent(node ->
                            shares.computeIfAbsent(node, _ -> new TreeSet<>()).add(volume.name()));
            NeededCopies.needed(view, Volume.DEFAULT, listed, () -> view.usersOf(volume.name()))
                    .forEach(node ->
                            uncovered(volume)
                                    .ifPresent(
                                            needing.computeIfAbsent(node, _ -> new ArrayList<>())
                                                    ::add));
        } else if (volume.isUnlisted()) {
            uncovered(volume).filter(used -> !used.pods.isEmpty()).ifPresent(unlisted::add);
        }
    }

    /** Empty where {@link NeededCopies} has the volume. */
    private Optional<Used> uncovered(VolumeState volume) {
        @Nullable String key = view.claimOf(volume.name());
        if (key == null) {
            return Optional.of(new Used(volume, "volume " + volume.name(), List.of()));
        }
        String claim = key.substring(key.indexOf('/') + 1);
        List<PodState> pods = view.usersOf(volume.name());
        return !pods.isEmpty() && pods.stream().allMatch(pod -> isDataOf(pod, claim))
                ? Optional.empty()
                : Optional.of(new Used(volume, "the volume of claim " + key, pods));
    }

    private boolean isDataOf(PodState pod, String claim) {
        for (PolicyMembers policy : view.policiesOf(pod)) {
            List<Integer> roles = policy.rolesOf(pod);
            if (!roles.isEmpty()) {
                Role first = policy.roles().get(roles.getFirst()).role();
                if (DataVolume.of(view, first, pod).stream()
                        .anyMatch(data -> data.mount().claim().equals(claim))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether these volumes can do without their copies on a node. */
    EvictionAnswer without(String node, Predicate<VolumeState> concerned) {
        EvictionFindings findings = new EvictionFindings();
        for (Used used : needing.getOrDefault(node, List.of())) {
            if (concerned.test(used.volume)
                    && used.volume.copies() instanceof Listed listed
                    && !goesAnyway(used, node)) {
                judge(used, listed, node, findings);
            }
        }
        shares.getOrDefault(node, Set.of()).forEach(volume -> nameClients(volume, node, findings));
        for (Used used : onQuorum.values()) {
            if (concerned.test(used.volume)) {
                judgeVote(used, node, findings);
            }
        }
        unlisted.stream()
                .filter(used -> concerned.test(used.volume) && !goesAnyway(used, node))
                .filter(used ->
                        Optional.ofNullable(view.node(node))
                                .map(it -> it.mayHaveCopyOf(used.volume))
                                .orElse(true))
                .findFirst()
                .ifPresent(used ->
                        findings.unknown(
                                "the storage system does not say where the copies of %s are, which %s (%s)"
                                        .formatted(
                                                used.name,
                                                users(used),
                                                ((VolumeState.Copies.Unknown) used.volume.copies())
                                                        .cause()),
                                List.of(UnknownRemedies.readStorage(view, used.volume))));
        return findings.answer();
    }

    private void nameClients(String volume, String node, EvictionFindings findings) {
        List<String> clients = view.usersOf(volume).stream().map(PodState::key).toList();
        if (!clients.isEmpty()) {
            findings.lose(
                    "the file server of claim %s runs on %s, so the reads and writes of %s hang until it runs on another node"
                            .formatted(view.claimOf(volume), node, Wording.names(clients)));
        }
    }

    /** An ephemeral volume is deleted with the pod that is evicted. */
    private boolean goesAnyway(Used used, String node) {
        return !used.pods.isEmpty()
                && used.pods.stream()
                        .allMatch(pod ->
                                pod.node().equals(Optional.of(node))
                                        && !NodeDrain.leaves(pod)
                                        && DataVolume.allOf(view, pod).stream()
                                                .anyMatch(data ->
                                                        used.volume.equals(data.volume())
                                                                && data.goesWith(pod)));
    }

    private void judge(Used used, Listed listed, String node, EvictionFindings findings) {
        List<Copy> elsewhere =
                listed.copies().stream()
                        .filter(copy ->
                                !copy.node().equals(node)
                                        && copy.state() != Copy.State.Moving
                                        && (listed.runs(view, copy.node())
                                                || (listed.hasOutsideHosts(view)
                                                        && view.nodeId(copy.node()) < 0)))
                        .toList();
        long atBest =
                elsewhere.stream()
                        .filter(copy ->
                                copy.state() == Copy.State.Unknown
                                        || DataVolume.counts(Volume.DEFAULT, listed, copy))
                        .count();
        boolean contradicted =
                NeededCopies.isContradicted(view, Volume.DEFAULT, listed, used::pods);
        boolean certain =
                !contradicted
                        && (atBest < DataVolume.needed(Volume.DEFAULT, listed)
                                || elsewhere.stream()
                                        .noneMatch(copy ->
                                                copy.serves()
                                                        || listed.mayHaveCurrent(copy.node())))
                        && !listed.mayHaveCurrent(node);
        String copy =
                elsewhere.stream().anyMatch(other -> other.state() == Copy.State.Current)
                        ? "a copy that %s needs for its quorum".formatted(used.name)
                        : "the last current copy of " + used.name;
        String found =
                "%s %s %s, which %s"
                        .formatted(node, certain ? "has" : "may have", copy, users(used));
        List<String> pods = used.pods.stream().map(PodState::key).toList();
        if (pods.isEmpty()
                && certain
                && listed.runs(view, node)
                && listed.runs(view, listed.traits().writer())
                && !listed.traits().writer().isEmpty()) {
            Remedy remedy =
                    CopyMoves.remedy(
                            view,
                            node,
                            List.of(used.volume),
                            List.of(VolumeRepair.subject(view, used.volume.name())));
            if (seesUsers(used)) {
                findings.refused(ReasonCode.LAST_COPY, found, remedy);
            } else {
                findings.unknown(found, List.of(remedy));
            }
        } else if (pods.isEmpty()) {
            findings.lose(found);
        } else if (contradicted) {
            findings.unknown(found, List.of(new StorageRemedy.CheckVolumes(pods)));
        } else if (!listed.runs(view, node)) {
            findings.lose(found + "; the node is not Ready, so the volume is down already");
        } else if (certain) {
            findings.refused(ReasonCode.LAST_COPY, found, CopyMoves.remedy(view, node, used.pods));
        } else {
            findings.unknown(
                    found,
                    List.of(
                            new VolumeRepair(view, used.volume, listed)
                                    .remedy(node)
                                    .orElse(new Remedy.WaitForCopies(pods))));
        }
    }

    private void judgeVote(Used used, String node, EvictionFindings findings) {
        StorageSystemState system = Objects.requireNonNull(view.storageSystemOf(used.volume));
        if (!system.neededVoters(view).contains(node)) {
            return;
        }
        boolean certain =
                system.voters().stream()
                        .noneMatch(voter ->
                                voter.state() == StorageSystemState.Voter.State.Unknown
                                        || (view.nodeId(voter.node()) < 0 && !system.outside()));
        String found =
                "the quorum of %s %s %s. Without it %s is not served, which %s"
                        .formatted(
                                system.name(),
                                certain ? "needs" : "may need",
                                node,
                                used.name,
                                users(used));
        Remedy remedy = new Remedy.AddStorageNode(system.name());
        if (certain) {
            findings.refused(ReasonCode.LAST_COPY, found, remedy);
        } else {
            findings.unknown(found, List.of(remedy));
        }
    }

    /** A namespace that was not read may have a member that its database can spare. */
    private boolean seesUsers(Used used) {
        @Nullable String claim = view.claimOf(used.volume.name());
        return claim != null && Unread.hiding(Unread.about(claim, view.unread())).isEmpty();
    }

    private String users(Used used) {
        return switch (used.pods.size()) {
            case 0 ->
                    used.volume.copies() instanceof Listed listed
                                    && !listed.traits().writer().isEmpty()
                            ? "is attached to "
                                    + listed.traits().writer()
                                    + (seesUsers(used) ? " without a pod" : "")
                            : "no pod uses now";
            case 1 -> used.pods.getFirst().key() + " uses";
            default ->
                    "%s and %d more use"
                            .formatted(used.pods.getFirst().key(), used.pods.size() - 1);
        };
    }
}
