package dev.holdfast.controller.installation;

import dev.holdfast.controller.installation.InstallationFacts.MoveEntry;
import dev.holdfast.controller.installation.InstallationFacts.MoveList;
import dev.holdfast.controller.installation.InstallationFacts.Moves;
import dev.holdfast.controller.status.MoveNotes;
import dev.holdfast.move.Primaries;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.vendor.all.StorageOperators;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.replica.FollowingCopy;
import dev.holdfast.status.UnreadObjects;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.WayHome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Sorts the databases that miss a goal, and the remote pods, into those that Holdfast will move and
 * those that need a person. It looks at every pod.
 *
 * @param statuses the latest status of each policy, by its key
 */
record MoveLists(ClusterView view, Map<String, PolicyStatus> statuses, MoveNotes notes) {
    /** Keeps the ConfigMap small. Only so many entries are worded. */
    private static final int MOST = 20;

    /** Returns empty if both lists are. */
    Optional<Moves> all() {
        List<Supplier<MoveEntry>> planned = new ArrayList<>();
        List<Supplier<MoveEntry>> manual = new ArrayList<>();
        new TreeMap<>(statuses)
                .forEach((key, status) -> {
                    notes.of(key)
                            .filter(note -> note.planned().isPresent())
                            .ifPresent(note ->
                                    planned.add(() ->
                                            new MoveEntry(key, note.message(), List.of(), false)));
                    view.policy(key)
                            .filter(policy ->
                                    policy.members().size() > 1
                                            && isBadlyPlaced(status)
                                            && !notes.plansForGoal(key))
                            .ifPresent(policy -> manual.add(() -> ofDatabase(policy, status)));
                });
        SortedMap<String, PodState> remote = new TreeMap<>();
        view.forEachPod(pod -> {
            if (notes.leavesRemote(view, pod)) {
                remote.put(pod.key(), pod);
            }
        });
        remote.values().forEach(pod -> manual.add(() -> ofPod(pod)));
        return planned.isEmpty() && manual.isEmpty()
                ? Optional.empty()
                : Optional.of(new Moves(list(planned), list(manual)));
    }

    private static MoveList list(List<Supplier<MoveEntry>> entries) {
        return new MoveList(
                entries.size(), entries.stream().limit(MOST).map(Supplier::get).toList());
    }

    /** No move repairs a member that is down. */
    private static boolean isBadlyPlaced(PolicyStatus status) {
        return status.state().equals(Optional.of(Result.FAIL))
                && status.roles().stream().allMatch(role -> role.ready().equals(role.expected()));
    }

    private MoveEntry ofDatabase(PolicyMembers policy, PolicyStatus status) {
        String key = policy.policy().key();
        Optional<MoveNotes.Note> note = notes.of(key).filter(its -> its.planned().isEmpty());
        String text =
                note.map(MoveNotes.Note::message)
                        .orElse(status.why().orElse("it misses a goal") + withoutMoves(policy));
        return new MoveEntry(
                key,
                text + lackingPermission(policy),
                List.of(
                        note.flatMap(MoveNotes.Note::command)
                                .orElse(HoldfastCommand.advise(policy.policy().namespace()))),
                false);
    }

    private MoveEntry ofPod(PodState pod) {
        Optional<PolicyMembers> database =
                view.policiesOf(pod).stream()
                        .filter(policy -> policy.members().size() > 1)
                        .findFirst();
        // Without a policy, only a label tells.
        boolean primary =
                Primaries.doubtAbout(view, pod).isPresent()
                        || (view.policiesOf(pod).isEmpty() && Primaries.isLabelled(pod));
        boolean hasWay = !WayHome.nodesWithCopies(view, pod, view.time()).isEmpty();
        boolean copyComes = !FollowingCopy.awaitedOn(view, pod, pod.node().orElseThrow()).isEmpty();
        String why;
        if (copyComes) {
            why = ", and its storage system has yet to bring a copy";
        } else if (primary) {
            why =
                    Primaries.isPrimary(view, pod)
                            ? ", and is the primary"
                            : ", and may be the primary";
        } else if (!hasWay) {
            why = ", and may run on no node with a copy";
        } else {
            why =
                    database.map(MoveLists::withoutMoves)
                            .orElse(", and a restart may cause downtime");
        }
        String restart = HoldfastCommand.moveToCopies(pod.namespace(), pod.name());
        boolean byRestart =
                hasWay
                        && !primary
                        && !copyComes
                        && database.filter(policy -> rulesOut(policy, restart)).isEmpty();
        List<String> commands =
                byRestart && database.isPresent()
                        ? List.of()
                        : StorageOperators.commandsToFollow(view, pod);
        if (commands.isEmpty()) {
            commands = List.of(byRestart ? restart : HoldfastCommand.locality(pod.namespace()));
        } else {
            why += ". Let its volume follow it";
        }
        return new MoveEntry(
                pod.key(),
                "it is remote" + why + database.map(this::lackingPermission).orElse(""),
                commands,
                byRestart);
    }

    /** Whether the leader has looked for a move to copies, and does not name this one. */
    private boolean rulesOut(PolicyMembers policy, String restart) {
        return policy.policy().generated()
                && policy.isEnforced()
                && notes.of(policy.policy().key())
                        .filter(note -> !note.command().equals(Optional.of(restart)))
                        .isPresent();
    }

    private static String withoutMoves(PolicyMembers policy) {
        if (!policy.isEnforced()) {
            return ". Its policy only warns";
        }
        if (policy.policy().spec().moveBack().isEmpty()) {
            return ". Its policy has no moveBack";
        }
        return ". Holdfast will not move it; see the condition %s of its policy"
                .formatted(MoveNotes.CONDITION);
    }

    private String lackingPermission(PolicyMembers policy) {
        String configMaps = PresetResources.Kind.CONFIG_MAP.resource();
        boolean guessed =
                policy.policy()
                        .generatedState()
                        .filter(state ->
                                state.guess().isPresent() && state.unread().contains(configMaps))
                        .isPresent();
        return guessed
                        || UnreadObjects.against(view, policy.members()).stream()
                                .anyMatch(unread -> unread.object().resource().equals(configMaps))
                ? ". Holdfast moves no member while it may not read the ConfigMaps: set the Helm value readConfigMaps: true"
                : "";
    }
}
