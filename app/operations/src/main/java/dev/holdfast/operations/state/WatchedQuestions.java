package dev.holdfast.operations.state;

import dev.holdfast.cluster.live.CommandView;
import dev.holdfast.cluster.object.BudgetReader;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ResourceList;
import dev.holdfast.operations.QuestionsSource;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Gives a long-running command, such as {@code holdfast drain}, questions about the present state
 * of a watched cluster. Each call judges the view again, as a fresh list would be judged.
 *
 * @param options applies the command's options, such as {@code --policy}
 */
public record WatchedQuestions(
        CommandView view, List<Preset> presets, UnaryOperator<Situation> options, PrintWriter err)
        implements QuestionsSource.Watched {
    @Override
    public Questions questions() throws CommandFailed {
        return observed(view.diskImages()).questions(presets, options);
    }

    @Override
    public Questions unjudged() throws CommandFailed {
        return new Questions(options.apply(observed(List.of()).situation(presets)));
    }

    /**
     * Returns what the watches have now, and warns of what they could not deliver.
     *
     * @param listed facts that no watch delivers
     */
    private SituationInputs observed(List<ListedFact> listed) throws CommandFailed {
        DisruptionBudgets budgets = budgets();
        ClusterView seen = view.view();
        ListFaults faults = new ListFaults(seen, view.unreadable(), view.refused());
        faults.warn(err);
        Optional<String> unusable = faults.unusable();
        if (unusable.isPresent()) {
            throw new CommandFailed(ExitCode.CANNOT_TELL, unusable.get());
        }
        return new SituationInputs(
                listed.isEmpty() ? seen : seen.apply(new Change.ListedPut(listed)),
                new ResourceLister(view::objects, true).resources(),
                Instant.now(),
                true,
                faults.unread(),
                budgets.caughtUpWith(seen),
                NamespaceScope.ALL);
    }

    private DisruptionBudgets budgets() {
        return switch (view.objects(BudgetReader.RESOURCE, "")) {
            case ResourceList.Found(var objects) -> BudgetReader.among(objects);
            case ResourceList.Failed(String cause) -> throw new KubernetesClientException(cause);
            case ResourceList.Forbidden _, ResourceList.TooLarge _ ->
                    DisruptionBudgets.notRead("you may not list them");
        };
    }
}
