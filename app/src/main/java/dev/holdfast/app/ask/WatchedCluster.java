package dev.holdfast.app.ask;

import dev.holdfast.cluster.live.CommandView;
import dev.holdfast.cluster.object.BudgetReader;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ResourceList;
import dev.holdfast.operations.ClusterReader;
import dev.holdfast.presets.discovery.PresetMode;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.generate.UnreadSettings;
import dev.holdfast.presets.recognition.AutoscalerStatus;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Unread;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Judges a watched cluster as {@link RunningCluster} judges a listed one.
 *
 * @param options applies what the command's options change
 */
record WatchedCluster(
        CommandView view,
        List<Preset> presets,
        PresetMode mode,
        UnaryOperator<Situation> options,
        PrintWriter err)
        implements ClusterReader.Watched {
    @Override
    public Questions questions() throws CommandFailed {
        return questions(true);
    }

    @Override
    public Questions unjudged() throws CommandFailed {
        return questions(false);
    }

    private Questions questions(boolean judged) throws CommandFailed {
        DisruptionBudgets budgets = budgets();
        ClusterView seen = view.view();
        List<Unread> unread = RunningCluster.unread(seen, view.unreadable(), view.refused(), err);
        Optional<String> unusable = RunningCluster.unusable(seen, view.refused());
        if (unusable.isPresent()) {
            throw new CommandFailed(ExitCode.CANNOT_TELL, unusable.get());
        }
        ResourceLister lister = new ResourceLister(view::objects, true);
        ClusterView corrected = UnreadSettings.applied(seen, presets, lister);
        Function<List<Unread>, Questions> lacking =
                lacks ->
                        new Questions(
                                options.apply(
                                        new Situation(
                                                corrected,
                                                presets,
                                                lister,
                                                Instant.now(),
                                                true,
                                                lacks,
                                                budgets.caughtUpWith(seen),
                                                NamespaceScope.ALL,
                                                mode)));
        Questions questions = lacking.apply(unread);
        if (!judged) {
            return questions;
        }

        // Only judging tells which resources the presets read.
        var _ = questions.databases();
        var _ = AutoscalerStatus.in(lister);
        var _ = lister.finish();
        return lister.unread().isEmpty()
                ? questions
                : lacking.apply(Stream.concat(unread.stream(), lister.unread().stream()).toList());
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
