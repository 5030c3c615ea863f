package dev.holdfast.reason;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.WellKnown;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What to do about the copies of volumes. A {@code subject} is a volume for people, such as {@code
 * claim db/data}.
 */
public sealed interface StorageRemedy extends Remedy {
    /** Pods are Ready although their volumes seem unusable. */
    record CheckVolumes(List<String> pods) implements StorageRemedy {
        @Override
        public String action() {
            return "check the volumes of %s, which seem unusable under a Ready pod; delete a pod that hangs, so that it counts as down"
                    .formatted(Remedy.names(pods));
        }
    }

    /** The storage system was asked to move the copies that pods need on a node. */
    record AwaitMove(String node, List<String> pods) implements StorageRemedy {
        @Override
        public String action() {
            return "wait until the storage system has moved the volumes of %s from %s; for that, another node must take copies"
                    .formatted(Remedy.names(pods), node);
        }
    }

    /** The storage system is set to move the last copies from a cordoned node. */
    record CordonToMove(String system, String node) implements StorageRemedy {
        @Override
        public String action() {
            return "cordon %s and wait until %s has moved the last copies from it, as holdfast drain does"
                    .formatted(node, system);
        }

        @Override
        public Optional<String> command() {
            return Optional.of(ShellCommand.of("kubectl", "cordon", node));
        }
    }

    /**
     * Only a drain knows that a copy is lost. The command is for a node whose disks were kept after
     * all.
     */
    record AwaitRebuild(String subject, String node, long wiped, Optional<NoRebuild> obstacle)
            implements StorageRemedy {
        @Override
        public String action() {
            return "the copy of %s on %s counts as lost, because holdfast drain has replaced that node; %s. Only if you know that all copies on %s have their data, vouch for them"
                    .formatted(
                            subject,
                            node,
                            obstacle.map(it -> it.cause() + ", so " + it.action())
                                    .orElse("wait until it is rebuilt"),
                            node);
        }

        @Override
        public Optional<String> command() {
            return Optional.of(vouching(node, wiped));
        }

        /** The label speaks for one replacement only, so it may stay. */
        public static String vouching(String node, long wiped) {
            return ShellCommand.of(
                    "kubectl",
                    "label",
                    "--overwrite",
                    "node",
                    node,
                    WellKnown.COPIES_INTACT + "=" + wiped);
        }
    }

    /** A copy may be current, and its storage system cannot tell. */
    record RepairStorage(String system, String node, String subject) implements StorageRemedy {
        @Override
        public String action() {
            return "%s does not say whether the copy of %s on %s is current; wait, or check its pods and disks on that node"
                    .formatted(system, subject, node);
        }
    }

    /** The copies of a volume may differ, and only a person can say which one counts. */
    record ChooseCopy(String system, String node, String subject) implements StorageRemedy {
        @Override
        public String action() {
            return "the copy of %s on %s may have writes that no other copy has; let %s bring the copies in sync, or delete the copy that you do not need there"
                    .formatted(subject, node, system);
        }
    }

    /** Copies of a volume are on nodes that are being deleted, so they prove nothing. */
    record CopyToLastingNode(String subject, List<String> removed) implements StorageRemedy {
        @Override
        public String action() {
            return "the copy of %s on %s does not count, because that node is being removed or is out of service; give the volume a copy on a node that stays"
                    .formatted(subject, Remedy.names(removed));
        }
    }

    /** No copy of the volumes of some members has the newest data. */
    record RestoreVolumes(List<String> members) implements StorageRemedy {
        @Override
        public String action() {
            return "all copies of a volume of %s have failed; salvage one in the storage system, or replace the member as the database's manual says"
                    .formatted(Remedy.names(members));
        }
    }

    /** What keeps a storage system from rebuilding a copy. */
    sealed interface NoRebuild extends StorageRemedy {
        /** For people, as a clause. */
        String cause();
    }

    /**
     * A setting keeps the storage system from making any new copy of a volume.
     *
     * @param setting what messages call it
     */
    record SwitchRebuildsOn(String setting) implements NoRebuild {
        @Override
        public String cause() {
            return setting + " stops all rebuilds";
        }

        @Override
        public String action() {
            return "change that setting";
        }
    }

    /**
     * The volume is not attached.
     *
     * @param setting how to have it rebuilt all the same, as a clause
     */
    record RebuildDetached(String system, String setting, boolean hasClaim) implements NoRebuild {
        @Override
        public String cause() {
            return system + " rebuilds no detached volume";
        }

        @Override
        public String action() {
            return (hasClaim ? "start a pod with the PVC" : "attach the volume in " + system)
                    + ", or "
                    + setting;
        }
    }

    /**
     * The storage system counts the copy of a detached volume as good although its disk is lost.
     */
    record DeleteLostCopy(String system, String node, String subject) implements NoRebuild {
        @Override
        public String cause() {
            return "%s still counts the copy on %s".formatted(system, node);
        }

        @Override
        public String action() {
            return "delete the replica of %s on %s in %s, which then rebuilds it"
                    .formatted(subject, node, system);
        }
    }

    /**
     * The storage system takes copies for good ones although they may be empty. The wiped copies go
     * last, because they are what tells that the newer ones are in doubt.
     *
     * @param wiped the nodes whose copies a drain has wiped
     * @param newer the nodes whose copies were filled since then, or are being filled
     * @param hasOlder whether a copy from before the wipe is on a host that runs and stays
     * @param vouch for a volume without an older copy, the command that lets a newer one count
     */
    record DeleteWipedCopies(
            String system,
            String subject,
            List<String> wiped,
            List<String> newer,
            boolean hasOlder,
            Optional<String> vouch)
            implements NoRebuild {
        @Override
        public String cause() {
            if (wiped.isEmpty()) {
                return "%s may have rebuilt the copy on %s from a wiped one"
                        .formatted(system, Remedy.names(newer));
            }
            return "%s still counts the wiped copy on %s".formatted(system, Remedy.names(wiped))
                    + (newer.isEmpty()
                            ? ""
                            : ", and may have rebuilt the copy on %s from it"
                                    .formatted(Remedy.names(newer)));
        }

        @Override
        public String action() {
            if (!hasOlder) {
                return "delete no replica of %s, which may be empty. Bring back a node with a copy from before the wipe, or restore the volume from a backup"
                                .formatted(subject)
                        + (vouch.isPresent()
                                ? ". Only if you have checked that the newer copies have all data, vouch for them"
                                : "");
            }
            return (newer.isEmpty()
                            ? ""
                            : "stop the pods of the volume, so that no rebuild begins, and ")
                    + "delete the replica of %s on %s in %s, before the volume is attached again"
                            .formatted(
                                    subject,
                                    Stream.of(newer, wiped)
                                            .filter(nodes -> !nodes.isEmpty())
                                            .map(nodes -> String.join(" and ", nodes))
                                            .collect(Collectors.joining(" first, and then on ")),
                                    system);
        }

        @Override
        public Optional<String> command() {
            return vouch;
        }

        /** Returns the command for the copies on a node that were filled until some time. */
        public static String vouching(String node, long filled) {
            return ShellCommand.of(
                    "kubectl",
                    "label",
                    "--overwrite",
                    "node",
                    node,
                    WellKnown.COPIES_INTACT + "=" + WellKnown.FILLED_UNTIL + filled);
        }
    }

    /**
     * A drain has wiped every copy of a volume, and the storage system may still serve it empty.
     *
     * @param move the command that gives the volume's member a new claim, if it has a member
     */
    record LastCopyWiped(String subject, List<String> nodes, Optional<String> move)
            implements NoRebuild {
        @Override
        public String cause() {
            return "the last copy of %s was on %s, which a drain has replaced"
                    .formatted(subject, Remedy.names(nodes));
        }

        @Override
        public String action() {
            return move.isPresent()
                    ? "give its member a new PVC, so that it resyncs from the other members"
                    : "restore the volume from a backup, or delete it with its PVC to start empty";
        }

        @Override
        public Optional<String> command() {
            return move;
        }
    }

    /**
     * The storage system waits for a node that the cluster no longer has.
     *
     * @param setting how to shorten the wait, as a clause
     */
    record SkipDelay(String system, String node, String subject, String setting)
            implements NoRebuild {
        @Override
        public String cause() {
            return "%s delays the rebuild in case %s comes back".formatted(system, node);
        }

        @Override
        public String action() {
            return "wait, delete the replica of %s on %s in %s, or %s"
                    .formatted(subject, node, system, setting);
        }
    }

    /** A drain has wiped the disks of some nodes, and the storage system still calls them Ready. */
    record AddUnnoticedDisks(String system, List<String> nodes) implements NoRebuild {
        @Override
        public String cause() {
            return "a drain has wiped %s, which %s may not have noticed yet"
                    .formatted(String.join(", ", nodes), system);
        }

        @Override
        public String action() {
            return "remove the wiped disks of %s in %s and add them anew, unless that is done"
                    .formatted(String.join(", ", nodes), system);
        }
    }

    /**
     * The storage system uses wiped disks again only when they are removed and added anew.
     *
     * @param disks their names, by node
     * @param how absent if the storage system's command is not known
     */
    record AddDisksAnew(
            String system,
            String namespace,
            Map<String, List<String>> disks,
            Optional<StorageCommands> how)
            implements NoRebuild {

        @Override
        public String cause() {
            return system + " no longer uses a wiped disk";
        }

        @Override
        public String action() {
            List<String> names =
                    new TreeMap<>(disks)
                            .entrySet().stream()
                                    .flatMap(node ->
                                            node.getValue().stream()
                                                    .map(disk -> disk + " of " + node.getKey()))
                                    .toList();
            return "remove disk %s in %s and add it anew, unless it is only not mounted%s"
                    .formatted(
                            names.getFirst(),
                            system,
                            names.size() == 1
                                    ? ""
                                    : ". Then check again, because the same goes for "
                                            + Remedy.names(names.subList(1, names.size())));
        }

        /** Returns the command for the first disk. */
        @Override
        public Optional<String> command() {
            String node = Collections.min(disks.keySet());
            return how.map(
                    it -> it.addAnew(namespace, node, requireNonNull(disks.get(node)).getFirst()));
        }
    }

    /**
     * No node takes a copy.
     *
     * @param closed those that otherwise would
     */
    record OpenNode(String system, Map<String, NodeClosure> closed) implements NoRebuild {
        @Override
        public String cause() {
            return "no node can take the copy"
                    + (closed.isEmpty()
                            ? ""
                            : " ("
                                    + Remedy.names(
                                            new TreeMap<>(closed)
                                                    .entrySet().stream()
                                                            .map(node ->
                                                                    node.getKey()
                                                                            + switch (node
                                                                                    .getValue()) {
                                                                                case OFF ->
                                                                                        " has scheduling switched off in "
                                                                                                + system;
                                                                                case FULL ->
                                                                                        " has full disks";
                                                                                case BOOKED ->
                                                                                        " has allocated all its disk space";
                                                                                case UNREADY ->
                                                                                        " has no disk that is ready";
                                                                            })
                                                            .toList())
                                    + ")");
        }

        @Override
        public String action() {
            return "give %s a node that takes copies: add one, allow scheduling on one, or free up space on its disks"
                    .formatted(system);
        }
    }

    /** A setting of a volume ties it to the node of its only copy. */
    record Unpin(String subject, String system) implements StorageRemedy {
        @Override
        public String action() {
            return "%s attaches only beside a copy, and %s moves none by itself. If a setting such as dataLocality: strict-local causes that, stop the pod and change it on the detached volume. Otherwise migrate the volume"
                    .formatted(subject, system);
        }
    }
}
