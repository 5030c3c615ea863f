package dev.holdfast.operations.report;

import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.Member;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.reporters.link.DirectRoutes;
import dev.holdfast.reporters.run.Round;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * {@code holdfast report --once}: asks each database one time, stores the answers as DataReports
 * unless it is a dry run, and prints them.
 */
public record ReportOnce(ReportScope scope, PrintWriter out, PrintWriter err) {
    /**
     * Asks, writes and prints. Returns the exit code.
     *
     * @throws CommandFailed when the cluster cannot be read, or a report cannot be written
     */
    public int run(OutputFormat format, boolean dryRun) throws CommandFailed {
        List<String> unwritten = new CopyOnWriteArrayList<>();
        List<DataReport> reports;
        try (KubernetesClient client = scope.cluster().client(1)) {
            ClusterReports store = new ClusterReports(client, scope.namespace());
            Map<String, DataReport> earlier = new HashMap<>();
            if (!dryRun) {
                store.requireServed();
                store.existing().forEach(report -> earlier.put(report.key(), report));
            }
            Round round =
                    new Round(
                            new DirectRoutes(scope.hostNetwork()),
                            new ClusterSecrets(client, ReportScope.ACCOUNT),
                            InstantSource.system());
            reports =
                    SingleRound.ask(
                            SingleRound.targets(
                                    client,
                                    scope.namespace(),
                                    new DatabaseInventory(scope.presets())),
                            target -> {
                                DataReport report =
                                        round.ask(
                                                target,
                                                Optional.ofNullable(earlier.get(target.key())));
                                if (!dryRun) {
                                    write(store, report).ifPresent(unwritten::add);
                                }
                                return report;
                            });
        } catch (KubernetesClientException e) {
            throw scope.cluster().unavailable(e);
        } catch (IOException e) {
            throw CommandFailed.because(ExitCode.UNAVAILABLE, e);
        }
        print(reports, format);
        if (!unwritten.isEmpty()) {
            throw CommandFailed.ofLines(ExitCode.UNAVAILABLE, unwritten.stream().sorted().toList());
        }
        return exitCode(reports);
    }

    private static Optional<String> write(ClusterReports store, DataReport report) {
        try {
            store.write(report);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void print(List<DataReport> reports, OutputFormat format) {
        if (format == OutputFormat.table) {
            reports.forEach(report -> out.println(line(report)));
        } else {
            Map<String, Object> list = new LinkedHashMap<>();
            list.put("apiVersion", "v1");
            list.put("kind", "List");
            list.put("items", reports.stream().map(ReportDocument::write).toList());
            out.print(format.write(list));
        }
        out.flush();
    }

    private static String line(DataReport report) {
        List<Member> members = report.spec().members();
        return report.key()
                + ": "
                + report.spec()
                        .failure()
                        .map("not asked: "::concat)
                        .orElse(
                                "%d of %d members are current"
                                        .formatted(
                                                members.stream().filter(Member::current).count(),
                                                members.size()));
    }

    private int exitCode(List<DataReport> reports) {
        long failed = reports.stream().filter(it -> it.spec().failure().isPresent()).count();
        if (reports.isEmpty()) {
            err.printf(
                    "holdfast: warning: no database has a reporter that can ask it; annotate a StatefulSet with %s=SOFTWARE, such as etcd%n",
                    WellKnown.REPORTER);
        } else if (failed > 0) {
            err.printf("holdfast: %d of %d databases could not be asked%n", failed, reports.size());
        }
        err.flush();
        return failed > 0 ? ExitCode.CANNOT_TELL : ExitCode.OK;
    }
}
