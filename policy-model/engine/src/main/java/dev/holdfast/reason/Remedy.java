package dev.holdfast.reason;

import dev.holdfast.policy.WellKnown;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What removes the cause of a refusal. Each kind holds the facts that are needed to do it, and
 * makes its sentence from them.
 */
public interface Remedy {
    /** A refusal must fit into an event, however large the database is. */
    int MOST_NAMES = 5;

    /** What to do, for people. */
    String action();

    /** The command that does it, ready for a shell; empty where none does. */
    default Optional<String> command() {
        return Optional.empty();
    }

    /** Both in one line. */
    default String text() {
        return action() + command().map(command -> ": " + command).orElse("");
    }

    /** Advice that no facts of the cluster go into. */
    record InWords(String action) implements Remedy {}

    /**
     * Members are down or missing.
     *
     * @param deadNodes those of their nodes that are not Ready; the members may then not come back
     *     by themselves
     */
    record WaitForMembers(List<String> members, List<String> deadNodes) implements Remedy {
        public WaitForMembers(List<String> members) {
            this(members, List.of());
        }

        @Override
        public String action() {
            return "wait until "
                    + subject(members, "is", "are")
                    + " back"
                    + (deadNodes.isEmpty()
                            ? ""
                            : "; that needs node "
                                    + names(deadNodes)
                                    + ", so bring it back, or fence or delete it as holdfast survive says");
        }
    }

    /** Members or databases say that something is wrong, although their pods may be Ready. */
    record WaitForHealth(List<String> names) implements Remedy {
        @Override
        public String action() {
            return "wait until "
                    + subject(names, "is", "are")
                    + " healthy; if that does not come, repair the database";
        }
    }

    /** Members are down, and the nodes that one of them can use are cordoned. */
    record UncordonFor(List<String> members, String node) implements Remedy {
        @Override
        public String action() {
            return new WaitForMembers(members).action()
                    + "; for that, "
                    + node
                    + " must take pods again";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.uncordon(node));
        }
    }

    /** Members have been Ready for less than {@code disruption.settle}. */
    record WaitToSettle(List<String> members) implements Remedy {
        @Override
        public String action() {
            return "wait until " + subject(members, "has", "have") + " settled";
        }
    }

    /** A report says that members are not current. */
    record WaitToCatchUp(List<String> members) implements Remedy {
        @Override
        public String action() {
            return "wait until " + subject(members, "has", "have") + " caught up";
        }
    }

    /**
     * A report is out of date.
     *
     * @param about the members that have restarted since, or the group that it may be wrong about
     */
    record WaitForReport(String namespace, String report, List<String> about) implements Remedy {
        @Override
        public String action() {
            return "wait for a newer report about %s, or delete report %s/%s if nothing writes it any more"
                    .formatted(names(about), namespace, report);
        }
    }

    /**
     * A database may work although its replies cannot be judged. The annotation goes with the pod.
     */
    record StopReport(String namespace, String pod) implements Remedy {
        @Override
        public String action() {
            return "if you know that the database works, stop its report and wait 90 seconds";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(
                    Kubectl.of(namespace, "annotate", "pod", pod)
                            + " --overwrite "
                            + WellKnown.REPORTER
                            + "="
                            + WellKnown.NO_REPORTER);
        }
    }

    /** A database counts voters that are none of its pods, and so count as down. */
    record AccountForVoters(List<String> names) implements Remedy {
        @Override
        public String action() {
            return "start %s, or remove what is gone for good; if it runs outside these nodes and zones, count it with replication.external in a policy"
                    .formatted(Remedy.names(names));
        }
    }

    /** A policy requires a report, and there is no fresh one. */
    record RenewReport(String namespace) implements Remedy {
        @Override
        public String action() {
            return "start or fix what writes the report, and see whether it is fresh";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.reports(namespace));
        }
    }

    /** The volumes of members lack current copies, or their storage system does not know. */
    record WaitForCopies(List<String> members) implements Remedy {
        @Override
        public String action() {
            return "wait until the storage system reports enough current copies for "
                    + names(members);
        }
    }

    /** A request to the API server failed. */
    record ReadAgain() implements Remedy {
        @Override
        public String action() {
            return "ask again; if that goes on, check the API server and the conversion webhook of that resource";
        }
    }

    /** The kubelets of nodes do not renew their Leases. */
    record WaitForNodes(List<String> nodes) implements Remedy {
        @Override
        public String action() {
            return "wait until the kubelet on " + names(nodes) + " is back";
        }
    }

    /**
     * Other members of a StatefulSet are to be parked.
     *
     * @param ordinals those that stay away afterwards; may be none
     * @param running the members that are to run
     */
    record ParkOnly(
            String namespace, String statefulSet, List<Integer> ordinals, List<String> running)
            implements Remedy {
        @Override
        public String action() {
            return "let " + names(running) + " run";
        }

        @Override
        public Optional<String> command() {
            String list = ordinals.stream().map(String::valueOf).collect(Collectors.joining(","));
            return Optional.of(Kubectl.park(namespace, statefulSet, list));
        }
    }

    /** Members are parked. */
    record Unpark(String namespace, List<String> members) implements Remedy {
        @Override
        public String action() {
            return "let " + names(members) + " run";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(
                    members.stream()
                            .limit(MOST_NAMES)
                            .map(member -> HoldfastCommand.unpark(namespace, member))
                            .collect(Collectors.joining(" && ")));
        }
    }

    /** The disk of a pending member went with its node, and the others have its data. */
    record NewClaims(String namespace, String member) implements Remedy {
        @Override
        public String action() {
            return "if the node with its disk is gone for good, let %s start empty"
                    .formatted(member);
        }

        @Override
        public Optional<String> command() {
            return Optional.of(HoldfastCommand.move(namespace, member));
        }
    }

    /**
     * Only their claims tell of members.
     *
     * @param scaledAway whether their StatefulSet does not want them any more, so that waiting is
     *     no use
     */
    record OnlyClaims(List<String> members, List<String> claims, boolean scaledAway)
            implements Remedy {
        @Override
        public String action() {
            String delete = "delete the PVC %s, which cannot be undone".formatted(names(claims));
            return scaledAway
                    ? "a scale-down removed %s, and a PVC counts as a member; scale up again, or take the member out of the database and %s"
                            .formatted(names(members), delete)
                    : "%s; for a member that has left the database for good, %s"
                            .formatted(new WaitForMembers(members).action(), delete);
        }
    }

    /** A group has fewer members than the policy's factor. */
    record AddMembers(int count) implements Remedy {
        @Override
        public String action() {
            return count == 1
                    ? "bring back or add the missing member"
                    : "bring back or add the " + count + " missing members";
        }
    }

    /** A scale-down that is allowed, in place of the one that is not. */
    record ScaleInstead(String namespace, String statefulSet, int replicas) implements Remedy {
        @Override
        public String action() {
            return "take one replica from StatefulSet "
                    + statefulSet
                    + " instead, after its data was moved to others"
                    + Kubectl.OR_COMMIT;
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.scale(namespace, statefulSet, replicas));
        }
    }

    /** Members that are too many at once, although nobody else is down. */
    record OneAtATime(List<String> members) implements Remedy {
        @Override
        public String action() {
            return "evict " + names(members) + " one at a time, and wait until each is back";
        }
    }

    /** Neither a member nor a copy has another node to go to. */
    record OnlyNode() implements Remedy {
        @Override
        public String action() {
            return "add a node, because the cluster has no other; to restart this one, do that without a drain, and accept the outage";
        }
    }

    /** Members run on the node whose storage system's pod is to go. */
    record EvictFirst(String node, List<String> members) implements Remedy {
        @Override
        public String action() {
            return "move " + names(members) + " away from " + node + " first";
        }
    }

    /** Members need the copies of their volumes on a node. */
    record CopyVolumes(String node, List<String> members) implements Remedy {
        @Override
        public String action() {
            return "have the storage system copy the volumes of %s from %s to another node first"
                    .formatted(names(members), node);
        }
    }

    /** The data of a member goes with its pod. */
    record KeepDataOnClaim(String member) implements Remedy {
        @Override
        public String action() {
            return "the data of %s is deleted with its pod, so move it to a PVC that stays first"
                    .formatted(member);
        }
    }

    /** A StatefulSet has not yet recreated a pod, so nothing tells who else has its data. */
    record WaitForNewPod(String pod) implements Remedy {
        @Override
        public String action() {
            return "wait for the new pod " + pod;
        }
    }

    /**
     * A member's node is down, and the other members run without turning Ready. They may refuse to
     * take over because they lack its last writes.
     */
    record ReviveMember(String member, String node, List<String> others) implements Remedy {
        @Override
        public String action() {
            return "bring node %s back: %s, but may not turn Ready without %s. If its machine is gone, force a failover as the database's manual says, which loses the writes that only %3$s has"
                    .formatted(node, subject(others, "runs", "run"), member);
        }
    }

    /** Only one node can attach the volume of a member. */
    record MoveVolume(String member) implements Remedy {
        @Override
        public String action() {
            return "move the data of %s to a volume that another node can attach".formatted(member);
        }
    }

    /** A member could run on a node that is cordoned. */
    record Uncordon(String node) implements Remedy {
        @Override
        public String action() {
            return "let " + node + " take pods";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.uncordon(node));
        }
    }

    /** No other node fits a member. */
    record AddNode(String member) implements Remedy {
        @Override
        public String action() {
            return "add a node that %s may run on, and that can attach its volumes"
                    .formatted(member);
        }
    }

    /** A group cannot do without a member even while all others run. */
    record Grow() implements PolicyRemedy {
        @Override
        public String action() {
            return "add members and raise replication.factor, so that the others are a quorum";
        }
    }

    /** The goals of a role fail without a member even while all others run. */
    record KeepQuorumOnly(PolicyRole role) implements PolicyRemedy {
        @Override
        public String action() {
            return "add members and raise replication.factor; or, if the goals may fail for a short time, set disruption.keep to Quorum"
                    + role.orCommit();
        }

        @Override
        public Optional<String> command() {
            return role.patch("disruption/keep", "\"Quorum\"");
        }
    }

    /** A group has more members than its role's factor. */
    record RaiseFactor(PolicyRole role, int factor) implements PolicyRemedy {
        @Override
        public String action() {
            return "if all these members hold the same data, set replication.factor to "
                    + factor
                    + role.orCommit();
        }

        @Override
        public Optional<String> command() {
            return role.patch("replication/factor", String.valueOf(factor));
        }
    }

    /** The quorum of a storage system has no node to spare. */
    record AddStorageNode(String system) implements Remedy {
        @Override
        public String action() {
            return "bring back or add a storage node of " + system + " first";
        }
    }

    /** Kubernetes deletes the claims of the pods that a StatefulSet loses. */
    record RetainClaims(String namespace, String statefulSet) implements Remedy {
        @Override
        public String action() {
            return "set persistentVolumeClaimRetentionPolicy.whenScaled to Retain"
                    + Kubectl.OR_COMMIT;
        }

        @Override
        public Optional<String> command() {
            String patch =
                    "{\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenScaled\":\"Retain\"}}}";
            return Optional.of(
                    Kubectl.of(namespace, "patch", "statefulset", statefulSet)
                            + " -p "
                            + ShellCommand.of(patch));
        }
    }

    /** A person may let a pod go although its policy refuses. The date is GNU's. */
    record Exempt(String namespace, String pod) implements Remedy {
        static final String FOR_AN_HOUR =
                " --overwrite %s=$(date -u -d '+1 hour' +%%FT%%TZ) %s=REASON"
                        .formatted(WellKnown.MAY_GO_UNTIL, WellKnown.MAY_GO_BECAUSE);

        @Override
        public String action() {
            return "if you accept the outage, let " + pod + " go for the next hour";
        }

        @Override
        public Optional<String> command() {
            return Optional.of(Kubectl.of(namespace, "annotate", "pod", pod) + FOR_AN_HOUR);
        }
    }

    /**
     * One role of a policy.
     *
     * @param stored the name of the policy's object; empty if a file or a preset gave the policy
     * @param index in {@code spec.roles}
     */
    record PolicyRole(String namespace, Optional<String> stored, int index) {
        private String orCommit() {
            return stored.isPresent() ? Kubectl.OR_COMMIT : "";
        }

        /** The command that sets a field of this role to a JSON value. */
        private Optional<String> patch(String field, String value) {
            String patch =
                    "[{\"op\":\"add\",\"path\":\"/spec/roles/%d/%s\",\"value\":%s}]"
                            .formatted(index, field, value);
            return stored.map(name ->
                    Kubectl.of(namespace, "patch", "dpp", name)
                            + " --type=json -p "
                            + ShellCommand.of(patch));
        }
    }

    private static String subject(List<String> names, String one, String several) {
        return names(names) + " " + (names.size() == 1 ? one : several);
    }

    /** Some names for a sentence; at most {@link #MOST_NAMES} of them. */
    static String names(List<String> names) {
        if (names.size() > MOST_NAMES) {
            return String.join(", ", names.subList(0, MOST_NAMES))
                    + " and %d more".formatted(names.size() - MOST_NAMES);
        }
        return names.size() == 1
                ? names.getFirst()
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }

    /** Whether the obstacle may end without this remedy, or while a drain waits for it. */
    default boolean mayEndByItself() {
        return switch (this) {
            case OnlyClaims left -> !left.scaledAway();
            case StorageRemedy.OpenNode none -> none.closed().containsValue(NodeClosure.UNREADY);
            case WaitForMembers _,
                    WaitForNewPod _,
                    ReviveMember _,
                    WaitForHealth _,
                    WaitToSettle _,
                    WaitToCatchUp _,
                    WaitForReport _,
                    RenewReport _,
                    WaitForCopies _,
                    BudgetRemedy.AwaitDetach _,
                    StorageRemedy.AwaitMove _,
                    StorageRemedy.AwaitRebuild _,
                    StorageRemedy.RepairStorage _,
                    StorageRemedy.ChooseCopy _,
                    StorageRemedy.RestoreVolumes _,
                    StorageRemedy.DeleteLostCopy _,
                    StorageRemedy.DeleteWipedCopies _,
                    StorageRemedy.SkipDelay _,
                    StorageRemedy.CheckVolumes _,
                    WaitForNodes _,
                    ReadAgain _,
                    BudgetRemedy.AwaitRecovery _,
                    BudgetRemedy.WaitForBudget _ ->
                    true;
            default -> false;
        };
    }
}
