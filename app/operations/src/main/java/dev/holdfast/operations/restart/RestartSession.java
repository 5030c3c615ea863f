package dev.holdfast.operations.restart;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.live.CommandView;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.object.ListedFactReader;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.eviction.volume.WipedCopies;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.kube.ResourceList;
import dev.holdfast.operations.QuestionsSource;
import dev.holdfast.operations.Terminal;
import dev.holdfast.operations.drain.ApiDrainCluster;
import dev.holdfast.operations.drain.DrainCluster;
import dev.holdfast.operations.drain.DrainListener;
import dev.holdfast.operations.drain.DrainProgress;
import dev.holdfast.operations.drain.ParallelRequests;
import dev.holdfast.operations.drain.PatientApi;
import dev.holdfast.operations.drain.Warnings;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.facts.DrainConsent;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One invocation of {@code holdfast move --to-copies} in a running cluster. It prints a {@link
 * RestartPlan}, asks the user, takes the drain's Lease, and restarts the pods.
 *
 * @param client is not closed by this class
 * @param settings the installation's settings for locality
 * @param absence tells why Holdfast would not place a new pod now
 * @param timeout how long each pod may take to come back
 */
public record RestartSession(
        QuestionsSource reader,
        KubernetesClient client,
        List<Change> settings,
        Supplier<Optional<String>> absence,
        Duration timeout,
        PrintWriter out,
        PrintWriter err) {
    /** What the command does once it watches the cluster. It returns the exit code. */
    private interface Work {
        int in(DrainCluster cluster, RestartLock lock, DrainProgress progress)
                throws CommandFailed, Unanswerable;
    }

    /**
     * Prints the plan, asks, and carries it out. Returns the exit code.
     *
     * @param missed what the CronJob remembers
     */
    public int run(RestartPlan.Choice choice, MissedRestarts missed, boolean yes)
            throws CommandFailed, Unanswerable {
        return watching((cluster, lock, progress) -> {
            Questions first = cluster.look(pod -> choice.has(pod.key()));
            RestartPlan plan = RestartPlan.of(first, choice, absence.get(), missed);
            print(plan.text());
            if (!plan.steps().isEmpty()) {
                String pods = Wording.count(plan.steps().size(), "pod");
                if (!yes && !Terminal.agrees("this restarts " + pods, "Restart " + pods + "?")) {
                    throw new CommandFailed(ExitCode.NO, "you did not agree; no pod was evicted");
                }
                lock.acquire(progress);
                done(restarts(cluster, first, progress).run(plan), plan, progress);
            }
            return plan.exitCode();
        });
    }

    /**
     * Prints the plan and carries it out, as {@code --unattended} does. Returns the exit code.
     *
     * @param namespace Holdfast's own, where the {@link MissedRestarts} are stored
     */
    public int runUnattended(RestartPlan.Choice choice, String namespace)
            throws CommandFailed, Unanswerable {
        return watching((cluster, lock, progress) -> {
            // The lock comes first here: it also keeps two runs from overwriting what they
            // remember.
            if (!lock.acquireUnlessBusy(progress)) {
                return ExitCode.OK;
            }
            Questions first = cluster.look(pod -> choice.has(pod.key()));
            MissedRestarts missed =
                    new MissedRestarts(
                            new MissedRestartsConfigMap(client, namespace),
                            first.situation().view());
            RestartPlan plan = RestartPlan.unattended(first, choice, absence.get(), missed);
            print(plan.text());
            if (!plan.steps().isEmpty()) {
                done(
                        restarts(cluster, first, progress).runUnattended(plan, missed),
                        plan,
                        progress);
            }
            return plan.exitCode();
        });
    }

    private RestartsInTurn restarts(DrainCluster cluster, Questions first, DrainProgress progress) {
        return new RestartsInTurn(
                cluster, new ApiRestartedPods(client), first, progress, timeout, absence);
    }

    private void print(String text) {
        out.print(text);
        out.flush();
    }

    private static void done(int home, RestartPlan plan, DrainProgress progress) {
        progress.say(
                DrainProgress.Event.done,
                List.of(),
                "Done: %d of %s brought to a copy"
                        .formatted(home, Wording.count(plan.steps().size(), "pod")));
    }

    private int watching(Work work) throws CommandFailed, Unanswerable {
        Warnings warnings = new Warnings(err);
        DrainProgress progress = new DrainProgress(out, false, Instant::now);
        PatientApi api = new PatientApi(client, timeout, progress);
        DrainListener listener = new DrainListener();
        QuestionsSource.Watched watched = reader.watch(listener, DrainConsent.NONE, warnings.notes);
        try (CommandView view = watched.view();
                RestartLock lock = new RestartLock(api)) {
            // Without retries, so that the user learns at once if the cluster cannot be read.
            view.refresh();
            lock.requirePermissions();
            DrainCluster cluster =
                    new ApiDrainCluster(
                            api,
                            view,
                            listener,
                            about -> {
                                try {
                                    return completed(
                                            reader.asked(
                                                    watched.questions(), about, warnings.notes),
                                            about,
                                            view,
                                            lock);
                                } finally {
                                    warnings.say();
                                }
                            },
                            true);
            return work.in(cluster, lock, progress);
        } catch (KubernetesClientException e) {
            throw reader.kubeconfig().unavailable(e);
        } catch (InterruptedException _) {
            throw ParallelRequests.interrupted();
        }
    }

    /**
     * Adds what the watched view lacks: the locality labels of namespaces, the revisions of
     * StatefulSets, and the copies that drains have wiped.
     */
    private Questions completed(
            Questions state, Predicate<PodState> about, CommandView view, RestartLock lock)
            throws CommandFailed {
        List<Change> changes =
                new ArrayList<>(
                        List.copyOf(
                                WipedCopies.corrections(
                                        state.situation().view(), lock.wipedCopies())));
        if (view.objects(Kinds.NAMESPACE, "") instanceof ResourceList.Found(var namespaces)) {
            for (Map<?, ?> namespace : namespaces) {
                Field.root(namespace)
                        .at("metadata")
                        .at("labels")
                        .at(WellKnown.LOCALITY)
                        .nonEmptyText()
                        .ifPresent(label ->
                                changes.add(
                                        new Change.LocalityPut(
                                                ObjectId.of(namespace).name(),
                                                DataLocality.Mode.of(label)
                                                        .or(() ->
                                                                Optional.of(
                                                                        DataLocality.Mode.Off)))));
            }
        }
        changes.add(revisions(state.situation().view(), about));
        changes.addAll(settings);
        return state.supposing(changes);
    }

    /** Lists which revisions the successors of some pods would have. */
    private Change revisions(ClusterView view, Predicate<PodState> about) {
        Set<String> namespaces = new HashSet<>();
        view.forEachPod(pod -> {
            if (pod.isOwnedBy("StatefulSet") && about.test(pod)) {
                namespaces.add(pod.namespace());
            }
        });
        List<ListedFact> facts = new ArrayList<>();
        for (String namespace : namespaces.size() > 1 ? Set.of("") : namespaces) {
            ListRequest.of(Kinds.STATEFUL_SET, namespace)
                    .all(
                            client,
                            set ->
                                    ListedFactReader.read(ObjectId.of(set), set)
                                            .ifPresent(facts::add));
        }
        return new Change.ListedPut(facts);
    }
}
