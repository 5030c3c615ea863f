package dev.holdfast.operations.drain;

import dev.holdfast.cluster.live.CommandView;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.dryrun.NodeChoice;
import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.eviction.members.MemberDisks;
import dev.holdfast.eviction.storage.NodeHostPaths;
import dev.holdfast.eviction.volume.WipedCopies;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.operations.QuestionsSource;
import dev.holdfast.operations.TrustedDatabases;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * One invocation of {@code holdfast drain}. It starts the watches, checks the user's permissions,
 * takes the Lease that keeps two drains apart, and runs a {@link Drain}. On Ctrl-C it prints which
 * nodes are still cordoned.
 */
public final class DrainSession {
    private final QuestionsSource reader;
    private final NodeChoice choice;
    private final DrainOptions options;
    private final TrustedDatabases trust;
    private final OutputFormat format;
    private final PrintWriter out;
    private final PrintWriter err;
    private final DrainProgress progress;
    private final Warnings warnings;

    public DrainSession(
            QuestionsSource reader,
            NodeChoice choice,
            DrainOptions options,
            TrustedDatabases trust,
            OutputFormat format,
            PrintWriter out,
            PrintWriter err) {
        this.reader = reader;
        this.choice = choice;
        this.options = options;
        this.trust = trust;
        this.format = format;
        this.out = out;
        this.err = err;
        this.warnings = new Warnings(err);
        this.progress = new DrainProgress(out, format == OutputFormat.json, Instant::now);
    }

    /** Prints what the drain would do, and returns the exit code. */
    public int dryRun() throws CommandFailed, Unanswerable {
        Questions read = trust.in(reader.read(err).accepting(options.consent()));
        DrainDryRun dryRun = new DrainDryRun(options, format, out, err);
        warnOfIdleConsent(read);
        if (!reader.isLive()) {
            List<String> chosen = choice.in(read.situation().view());
            return dryRun.print(
                    asked(read, PodState.onAnyOf(chosen), chosen, err),
                    chosen,
                    List.of(),
                    List.of(),
                    _ -> true);
        }
        try (KubernetesClient client = reader.kubeconfig().client(0);
                LeaseJournal journal =
                        new LeaseJournal(
                                new PatientApi(client, options.timeout(), progress),
                                options.run())) {
            DrainListener listed = new DrainListener();
            ListRequest.of(Kinds.NODE, "")
                    .all(client, node -> listed.node(ObjectId.of(node).name(), Optional.of(node)));
            DrainHistory history =
                    new DrainHistory(options, listed.nodes, journal.peek(), Instant.now());
            List<String> chosen = chosen(read, history);
            return dryRun.print(
                    new SilentNodeSearch(client, err)
                            .around(
                                    BegunNodes.withOwnCordons(
                                            asked(read, PodState.onAnyOf(chosen), chosen, err),
                                            options,
                                            listed.nodes.values()),
                                    chosen),
                    chosen,
                    chosen.stream().filter(history::isDone).toList(),
                    chosen.stream()
                            .filter(node -> !history.isDone(node))
                            .flatMap(node -> read.situation().view().podsOn(node).stream())
                            .toList(),
                    node ->
                            !Optional.ofNullable(listed.nodes.get(node))
                                    .map(DrainNode::hasOurCordon)
                                    .orElse(false));
        } catch (KubernetesClientException e) {
            throw reader.kubeconfig().unavailable(e);
        }
    }

    /** Drains the chosen nodes, and returns when all are done. */
    public void run(NodeRetirement.Factory retirement) throws CommandFailed, Unanswerable {
        DrainListener listener = new DrainListener();
        QuestionsSource.Watched watched = reader.watch(listener, options.consent(), warnings.notes);
        try (CommandView view = watched.view();
                KubernetesClient client = reader.kubeconfig().client(0)) {
            Questions read = first(watched);
            warnOfIdleConsent(read);
            PatientApi api = new PatientApi(client, options.timeout(), progress);
            try (LeaseJournal journal = new LeaseJournal(api, options.run())) {
                List<String> chosen =
                        chosen(
                                read,
                                new DrainHistory(options, Map.of(), journal.peek(), Instant.now()));
                DrainCluster cluster =
                        new ApiDrainCluster(
                                api,
                                view,
                                listener,
                                about -> asked(watched, about, chosen),
                                !options.replaces());
                NodeWrites marks = new NodeWrites(cluster, options);
                // Before the wait for the Lease: the user has not checked what another drain
                // wipes meanwhile.
                ClusterView first = read.situation().view();
                trust.startFrom(first.apply(WipedCopies.ofDisks(first, journal.peekWiped())));
                DrainContext context =
                        new DrainContext(
                                options,
                                cluster,
                                journal,
                                new NodeProcesses(options.command(), progress),
                                marks,
                                progress,
                                trust);
                NodeRetirement copies = retirement.create(context, api, view);
                if (options.replaces()) {
                    DrainPermissions.requireToReplace(
                            api,
                            namespaces(read, chosen),
                            DrainPermissions.toReplace(view, copies),
                            namespacesOfDisks(read, chosen),
                            progress);
                } else {
                    DrainPermissions.require(api, namespaces(read, chosen));
                }
                Thread farewell = new Thread(() -> interrupted(marks, journal));
                Runtime.getRuntime().addShutdownHook(farewell);
                try {
                    journal.acquire(options.timeout(), progress);
                    if (options.command().isEmpty() && !options.replaces()) {
                        progress.say(
                                Event.note,
                                List.of(),
                                "No command is given: each node is emptied, and then uncordoned");
                    }
                    new Drain(context, copies, chosen).run();
                } finally {
                    forget(farewell);
                }
            }
        }
    }

    /**
     * Warns about an {@code --accept-data-loss} or {@code --trust} that names nothing. It is no
     * error, since the pod may be gone after an earlier run.
     */
    private void warnOfIdleConsent(Questions read) {
        Set<String> idle = new TreeSet<>(options.lossOf());
        read.situation().view().forEachPod(pod -> idle.remove(AcceptedPauses.nameForLoss(pod)));
        idle.removeAll(NodeHostPaths.names(read.situation().view()));
        for (String name : idle) {
            err.println(
                    "holdfast: warning: --accept-data-loss %s accepts nothing; name a pod of a StatefulSet or an operator, a Deployment, or another workload with a hostPath"
                            .formatted(Printable.escape(name)));
        }
        trust.warnOfTypos(read, err);
    }

    /**
     * Returns the chosen nodes. When a drain is continued, nodes that it has replaced or relabelled
     * may be missing.
     */
    private List<String> chosen(Questions read, DrainHistory history) throws Unanswerable {
        ClusterView view = read.situation().view();
        return history.goesOn() || (options.replaces() && history.own().isPresent())
                ? choice.present(view)
                : choice.in(view);
    }

    /** Returns the namespaces of the pods that will be evicted. */
    private static Set<String> namespaces(Questions read, List<String> nodes) {
        Set<String> namespaces = new HashSet<>();
        Predicate<PodState> there = PodState.onAnyOf(nodes);
        read.situation()
                .view()
                .forEachPod(pod -> {
                    if (there.test(pod) && !DrainedPods.staysOnNode(pod)) {
                        namespaces.add(pod.namespace());
                    }
                });
        return namespaces;
    }

    /** Returns the namespaces of the members that have a disk on one of the nodes. */
    private static SortedSet<String> namespacesOfDisks(Questions read, List<String> nodes) {
        SortedSet<String> namespaces = new TreeSet<>();
        Set<String> replaced = Set.copyOf(nodes);
        ClusterView view = read.databases().view();
        view.forEachPod(pod -> {
            if (MemberDisks.nodesOf(view, pod).anyMatch(replaced::contains)) {
                namespaces.add(pod.namespace());
            }
        });
        return namespaces;
    }

    /** Reads the cluster without retries, so that the user learns at once if it cannot be read. */
    private Questions first(QuestionsSource.Watched watched) throws CommandFailed {
        try {
            watched.view().refresh();
            return watched.unjudged();
        } catch (KubernetesClientException e) {
            throw reader.kubeconfig().unavailable(e);
        } catch (InterruptedException _) {
            throw ParallelRequests.interrupted();
        } finally {
            warnings.say();
        }
    }

    private Questions asked(
            QuestionsSource.Watched watched, Predicate<PodState> about, List<String> chosen)
            throws CommandFailed {
        try {
            return asked(watched.questions(), about, chosen, warnings.notes);
        } finally {
            warnings.say();
        }
    }

    /**
     * Queries the databases that lose a disk. An evicted member has left its node, but its disk has
     * not.
     */
    private Questions asked(
            Questions read, Predicate<PodState> about, List<String> chosen, PrintWriter notes)
            throws CommandFailed {
        if (!options.replaces()) {
            return reader.asked(read, about, notes);
        }
        Set<String> replaced = Set.copyOf(chosen);
        return reader.asked(
                read,
                about,
                pod ->
                        MemberDisks.nodesOf(read.databases().view(), pod)
                                .filter(replaced::contains)
                                .anyMatch(node ->
                                        about.test(pod) || !pod.node().equals(Optional.of(node))),
                notes);
    }

    private void interrupted(NodeWrites marks, LeaseJournal journal) {
        marks.freeze();
        journal.close();
        err.println("holdfast: the drain was interrupted");
        marks.farewell().forEach(err::println);
        err.flush();
    }

    private static void forget(Thread hook) throws CommandFailed {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The process ends already, and the shutdown hook has the last word.
            PatientApi.sleep(Duration.ofMinutes(1));
        }
    }
}
