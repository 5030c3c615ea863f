package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.drain.DrainSteps;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.view.Unread;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The order in which {@code holdfast drain} takes nodes. It has the waves of {@code holdfast
 * waves}, followed by the nodes that may go only after {@link DrainSteps}, such as moving their
 * pods one at a time. Each of those is a wave of its own.
 *
 * @param steps the steps for those nodes, by node name
 * @param passing the names of the blocked nodes that may become free by waiting
 */
public record DrainPlan(Waves waves, Map<String, DrainSteps> steps, List<String> passing) {
    /**
     * Computes the plan.
     *
     * @param whole false if only the first wave matters, which saves the slow search for steps
     */
    public static DrainPlan of(
            Situation situation, Databases databases, WaveOptions options, boolean whole) {
        List<String> unknown = Unread.causes(situation.unreadOfAllNodes());
        WavePlanner planner = new WavePlanner(situation, databases, options);
        Waves now = planner.waves(unknown);
        List<Waves> parts = new ArrayList<>(List.of(now));
        List<Waves.Wave> all = new ArrayList<>(now.found());
        List<Waves.Blocked> blocked = new ArrayList<>();
        Map<String, DrainSteps> steps = new TreeMap<>();
        List<String> passing = new ArrayList<>();
        for (Waves.Blocked each : now.blocked()) {
            WaveBlocker last = each.blocker();
            if ((whole || all.isEmpty()) && !(last instanceof WaveBlocker.Degraded)) {
                DrainSteps its = planner.steps(each.node());
                if (!its.holds().isEmpty()) {
                    last = new WaveBlocker.Held(its.holds());
                } else if (its.changes().isEmpty()) {
                    last =
                            its.turns().refusals().stream()
                                    .<WaveBlocker>map(
                                            refusal -> new WaveBlocker.Data(refusal, false))
                                    .filter(WaveBlocker::passes)
                                    .findFirst()
                                    .orElse(last);
                } else {
                    Waves after =
                            Waves.of(
                                    situation.with(its.changes()),
                                    databases.with(its.changes()),
                                    options.only(each.node()),
                                    unknown);
                    if (after.blocked().isEmpty()) {
                        if (!all.isEmpty()) {
                            all.add(all.removeLast().before(last));
                        }
                        all.addAll(after.found());
                        parts.add(after);
                        steps.put(each.node(), its);
                        continue;
                    }
                    last = after.blocked().getFirst().blocker();
                }
            }
            blocked.add(new Waves.Blocked(each.node(), last));
            if (last.passes() || each.blocker().passes()) {
                passing.add(each.node());
            }
        }
        List<String> notes = new ArrayList<>(now.notes());
        steps.forEach((node, its) -> notes.add(its.how(node)));
        return new DrainPlan(
                new Waves(
                        options,
                        all,
                        blocked,
                        now.slower(),
                        unknown,
                        notes,
                        parts.stream()
                                .flatMap(part -> part.evidence().stream())
                                .reduce(Evidence::and)),
                steps,
                passing);
    }
}
