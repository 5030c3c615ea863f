package dev.holdfast.eviction.storage;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.UnknownRemedies;
import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.eviction.members.MemberDisks;
import dev.holdfast.eviction.members.MembersProof;
import dev.holdfast.eviction.members.ProvingMembers;
import dev.holdfast.eviction.storage.ReplacedCopy.Clearance;
import dev.holdfast.eviction.volume.StorageDoubt;
import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.reason.FactRemedy;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.replica.ClaimOwner;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for everything on the disks of nodes that never come back. Each copy of a volume there
 * is a {@link ReplacedCopy}, and one without a clearance makes the answer unknown. For example, a
 * retained volume whose claim was deleted keeps the node with its only replica. The disk of a
 * database's member needs {@link ProvingMembers}. Making one looks at every volume and pod.
 */
final class ReplacedDisks {

    private final ClusterView view;
    private final NodeDisks disks;
    private final ReplacedImages images;
    private final NodeHostPaths hostPaths;
    private final Instant now;

    /** The Pending members with a hostPath, by the node that has their data. */
    private final Map<String, List<PodState>> waiting = new HashMap<>();

    ReplacedDisks(ClusterView view, Instant now) {
        this.view = view;
        this.now = now;
        this.disks = new NodeDisks(view);
        this.images = new ReplacedImages(view);
        this.hostPaths = new NodeHostPaths(view);
        view.forEachPod(pod ->
                DrainedPods.awaitedNode(view, pod)
                        .filter(_ -> MemberDisks.firstRoles(view, pod).findAny().isPresent())
                        .ifPresent(node ->
                                waiting.computeIfAbsent(node, _ -> new ArrayList<>()).add(pod)));
    }

    /**
     * Returns an entry for each copy on a node.
     *
     * @param replaced tests the names of all nodes that go
     */
    List<ReplacedCopy> copiesOn(String node, Predicate<String> replaced) {
        return disks.on(node).stream().map(volume -> copyOn(node, volume, replaced)).toList();
    }

    private ReplacedCopy copyOn(String node, VolumeState volume, Predicate<String> replaced) {
        return new ReplacedCopy(
                node,
                volume,
                Optional.ofNullable(view.claimOf(volume.name())),
                clearance(volume, replaced));
    }

    /** Returns an entry for each hostPath with data on a node. */
    List<ReplacedHostPath> hostPathsOn(String node, Predicate<String> replaced) {
        return hostPaths.on(node).stream()
                .flatMap(writer ->
                        writer.paths().stream()
                                .map(path ->
                                        new ReplacedHostPath(
                                                node,
                                                path,
                                                writer.key(),
                                                clearance(writer, path, replaced))))
                .distinct()
                .toList();
    }

    private Optional<Clearance> clearance(
            NodeHostPaths.Writer writer, String path, Predicate<String> replaced) {
        return writer.isGivenUp()
                ? Optional.of(new ReplacedCopy.LossAccepted())
                : writer.pod()
                        .filter(pod -> MemberDisks.firstRoles(view, pod).findAny().isPresent())
                        .flatMap(member -> ofMembers(List.of(member), Optional.of(path), replaced));
    }

    /** As {@link ReplacedImages#on}. */
    List<ReplacedImage> imagesOn(String node, Predicate<String> replaced) {
        return images.on(node, replaced);
    }

    /** Returns why a volume's copy may be destroyed, or empty if nothing says so. */
    private Optional<Clearance> clearance(VolumeState volume, Predicate<String> replaced) {
        if (isLeftToMembers(volume, replaced)) {
            return ofMembers(view.usersOf(volume.name()), Optional.empty(), replaced);
        }
        return stated(volume, replaced).filter(reason -> doubtOf(reason, volume).allowed());
    }

    /** Returns the reason that Kubernetes or the storage system gives, believable or not. */
    private Optional<Clearance> stated(VolumeState volume, Predicate<String> replaced) {
        return NodeDisks.whyNoData(view, volume)
                .<Clearance>map(fact -> fact)
                .or(() -> hostWithAllWrites(volume, replaced).map(ReplacedCopy.OtherCopy::new));
    }

    private EvictionAnswer doubtOf(Clearance reason, VolumeState volume) {
        if (reason instanceof ReplacedCopy.OtherCopy) {
            return StorageDoubt.ofCopies(view, volume);
        }
        return reason == ReplacedCopy.NoData.NEVER_WRITTEN
                ? StorageDoubt.ofUpdates(view, volume)
                : EvictionAnswer.ALLOWED;
    }

    /** Whether only members use a volume, and no copy of it stays. */
    private boolean isLeftToMembers(VolumeState volume, Predicate<String> replaced) {
        int members = losingMembers(volume, replaced).size();
        return members > 0 && members == view.usersOf(volume.name()).size();
    }

    /**
     * Returns why the data of some members may be destroyed, or empty if nothing says so.
     *
     * @param hostPath where the data is; empty for their claims
     */
    private Optional<Clearance> ofMembers(
            List<PodState> users, Optional<String> hostPath, Predicate<String> replaced) {
        if (users.stream().allMatch(this::isLossAccepted)) {
            return Optional.of(new ReplacedCopy.LossAccepted());
        }
        List<MembersProof.Proven> proofs = new ArrayList<>();
        for (PodState pod : users) {
            for (MembersProof proof :
                    isLossAccepted(pod)
                            ? List.<MembersProof>of()
                            : ProvingMembers.ofDisk(view, pod, hostPath, replaced, now)) {
                if (!(proof instanceof MembersProof.Proven proven)) {
                    return Optional.empty();
                }
                proofs.add(proven);
            }
        }
        MembersProof.Proven all = MembersProof.Proven.all(proofs);
        return Optional.of(
                new ReplacedCopy.OtherMembers(
                        all.members(), all.reported(), all.trusted(), all.trustedDatabases()));
    }

    private Optional<String> hostWithAllWrites(VolumeState volume, Predicate<String> replaced) {
        return volume.copies() instanceof Copies.Listed listed
                ? listed.proofWithout(view, replaced)
                : Optional.empty();
    }

    /** Returns the members that are known to lose their data with a volume, wherever they run. */
    private List<PodState> losingMembers(VolumeState volume, Predicate<String> replaced) {
        return NodeDisks.isUnlocated(volume)
                        || DataVolume.isEmpty(view, volume)
                        || hostWithAllWrites(volume, replaced).isPresent()
                ? List.of()
                : view.usersOf(volume.name()).stream()
                        .filter(pod -> isData(volume.name(), pod))
                        .toList();
    }

    private boolean isLossAccepted(PodState pod) {
        return view.facts(pod.namespace()).accepted().lossWithNode().contains(pod.name());
    }

    /**
     * Judges the destruction of the copies on one more node, but for those that are left to the
     * members of a database.
     *
     * @param replaced tests the names of all nodes that go
     * @param emptied gets the members that lose their data, wherever they run
     */
    EvictionAnswer lose(String node, Predicate<String> replaced, Consumer<PodState> emptied) {
        waiting.getOrDefault(node, List.of()).forEach(emptied);
        EvictionFindings findings = new EvictionFindings();
        findings.add(images.lose(node, replaced));

        for (VolumeState volume : disks.on(node)) {
            losingMembers(volume, replaced).forEach(emptied);
            if (isLeftToMembers(volume, replaced)) {
                warn(node, volume, findings);
                continue;
            }
            ReplacedCopy copy = copyOn(node, volume, replaced);
            if (!(copy.clearance().orElse(null) instanceof ReplacedCopy.NoData)) {
                warn(node, volume, findings);
            }
            if (copy.clearance().isEmpty()) {
                findings.add(
                        stated(volume, replaced)
                                .map(reason -> doubtOf(reason, volume))
                                .orElseGet(() -> unaccounted(copy)));
            }
        }
        return findings.answer();
    }

    /**
     * Returns unknown for each member's disk on a node whose data no other members prove, and for
     * each such hostPath. Ask this once the members may go, because a refusal of their eviction
     * says better what is missing. That judgement leaves out witnesses and members that seem new,
     * whose disks need the proof all the same.
     */
    EvictionAnswer ofMembersDisks(String node, Predicate<String> replaced) {
        EvictionFindings findings = new EvictionFindings();
        for (VolumeState volume : disks.on(node)) {
            if (isLeftToMembers(volume, replaced) && clearance(volume, replaced).isEmpty()) {
                findings.unknown(
                        "the data of %s would be lost with %s, and no other members prove that they have it"
                                .formatted(VolumeRepair.subject(view, volume.name()), node),
                        List.of(
                                new Remedy.InWords(
                                        "wait until the other members are Ready, or copy the data"),
                                new RiskRemedy.AcceptLossWithNode(
                                        view.usersOf(volume.name()).stream()
                                                .map(AcceptedPauses::nameForLoss)
                                                .distinct()
                                                .sorted()
                                                .toList())));
            }
        }
        for (NodeHostPaths.Writer writer : hostPaths.on(node)) {
            new HostPathText(view, writer, node)
                    .addTo(
                            findings,
                            writer.paths().stream()
                                    .filter(path -> clearance(writer, path, replaced).isEmpty())
                                    .toList());
        }
        view.listed()
                .all(ListedFact.UnlistedWorkloads.class)
                .forEach(kind ->
                        findings.unknown(
                                "whether a workload has left data in a hostPath is unknown: %s could not be listed"
                                        .formatted(kind.resource()),
                                List.of(
                                        new Remedy.InWords(
                                                "allow Holdfast to list %s in all namespaces"
                                                        .formatted(kind.resource())))));
        return findings.answer();
    }

    /** Warns that a copy must be rebuilt, and if it may have writes that no other copy has. */
    private void warn(String node, VolumeState volume, EvictionFindings findings) {
        if (volume.copies() instanceof Copies.Listed listed) {
            findings.lose(
                    "copies of volumes are lost, and the storage system must rebuild them before other nodes are drained");
            if (listed.hasUnknownCopyOn(node)
                    && listed.copies().stream()
                            .noneMatch(one -> one.node().equals(node) && one.past().wiped() > 0)) {
                findings.lose(
                        "the copy of %s on %s has an unknown state, and may have writes that no other copy has"
                                .formatted(VolumeRepair.subject(view, volume.name()), node));
            }
        }
    }

    /** Names a copy without a clearance, and the ways to give it one. */
    private EvictionAnswer unaccounted(ReplacedCopy copy) {
        VolumeState volume = copy.volume();
        String subject = VolumeRepair.subject(view, volume.name());
        if (volume.standsForUnreadVolumes() && volume.copies() instanceof Copies.Unknown unknown) {
            return EvictionAnswer.unknown(
                    "a storage system may keep volumes without a PersistentVolume on %s, and cannot be read (%s)"
                            .formatted(copy.node(), unknown.cause()),
                    List.of(new Remedy.InWords("let Holdfast read that storage system")));
        }
        if (volume.isUnlisted()) {
            return EvictionAnswer.unknown(
                    "the storage system does not say where the copies of %s are, so its data may be lost with %s"
                            .formatted(subject, copy.node()),
                    List.of(UnknownRemedies.readStorage(view, volume)));
        }
        if (NodeDisks.isUnlocated(volume)) {
            return EvictionAnswer.unknown(
                    "whether the data of %s would be lost with %s is unknown: nothing says which node has it"
                            .formatted(subject, copy.node()),
                    List.of(
                            new FactRemedy.DescribeStorage("PersistentVolume", volume.name()),
                            copyOrDelete(copy)));
        }
        Optional<String> awaited = awaitedPod(volume);
        if (awaited.isPresent()) {
            return EvictionAnswer.unknown(
                    "%s on %s belongs to %s, which its StatefulSet has not recreated yet"
                            .formatted(subject, copy.node(), awaited.get()),
                    List.of(new Remedy.WaitForNewPod(awaited.get())));
        }
        List<Remedy> remedies = new ArrayList<>();
        VolumeRepair.of(view, view.volume(volume.name()))
                .flatMap(repair -> repair.remedy(copy.node()))
                .ifPresent(remedies::add);
        if (remedies.isEmpty() || copy.claim().isEmpty()) {
            remedies.add(copyOrDelete(copy));
        }
        String lacking = volume.hasPersistentVolume() ? "known PVC" : "PersistentVolume";
        return EvictionAnswer.unknown(
                "the data of %s%s would be lost with %s, and nothing says that it exists elsewhere"
                        .formatted(
                                subject,
                                copy.claim().isPresent() ? "" : ", which has no " + lacking + ",",
                                copy.node()),
                remedies);
    }

    /**
     * Returns the name of the pod that a volume's StatefulSet wants, if that pod does not exist.
     */
    private Optional<String> awaitedPod(VolumeState volume) {
        return Optional.ofNullable(view.boundClaim(volume.name()))
                .filter(_ -> view.usersOf(volume.name()).isEmpty())
                .flatMap(claim -> ClaimOwner.of(view, claim.namespace(), claim.name()))
                .filter(ClaimOwner::isWanted)
                .map(owner -> owner.pod().name());
    }

    /** Returns the advice for data that exists nowhere else. */
    private Remedy copyOrDelete(ReplacedCopy copy) {
        if (copy.claim().isPresent()) {
            return new Remedy.InWords("copy the data, or delete the PVC if nobody needs it");
        }
        String what =
                copy.volume().hasPersistentVolume()
                        ? "the PersistentVolume"
                        : "the volume in its storage system";
        boolean alsoInStorage =
                copy.volume().hasPersistentVolume()
                        && VolumeRepair.of(view, view.volume(copy.volume().name())).isPresent();
        return new Remedy.InWords(
                "copy the data, or delete %s%s if nobody needs it"
                        .formatted(
                                what,
                                alsoInStorage ? " and the volume in its storage system" : ""));
    }

    /**
     * Returns unknown if a member's claim or volume was not read, because the volume may be on the
     * member's node.
     */
    EvictionAnswer ofUnreadVolumes(PodState member) {
        EvictionFindings findings = new EvictionFindings();
        for (DataVolume data : DataVolume.allOf(view, member)) {
            @Nullable String cause = data.unknownCause();
            if (cause != null && !data.goesWith(member) && data.volume() == null) {
                findings.unknown(
                        "whether the data of %s would be lost with its node is unknown: %s"
                                .formatted(member.key(), cause),
                        List.of());
            }
        }
        return findings.answer();
    }

    private boolean isData(String volume, PodState pod) {
        return MemberDisks.firstRoles(view, pod)
                .flatMap(role -> DataVolume.of(view, role, pod).stream())
                .anyMatch(data -> is(volume, data));
    }

    private static boolean is(String name, DataVolume data) {
        @Nullable VolumeState volume = data.volume();
        return volume != null && volume.name().equals(name);
    }
}
