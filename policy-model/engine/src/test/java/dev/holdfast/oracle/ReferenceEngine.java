package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** The reference model's answers; unknown is refused. */
final class ReferenceEngine implements Engine {

    @Override
    public List<GoalAnswer> goals(World world) {
        List<GoalAnswer> goals = new ArrayList<>();
        for (ReferenceModel.GoalAnswers goal : new ReferenceModel(world).goals()) {
            Result result = goal.result();
            int margin =
                    goal.answers().stream()
                            .map(Survival.Answer::margin)
                            .min(Comparator.naturalOrder())
                            .orElse(0);
            Survival.Breaking breaking =
                    result == Result.FAIL
                            ? goal.answers().getFirst().breaking().getFirst()
                            : new Survival.Breaking(List.of(), List.of());
            goals.add(
                    new GoalAnswer(
                            goal.role(),
                            goal.goal(),
                            result,
                            result == Result.UNKNOWN ? 0 : margin,
                            breaking.values(),
                            breaking.lost()));
        }
        return goals;
    }

    @Override
    public Set<String> allowedNodes(World world, String pod, boolean waited) {
        return new ReferenceModel(world).places(pod).allowed(waited);
    }

    @Override
    public boolean mayBeEvicted(World world, String pod) {
        return !new ReferenceModel(world).evictions(pod).contains(false);
    }

    @Override
    public boolean mayDrainStorageOn(World world, String node) {
        return !new ReferenceModel(world).storageEvictions(node).contains(false);
    }
}
