package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Whether a goal holds in a cluster where everything is known: every failure is tried. */
record Survival(Cluster cluster, Role role, List<Member> members, Set<String> gone) {

    /** A failure that breaks a goal, and which operations it loses. */
    record Breaking(List<String> values, List<String> lost) {}

    /**
     * The answer for one goal.
     *
     * @param margin the least over failures, groups and operations; negative if the goal fails
     * @param breaking the breaking failures of the fewest domain values
     */
    record Answer(int margin, List<Breaking> breaking) {
        boolean holds() {
            return margin >= 0;
        }
    }

    Answer of(Role.Goal goal) {
        int margin = margin(goal);
        return new Answer(margin, margin < 0 ? breaking(goal) : List.of());
    }

    /** The least margin over all failures, groups and operations. */
    int margin(Role.Goal goal) {
        List<List<Member>> groups = Groups.of(cluster, role, members);
        return Failure.exactly(cluster, goal.lose()).stream()
                .mapToInt(failure -> worst(groups, failure, goal).margin())
                .min()
                .orElseThrow();
    }

    private List<Breaking> breaking(Role.Goal goal) {
        List<List<Member>> groups = Groups.of(cluster, role, members);
        List<Breaking> breaking = new ArrayList<>();
        for (Failure failure : Failure.upTo(cluster, goal.lose())) {
            if (!breaking.isEmpty()
                    && failure.values().size() > breaking.getFirst().values().size()) {
                break;
            }
            Worst worst = worst(groups, failure, goal);
            if (worst.margin() < 0) {
                breaking.add(new Breaking(failure.values(), List.copyOf(worst.lost())));
            }
        }
        return breaking;
    }

    private record Worst(int margin, Set<String> lost) {}

    private Worst worst(List<List<Member>> groups, Failure failure, Role.Goal goal) {
        Outage outage = new Outage(cluster, role, members, failure.nodes(), gone);
        int worst = Integer.MAX_VALUE;
        Set<String> lost = new TreeSet<>();
        for (List<Member> group : groups) {
            Map<String, Integer> margins = outage.margins(group, goal.failover());
            for (String operation : goal.keep()) {
                int margin = margins.getOrDefault(operation, 0);
                worst = Math.min(worst, margin);
                if (margin < 0) {
                    lost.add(operation);
                }
            }
        }
        return new Worst(worst, lost);
    }
}
