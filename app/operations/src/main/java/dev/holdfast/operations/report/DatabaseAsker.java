package dev.holdfast.operations.report;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.config.Kubeconfig;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.report.DataReport;
import dev.holdfast.reporters.link.RoundLimits;
import dev.holdfast.reporters.run.Round;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The option {@code --ask} of commands such as {@code drain-check}. It asks the databases once,
 * through port-forwarding, which members hold current data, and adds the answers to the command's
 * view as DataReports. It writes nothing to the cluster.
 *
 * @param hostNetwork whether pods on the host's network may be asked
 * @param domain the cluster's DNS domain; empty for the usual one
 * @param secrets the Secrets that may be used although the database's pods do not mount them, as
 *     {@code namespace/name}
 */
public record DatabaseAsker(
        Kubeconfig cluster, boolean hostNetwork, Optional<String> domain, Set<String> secrets) {
    /**
     * No database is contacted after this time, so that the first report is still fresh when the
     * last one arrives.
     */
    private static final Duration LAST_START = Duration.ofSeconds(50);

    /**
     * Generous limits, because each connection goes through the API server, from a JVM that has
     * just started.
     */
    private static final RoundLimits LIMITS =
            new RoundLimits(
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(15),
                    Duration.ofSeconds(35),
                    RoundLimits.DEFAULT.bytes());

    /**
     * The situation with the reports of some databases, at the time when the last one came.
     *
     * @param concerned a database is asked if one of these pods is a member
     * @param err is told about each database that could not be asked
     * @throws CommandFailed when there is no credential
     */
    public Situation into(Situation situation, Collection<PodState> concerned, PrintWriter err)
            throws CommandFailed {
        List<Change> changes = new ArrayList<>();
        try (KubernetesClient client = cluster.client(1);
                PortForwards routes = new PortForwards(client, hostNetwork, domain)) {
            Round round =
                    new Round(
                            routes,
                            new ClusterSecrets(client, "your user"),
                            InstantSource.system(),
                            LIMITS);
            List<Target> targets = targets(client, situation, concerned, err);
            routes.refuseAfter(Instant.now().plus(LAST_START));
            for (DataReport report :
                    SingleRound.ask(targets, it -> ask(round, it, situation.view()))) {
                report.spec()
                        .failure()
                        .ifPresent(why -> warn(err, report.key() + " could not be asked: " + why));
                changes.add(new Change.ReportPut(new ReportState(report)));
            }
        }
        return situation.with(changes).at(Instant.now());
    }

    /** Finds the databases that have a reporter and one of the given pods as a member. */
    private List<Target> targets(
            KubernetesClient client,
            Situation situation,
            Collection<PodState> concerned,
            PrintWriter err) {
        Set<String> keys = concerned.stream().map(PodState::key).collect(Collectors.toSet());
        List<Target> all = new ArrayList<>();
        boolean complete = true;
        for (String namespace : namespaces(concerned)) {
            try {
                all.addAll(
                        SingleRound.targets(
                                client,
                                namespace,
                                new DatabaseInventory(situation.presets(), Optional.of(secrets))));
            } catch (KubernetesClientException e) {
                complete = false;
                warn(err, "no database in " + namespace + " could be asked: " + ApiErrors.of(e));
            }
        }
        List<Target> some =
                all.stream()
                        .filter(it ->
                                it.pods().stream()
                                        .map(pod -> it.namespace() + "/" + pod.name())
                                        .anyMatch(keys::contains))
                        .toList();
        if (some.isEmpty() && complete) {
            warn(
                    err,
                    "Holdfast does not know how to ask any of these databases; annotate a StatefulSet with %s=SOFTWARE, such as etcd"
                            .formatted(WellKnown.REPORTER));
        }
        return some;
    }

    private static Set<String> namespaces(Collection<PodState> pods) {
        return pods.stream()
                .map(PodState::namespace)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Asks one database. If that fails, what its stored report says against the members still
     * counts. A stored report of the same name about other pods is kept beside the new one.
     */
    static DataReport ask(Round round, Target target, ClusterView view) {
        Set<String> members = target.pods().stream().map(Pod::name).collect(Collectors.toSet());
        String name = target.name();
        @Nullable ReportState stored = view.report(target.namespace(), name);
        while (stored != null && namesOthers(stored.report(), members, view)) {
            name += ".asked";
            stored = view.report(target.namespace(), name);
        }
        DataReport asked = round.ask(target, Optional.ofNullable(stored).map(ReportState::report));
        return new DataReport(asked.namespace(), name, asked.spec());
    }

    private static boolean namesOthers(DataReport report, Set<String> members, ClusterView view) {
        return report.spec().members().stream()
                .anyMatch(it ->
                        !members.contains(it.pod())
                                && view.pod(report.namespace(), it.pod()) != null);
    }

    static void warn(PrintWriter err, String text) {
        err.println("holdfast: warning: " + Printable.escape(text));
        err.flush();
    }
}
