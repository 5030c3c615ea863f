package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.PreparedWave;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.waves.WaveBlocker;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.dryrun.waves.Waves;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.status.Wording;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.Unread;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes to take now.
 *
 * @param nodes empty when none can go
 * @param blocked by node, why it cannot go
 * @param passing those of them that waiting may help
 * @param held those of them that a PodDisruptionBudget keeps
 * @param prepared present if the node may go only after its cordon
 */
record NextWave(
        List<String> nodes,
        List<String> warnings,
        NavigableMap<String, String> blocked,
        List<String> passing,
        List<String> held,
        Optional<PreparedWave> prepared) {
    /** The engine's first wave among the nodes that the drain can bring back. */
    static NextWave of(DrainContext context, Questions state, List<String> remaining)
            throws CommandFailed {
        NavigableMap<String, String> blocked = new TreeMap<>();
        for (String node : remaining) {
            obstacle(context, state, node).ifPresent(why -> blocked.put(node, why));
        }
        List<String> free = remaining.stream().filter(node -> !blocked.containsKey(node)).toList();
        if (free.isEmpty()) {
            return new NextWave(
                    List.of(), List.of(), blocked, List.of(), List.of(), Optional.empty());
        }
        List<Unread> unread = state.situation().unreadOfAllNodes();
        if (!unread.isEmpty() && unread.stream().allMatch(Unread::passing)) {
            free.forEach(node -> blocked.put(node, String.join(", ", Unread.causes(unread))));
            return new NextWave(List.of(), List.of(), blocked, free, List.of(), Optional.empty());
        }
        Waves waves = asItIs(state, free, context.options(), false);
        if (!waves.unknown().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.CANNOT_TELL,
                    "whether a node may go is unknown: " + String.join(", ", waves.unknown()));
        }
        waves.blocked().forEach(each -> blocked.put(each.node(), text(each.blocker())));
        Optional<Waves.Wave> first = waves.waves().stream().findFirst();
        List<String> passing = new ArrayList<>();
        List<String> held = new ArrayList<>();
        for (Waves.Blocked each : first.isPresent() ? List.<Waves.Blocked>of() : waves.blocked()) {
            PreparedWave prepared =
                    PreparedWave.of(state, each.node(), context.options().replaces());
            if (prepared.wave().isPresent()) {
                return new NextWave(
                        List.of(each.node()),
                        prepared.wave().get().waves().getFirst().warnings(),
                        blocked,
                        List.of(),
                        List.of(),
                        Optional.of(prepared));
            }
            WaveBlocker last = prepared.blocker().orElse(each.blocker());
            blocked.put(each.node(), text(last));
            if (last.passes() || each.blocker().passes()) {
                passing.add(each.node());
            }
            if (last instanceof WaveBlocker.Held) {
                held.add(each.node());
            }
        }
        return new NextWave(
                first.map(Waves.Wave::nodes).orElse(List.of()),
                first.map(Waves.Wave::warnings).orElse(List.of()),
                blocked,
                passing,
                held,
                Optional.empty());
    }

    /** All waves of nodes that are there. Those that a cordon must prepare go last, and alone. */
    static Waves plan(Questions state, List<String> nodes, DrainOptions options, boolean advises) {
        Waves now = asItIs(state, nodes, options, advises);
        List<Waves.Wave> all = new ArrayList<>(now.found());
        List<Waves.Blocked> blocked = new ArrayList<>();
        List<String> notes = new ArrayList<>(now.notes());
        List<Evidence> evidence = new ArrayList<>(now.evidence().stream().toList());
        for (Waves.Blocked each : now.blocked()) {
            PreparedWave prepared = PreparedWave.of(state, each.node(), options.replaces());
            if (prepared.wave().isEmpty()) {
                blocked.add(
                        new Waves.Blocked(each.node(), prepared.blocker().orElse(each.blocker())));
                continue;
            }
            if (!all.isEmpty()) {
                all.add(all.removeLast().before(each.blocker()));
            }
            all.addAll(prepared.wave().get().found());
            prepared.wave().get().evidence().ifPresent(evidence::add);
            notes.add(prepared.how(each.node()));
        }
        return new Waves(
                now.options(),
                all,
                blocked,
                now.slower(),
                now.unknown(),
                notes,
                evidence.stream().reduce(Evidence::and));
    }

    private static Waves asItIs(
            Questions state, List<String> nodes, DrainOptions options, boolean advises) {
        try {
            return state.waves(new WaveOptions(nodes, options.max(), options.replaces(), advises));
        } catch (Unanswerable e) {
            throw new IllegalStateException(e);
        }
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
        List<String> lacking = KubectlFlags.lacking(cluster.pods(name), context.options());
        return lacking.isEmpty()
                ? stranding(state, name, context.options())
                : Optional.of(lacking.getFirst());
    }

    /** The drain would not uncordon such a node, so a member that needs it would stay down. */
    static Optional<String> stranding(Questions state, String name, DrainOptions options) {
        @Nullable NodeState node = state.situation().view().node(name);
        if (node == null || node.schedulable() || options.replaces()) {
            return Optional.empty();
        }
        return WaveApproval.check(state, List.of(name), false)
                .flatMap(DrainCheck::stranded)
                .filter(members -> !members.isEmpty())
                .map(members ->
                        "somebody else has cordoned it, and %s can run on no other node. If that is over, run: %s"
                                .formatted(Wording.names(members), Kubectl.uncordon(name)));
    }
}
