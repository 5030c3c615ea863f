package dev.holdfast.app.drain;

import static dev.holdfast.app.drain.Steps.names;

import dev.holdfast.app.drain.Progress.Event;
import dev.holdfast.app.drain.Step.Stage;
import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.dryrun.waves.Workloads;
import dev.holdfast.status.Wording;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Empties the nodes of a {@link Wave}, as far as the engine and the API server let their pods go.
 */
final class Evictions {

    private final Context context;
    private final Cluster cluster;
    private final Options options;
    private final Permit permit;
    private final LastPods lastPods;
    private final Steps steps;

    Evictions(Context context, Permit permit, Workloads workloads, Steps steps) {
        this.context = context;
        this.cluster = context.cluster();
        this.options = context.options();
        this.permit = permit;
        this.lastPods = new LastPods(cluster, workloads);
        this.steps = steps;
    }

    /** One round: evicts what is due, and marks the nodes that are empty. */
    void advance() throws CommandFailed {
        List<Occupant> due = new ArrayList<>();
        List<Step> empty = new ArrayList<>();
        List<Step> asking = new ArrayList<>();
        List<Step> evicting = steps.in(Stage.EVICTING);
        Map<String, List<Occupant>> pods = leaving(evicting);
        for (Step step : evicting) {
            List<Occupant> left = pods.getOrDefault(step.name, List.of());
            List<Occupant> staying =
                    left.stream()
                            .filter(pod -> !pod.terminating() && !step.evicted.contains(pod.uid()))
                            .toList();
            List<String> lacking = Occupant.lackingFlags(staying, options);
            if (left.isEmpty() || (staying.isEmpty() && step.isDeadAndReplaced())) {
                step.empties();
                empty.add(step);
            } else if (!lacking.isEmpty()) {
                steps.fail(lacking.getFirst());
            } else if (staying.isEmpty()) {
                step.obstacle = Optional.empty();
                steps.tell(
                        step,
                        "these pods are terminating: "
                                + Wording.names(left.stream().map(Occupant::key).sorted().toList())
                                + (cluster.nodes().getOrDefault(step.name, step.node).ready()
                                        ? ""
                                        : ". The node is not Ready, so no kubelet ends them. Repair it, leave it out, or give --replace"));
            } else if (!cluster.now().isBefore(step.nextEviction)) {
                due.addAll(staying);
                asking.add(step);
            }
        }
        context.progress().about(Event.evicted, names(empty), "Evicted the pods of %s");
        if (!due.isEmpty() && !steps.haveFailed()) {
            evict(asking, due);
        }
    }

    /** Only a list says that a node is empty: the watch may be behind. */
    private Map<String, List<Occupant>> leaving(List<Step> some) throws CommandFailed {
        Map<String, List<Occupant>> pods = new HashMap<>();
        some.forEach(step -> pods.put(step.name, step.leaving(cluster.pods(step.name))));
        List<Step> unsure =
                some.stream()
                        .filter(step -> pods.getOrDefault(step.name, List.of()).isEmpty())
                        .toList();
        AtOnce.each(unsure, step -> Map.entry(step.name, step.leaving(cluster.readPods(step.name))))
                .forEach(each -> pods.put(each.getKey(), each.getValue()));
        return pods;
    }

    private void evict(List<Step> asking, List<Occupant> all) throws CommandFailed {
        List<Occupant> kept =
                lastPods.among(
                        all,
                        steps.all().stream()
                                .flatMap(step -> step.evicted.stream())
                                .collect(Collectors.toSet()));
        List<Occupant> due = all.stream().filter(pod -> !kept.contains(pod)).toList();
        Optional<String> refusal =
                due.isEmpty() ? Optional.empty() : permit.refusal(steps.goingDown(), due);
        Map<String, Step> byName = new HashMap<>();
        for (Step step : asking) {
            byName.put(step.name, step);
            step.obstacle =
                    refusal.or(() ->
                            kept.stream()
                                    .filter(pod -> pod.node().equals(step.name))
                                    .findFirst()
                                    .map(LastPods::why));
        }
        if (refusal.isEmpty()) {
            List<Optional<String>> answers;
            try {
                answers = AtOnce.each(due, cluster::evict);
            } catch (CommandFailed e) {
                // The commands of other nodes must not be left behind half done.
                steps.fail(e);
                return;
            }
            for (int i = 0; i < due.size(); i++) {
                Occupant pod = due.get(i);
                Step step = Objects.requireNonNull(byName.get(pod.node()));
                if (answers.get(i).isEmpty()) {
                    step.evicted.add(pod.uid());
                } else if (step.obstacle.isEmpty()) {
                    step.obstacle = answers.get(i).map(why -> pod.key() + " may not go: " + why);
                }
            }
        }
        for (Step step : asking) {
            step.nextEviction = cluster.now().plus(context.retry(step.since));
            step.obstacle.ifPresent(why -> steps.tell(step, why));
            if (step.obstacle.isPresent() && context.isOver(step.since, context.grace())) {
                release(step);
            }
        }
    }

    /** The next pod may wait for a member that waits for this very node. */
    private void release(Step step) throws CommandFailed {
        if (!step.node.hold().members().isEmpty()) {
            step.node = context.marks().hold(step.name, List.of()).orElse(step.node);
        }
    }
}
