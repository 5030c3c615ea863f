package dev.holdfast.app.drain;

import dev.holdfast.app.ask.Inquiry;
import dev.holdfast.app.drain.Progress.Event;
import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.dryrun.Format;
import dev.holdfast.dryrun.NodeChoice;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.eviction.NodeDrain;
import dev.holdfast.eviction.Pauses;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * One call of the command: reads the cluster, checks what can be checked first, and wires the
 * drain.
 */
final class Session {
    private final Inquiry inquiry;
    private final NodeChoice choice;
    private final Options options;
    private final Format format;
    private final PrintWriter out;
    private final PrintWriter err;
    private final Progress progress;
    private final Set<String> warned = new HashSet<>();

    Session(
            Inquiry inquiry,
            NodeChoice choice,
            Options options,
            Format format,
            PrintWriter out,
            PrintWriter err) {
        this.inquiry = inquiry;
        this.choice = choice;
        this.options = options;
        this.format = format;
        this.out = out;
        this.err = err;
        this.progress = new Progress(out, format == Format.json, Instant::now);
    }

    int dryRun() throws CommandFailed, Unanswerable {
        DryRun dryRun = new DryRun(options, format, out, err);
        Questions read = inquiry.read(err);
        warnOfIdleConsent(read);
        if (!inquiry.isLive()) {
            List<String> chosen = choice.in(read.situation().view());
            return dryRun.print(
                    inquiry.asked(read, on(chosen), err), chosen, List.of(), List.of(), _ -> true);
        }
        try (KubernetesClient client = inquiry.kubeconfig().client(0);
                Watched watched = new Watched();
                LeaseJournal journal =
                        new LeaseJournal(
                                new Api(client, options.timeout(), progress), options.run())) {
            watched.list(client);
            History history = new History(options, watched.nodes(), journal.peek(), Instant.now());
            List<String> chosen = chosen(read, history);
            return dryRun.print(
                    inquiry.asked(read, on(chosen), err),
                    chosen,
                    chosen.stream().filter(history::isDone).toList(),
                    chosen.stream()
                            .filter(node -> !history.isDone(node))
                            .flatMap(node -> watched.pods(node).stream())
                            .toList(),
                    node ->
                            !Optional.ofNullable(watched.nodes().get(node))
                                    .map(Node::hasOurCordon)
                                    .orElse(false));
        } catch (KubernetesClientException e) {
            throw inquiry.kubeconfig().unavailable(e);
        }
    }

    void run() throws CommandFailed, Unanswerable {
        Questions read = read(_ -> false, false);
        warnOfIdleConsent(read);

        try (KubernetesClient client = inquiry.kubeconfig().client(0);
                Watched watched = new Watched()) {
            Api api = new Api(client, options.timeout(), progress);
            try (LeaseJournal journal = new LeaseJournal(api, options.run())) {
                List<String> chosen =
                        chosen(read, new History(options, Map.of(), journal.peek(), Instant.now()));
                Rights.require(api, namespaces(read, chosen));
                Cluster cluster =
                        new ApiCluster(
                                api, watched, about -> read(about, true), !options.replaces());
                Marks marks = new Marks(cluster, options);
                Thread farewell = new Thread(() -> interrupted(marks, journal));
                Runtime.getRuntime().addShutdownHook(farewell);
                try {
                    watched.watch(client, api);
                    journal.acquire(options.timeout(), progress);
                    if (options.command().isEmpty() && !options.replaces()) {
                        progress.say(
                                Event.note,
                                List.of(),
                                "No command is given: each node is emptied, and then uncordoned");
                    }
                    new Drain(
                                    new Context(
                                            options,
                                            cluster,
                                            journal,
                                            new Processes(options.command(), progress),
                                            marks,
                                            progress),
                                    chosen)
                            .run();
                } finally {
                    forget(farewell);
                }
            }
        }
    }

    /** No error: after a stop, such a pod may be gone. */
    private void warnOfIdleConsent(Questions read) {
        Set<String> idle = new TreeSet<>(options.lossOf());
        read.situation().view().forEachPod(pod -> idle.remove(Pauses.nameForLoss(pod)));
        for (String name : idle) {
            err.println(
                    "holdfast: warning: --accept-data-loss %s accepts nothing; name a pod of a StatefulSet or an operator, or a Deployment"
                            .formatted(Printable.escape(name)));
        }
        err.flush();
    }

    /** Nodes that a drain has replaced or relabelled are no mistake when it goes on. */
    private List<String> chosen(Questions read, History history) throws Unanswerable {
        ClusterView view = read.situation().view();
        return history.goesOn() || (options.replaces() && history.own().isPresent())
                ? choice.present(view)
                : choice.in(view);
    }

    private static Predicate<PodState> on(List<String> nodes) {
        Set<String> names = Set.copyOf(nodes);
        return pod -> pod.node().filter(names::contains).isPresent();
    }

    private static Set<String> namespaces(Questions read, List<String> nodes) {
        Set<String> namespaces = new HashSet<>();
        Predicate<PodState> there = on(nodes);
        read.situation()
                .view()
                .forEachPod(pod -> {
                    if (there.test(pod) && !NodeDrain.leaves(pod)) {
                        namespaces.add(pod.namespace());
                    }
                });
        return namespaces;
    }

    /** Says each warning once: the cluster is read many times. */
    private Questions read(Predicate<PodState> about, boolean asks) throws CommandFailed {
        StringWriter warnings = new StringWriter();
        try (PrintWriter notes = new PrintWriter(warnings)) {
            Questions read = inquiry.read(notes);
            return asks ? inquiry.asked(read, about, notes) : read;
        } finally {
            warnings.toString().lines().filter(warned::add).forEach(err::println);
            err.flush();
        }
    }

    private void interrupted(Marks marks, LeaseJournal journal) {
        marks.freeze();
        journal.close();
        err.println("holdfast: the drain was interrupted");
        Drain.farewell(marks, options).forEach(err::println);
        err.flush();
    }

    private static void forget(Thread hook) throws CommandFailed {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The process ends already, and the hook has the last word.
            Api.sleep(Duration.ofMinutes(1));
        }
    }
}
