package dev.holdfast.app.ask;

import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.reason.Severity;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code holdfast lint}. */
@Command(
        name = "lint",
        header = "Check policies and reports",
        description =
                "Prints errors and warnings about policies and DataReports. Given a cluster, it also checks them against that cluster.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  holdfast lint  # the policies of your cluster",
            "  holdfast lint --policy policy.yaml cluster.yaml"
        },
        mixinStandardHelpOptions = true)
public final class LintCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Option(
            names = "--policy",
            paramLabel = "FILE|DIR",
            description =
                    "check only these policies or reports (default: those in the cluster or dump); may be repeated")
    private List<Path> policies = new ArrayList<>();

    @Option(
            names = "--state",
            paramLabel = "FILE|DIR",
            description = "a dump of the cluster to check them against; may be repeated")
    private List<Path> state = new ArrayList<>();

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE|DIR",
            description = "files with policies, reports, cluster objects, or all of these")
    private List<Path> files = new ArrayList<>();

    @Mixin private StateOptions options = new StateOptions();

    @Option(
            names = "--fail-on",
            defaultValue = "error",
            description =
                    "what makes the command exit with 1: error, warning (which includes errors) or none (default: error)")
    private FailOn failOn = FailOn.error;

    @Mixin private OutputOptions.Plain output = new OutputOptions.Plain();

    /** The answer for programs. */
    record Json(
            List<String> policies,
            List<Lint.Json> findings,
            Optional<List<String>> namespaces,
            Optional<List<String>> reports) {}

    /** What makes the command end with 1. */
    enum FailOn {
        error,
        warning,
        none
    }

    @Override
    public Integer call() throws CommandFailed {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        state.addAll(files);
        LintedPolicies linted = LintedPolicies.read(policies, state, options, err);
        Lint findings = linted.findings();
        if (output.forPrograms()) {
            out.print(
                    output.format()
                            .write(
                                    new Json(
                                            linted.names(),
                                            findings.json(),
                                            linted.coverage().namespaces(),
                                            Optional.of(List.copyOf(linted.reports().keySet()))
                                                    .filter(keys -> !keys.isEmpty()))));
            out.flush();
        } else {
            linted.coverage().note().ifPresent(out::println);
            print(out, linted.names().size(), linted.reports().size(), findings);
        }
        return exitCode(findings);
    }

    private int exitCode(Lint findings) {
        int errors = findings.count(Severity.Refused);
        int found =
                switch (failOn) {
                    case none -> 0;
                    case error -> errors;
                    case warning -> errors + findings.count(Severity.Warned) - oldNames(findings);
                };
        return found > 0 ? ExitCode.NO : ExitCode.OK;
    }

    /** These fail nothing: a pipeline that passed with a release must pass with the next one. */
    private static int oldNames(Lint findings) {
        return (int)
                findings.items().stream()
                        .filter(item -> item.finding().code().equals(PolicyCode.OLD_NAME.id()))
                        .count();
    }

    private static void print(PrintWriter out, int policies, int reports, Lint findings) {
        out.print(Colours.forTerminal(findings.lines()));
        out.println(
                "%s%s, %s, %s"
                        .formatted(
                                count(policies, "policy", "policies"),
                                reports == 0 ? "" : ", " + count(reports, "report", "reports"),
                                count(findings.count(Severity.Refused), "error", "errors"),
                                count(findings.count(Severity.Warned), "warning", "warnings")));
        out.flush();
    }

    private static String count(int count, String one, String many) {
        return count + " " + (count == 1 ? one : many);
    }
}
