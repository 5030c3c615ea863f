package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.SilentNodeRule;
import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.drain.DrainSteps;
import dev.holdfast.dryrun.waves.DrainPlan;
import dev.holdfast.dryrun.waves.WaveBlocker;
import dev.holdfast.dryrun.waves.Waves;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.reason.RiskRemedy.TrustDatabase;
import dev.holdfast.status.Wording;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.Unread;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that a drain takes next, planned from the present state, and why the other nodes cannot
 * go now.
 *
 * @param nodes empty when none can go
 * @param blocked by node, the message that says why it cannot go
 * @param passing the blocked nodes that may become free by waiting
 * @param held the blocked nodes that a PodDisruptionBudget keeps, a copy that cannot be rebuilt
 *     elsewhere, or a query that has failed
 * @param unproven the reasons that block nodes, and that a person's check of a database removes
 * @param prepared present if the wave's single node may go only after some steps that follow its
 *     cordon
 */
record NextWave(
        List<String> nodes,
        List<String> warnings,
        NavigableMap<String, String> blocked,
        List<String> passing,
        List<String> held,
        List<Reason> unproven,
        Optional<DrainSteps> prepared) {
    /** Plans the first wave of the remaining nodes. */
    static NextWave of(DrainContext context, Questions state, List<String> remaining)
            throws CommandFailed {
        NavigableMap<String, String> blocked = new TreeMap<>();
        for (String node : remaining) {
            obstacle(context, state, node).ifPresent(why -> blocked.put(node, why));
        }
        List<String> free = remaining.stream().filter(node -> !blocked.containsKey(node)).toList();
        if (free.isEmpty()) {
            return new NextWave(
                    List.of(),
                    List.of(),
                    blocked,
                    List.of(),
                    List.of(),
                    List.of(),
                    Optional.empty());
        }
        List<Unread> unread = state.situation().unreadOfAllNodes();
        if (!unread.isEmpty() && unread.stream().allMatch(Unread::passing)) {
            free.forEach(node -> blocked.put(node, String.join(", ", Unread.causes(unread))));
            return new NextWave(
                    List.of(), List.of(), blocked, free, List.of(), List.of(), Optional.empty());
        }
        DrainPlan plan =
                DrainPlan.of(
                        state.situation(),
                        state.databases(),
                        context.options().ofWaves(free, false),
                        false);
        Waves waves = plan.waves();
        if (!waves.unknown().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.CANNOT_TELL,
                    "whether a node may be drained is unknown: "
                            + String.join(", ", waves.unknown()));
        }
        waves.blocked().forEach(each -> blocked.put(each.node(), text(each.blocker())));
        Optional<Waves.Wave> first = waves.waves().stream().findFirst();
        return new NextWave(
                first.map(Waves.Wave::nodes).orElse(List.of()),
                first.map(Waves.Wave::warnings).orElse(List.of()),
                blocked,
                plan.passing(),
                waves.blocked().stream()
                        .filter(each ->
                                each.blocker() instanceof WaveBlocker.Held
                                        || each.blocker() instanceof WaveBlocker.Degraded
                                        || TrustDatabase.among(each.blocker().remedies())
                                                .anyMatch(TrustDatabase::queryFailed))
                        .map(Waves.Blocked::node)
                        .toList(),
                waves.blocked().stream()
                        .flatMap(each -> unproven(each.blocker()).stream())
                        .toList(),
                first.map(wave -> plan.steps().get(wave.nodes().getFirst())));
    }

    /** Returns a node's reasons if trust removes them all, and otherwise none. */
    private static List<Reason> unproven(WaveBlocker blocker) {
        return blocker instanceof WaveBlocker.Data data
                        && data.answer().reasons().stream()
                                .allMatch(reason ->
                                        TrustDatabase.among(reason.remedies())
                                                .findAny()
                                                .isPresent())
                ? data.answer().reasons()
                : List.of();
    }

    /** Plans all waves of some existing nodes. */
    static Waves plan(Questions state, List<String> nodes, DrainOptions options, boolean advises) {
        return new SilentNodeRule(state)
                .waves(
                        nodes,
                        (seen, some) ->
                                DrainPlan.of(
                                                seen.situation(),
                                                seen.databases(),
                                                options.ofWaves(some, advises),
                                                true)
                                        .waves());
    }

    private static String text(WaveBlocker blocker) {
        List<Remedy> all = blocker.remedies();
        return String.join("; ", blocker.reasons())
                + Stream.concat(
                                all.stream().limit(1),
                                all.stream().filter(RiskRemedy.class::isInstance))
                        .distinct()
                        .map(remedy -> ". To do: " + remedy.text())
                        .collect(Collectors.joining());
    }

    private static Optional<String> obstacle(DrainContext context, Questions state, String name)
            throws CommandFailed {
        DrainCluster cluster = context.cluster();
        List<String> lacking =
                KubectlFlags.lacking(cluster.view(), cluster.pods(name), context.options());
        return lacking.isEmpty()
                ? stranding(state, name, context.options())
                : Optional.of(lacking.getFirst());
    }

    /**
     * Returns why a node that somebody else has cordoned cannot go. The drain would not uncordon
     * it, so a member that can run only there would stay down.
     */
    static Optional<String> stranding(Questions state, String name, DrainOptions options) {
        @Nullable NodeState node = state.situation().view().node(name);
        if (node == null || node.schedulable() || options.replaces()) {
            return Optional.empty();
        }
        return DrainCheck.ofNode(state.situation(), state.databases(), name)
                .stranded()
                .filter(members -> !members.isEmpty())
                .map(members ->
                        "somebody else has cordoned it, and %s can run on no other node. If that is over, run: %s"
                                .formatted(Wording.names(members), Kubectl.uncordon(name)));
    }
}
