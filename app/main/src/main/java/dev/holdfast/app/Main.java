package dev.holdfast.app;

import dev.holdfast.app.act.DrainCommand;
import dev.holdfast.app.act.MoveCommand;
import dev.holdfast.app.act.ParkCommand;
import dev.holdfast.app.act.UnparkCommand;
import dev.holdfast.app.ask.AdviseCommand;
import dev.holdfast.app.ask.DrainCheckCommand;
import dev.holdfast.app.ask.DumpCommand;
import dev.holdfast.app.ask.InitCommand;
import dev.holdfast.app.ask.LintCommand;
import dev.holdfast.app.ask.LocalityCommand;
import dev.holdfast.app.ask.PageCommand;
import dev.holdfast.app.ask.PlanCommand;
import dev.holdfast.app.ask.StatusCommand;
import dev.holdfast.app.ask.SurviveCommand;
import dev.holdfast.app.ask.WavesCommand;
import dev.holdfast.app.ask.WhyCommand;
import dev.holdfast.app.command.CertsCommand;
import dev.holdfast.app.command.CrdCommand;
import dev.holdfast.app.command.DemoCommand;
import dev.holdfast.app.command.ExplainCommand;
import dev.holdfast.app.command.SchedulerConfigCommand;
import dev.holdfast.app.command.ServeCommand;
import dev.holdfast.app.command.UninstalledHook;
import dev.holdfast.app.config.DurationSyntax;
import dev.holdfast.app.report.ReportCommand;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.presets.Presets;
import dev.holdfast.serving.log.LogQueue;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The process's entry. The only place that ends the process. */
@Command(
        name = "holdfast",
        description =
                "Schedules pods on nodes that have a replica of their volumes, and spreads a database's pods over nodes and zones.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  holdfast locality           # which pods are local, and which remote",
            "  holdfast plan -f FILE       # where the pods of a manifest would go",
            "  holdfast survive            # which failures your databases survive",
            "  holdfast page               # pods and databases in your browser",
            "  holdfast drain-check NODE   # may this node be drained now?",
            "  holdfast survive --help     # more about a command"
        },
        mixinStandardHelpOptions = true,
        versionProvider = Main.Version.class)
public final class Main implements Callable<Integer> {
    /** The commands that need the built-in presets and profiles. */
    private static final Set<String> JUDGING =
            Set.of(
                    "serve",
                    "survive",
                    "init",
                    "advise",
                    "plan",
                    "why",
                    "locality",
                    "drain-check",
                    "waves",
                    "drain",
                    "dump");

    @Spec private CommandSpec spec;

    /** Made by {@link #commandLine}. */
    Main() {}

    /** The commands. {@link GroupedHelp} has their order in the help. */
    private static List<Object> commands() {
        return List.of(
                new ServeCommand(),
                new ReportCommand(),
                new DemoCommand(),
                new SchedulerConfigCommand(),
                new CertsCommand(),
                new CrdCommand(),
                new SurviveCommand(),
                new PageCommand(),
                new InitCommand(),
                new AdviseCommand(),
                new PlanCommand(),
                new WhyCommand(),
                new LocalityCommand(),
                new StatusCommand(),
                new DrainCheckCommand(),
                new WavesCommand(),
                new MoveCommand(),
                new ParkCommand(),
                new UnparkCommand(),
                new DrainCommand(),
                new DumpCommand(),
                new LintCommand(),
                new ExplainCommand());
    }

    /**
     * The command line with its conventions for errors and exit codes.
     *
     * @param arguments what it will be asked; if they begin with a command it has only this one,
     *     since to look at all of them takes longer than most answers
     */
    public static CommandLine commandLine(String... arguments) {
        CommandLine line = new CommandLine(new Main());
        List<Object> all = commands();
        List<Object> meant =
                all.stream()
                        .filter(each ->
                                arguments.length > 0
                                        && each.getClass()
                                                .getAnnotation(Command.class)
                                                .name()
                                                .equals(arguments[0]))
                        .toList();
        (meant.isEmpty() ? all : meant).forEach(line::addSubcommand);
        if (meant.isEmpty()) {
            CommandLine help = new CommandLine(new HelpCommand());
            help.getCommandSpec().usageMessage().header("Show the help of a command");
            line.addSubcommand(help);
            line.addSubcommand("completion", completion());
            line.addSubcommand(KubectlCompletion.command());
            line.addSubcommand(new UninstalledHook());
        }
        line.setExitCodeExceptionMapper(
                e -> e instanceof CommandLine.ParameterException ? ExitCode.USAGE : ExitCode.BUG);
        line.setExecutionExceptionHandler(new Failures());
        line.setParameterExceptionHandler((e, _) -> misused(e));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.registerConverter(Instant.class, Main::time);
        line.registerConverter(Duration.class, Main::duration);
        forAll(line);
        GroupedHelp.applyTo(line);
        return line;
    }

    private static CommandLine completion() {
        CommandLine completion = new CommandLine(new AutoComplete.GenerateCompletion());
        completion
                .getCommandSpec()
                .usageMessage()
                .header("Print a completion script for bash or zsh")
                .footer("%nExamples:", "  source <(holdfast completion)  # in bash or zsh");
        return completion;
    }

    /** What is wrong in one line, instead of the whole usage. */
    private static int misused(CommandLine.ParameterException e) {
        CommandLine command = e.getCommandLine();
        // kubectl and Helm have this command, so people type it.
        if (command.getParent() == null
                && e instanceof CommandLine.UnmatchedArgumentException unmatched
                && unmatched.getUnmatched().equals(List.of("version"))) {
            command.printVersionHelp(command.getOut());
            return ExitCode.OK;
        }
        PrintWriter err = command.getErr();
        err.println("holdfast: " + Printable.escape(String.valueOf(e.getMessage())));
        if (!CommandLine.UnmatchedArgumentException.printSuggestions(e, err)) {
            err.println("See: " + command.getCommandSpec().qualifiedName() + " --help");
        }
        return ExitCode.USAGE;
    }

    private static Duration duration(String text) {
        try {
            return DurationSyntax.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandLine.TypeConversionException(String.valueOf(e.getMessage()));
        }
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException _) {
            throw new CommandLine.TypeConversionException(
                    "'" + text + "' is no time such as 2026-01-31T12:00:00Z");
        }
    }

    private static void forAll(CommandLine line) {
        line.getCommandSpec().exitCodeOnInvalidInput(ExitCode.USAGE);
        line.getCommandSpec().exitCodeOnExecutionException(ExitCode.BUG);
        line.getSubcommands().values().forEach(Main::forAll);
    }

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return ExitCode.USAGE;
    }

    /** Ends the process with the command's exit code. */
    public static void main(String[] args) {
        if (!runsAsService(List.of(args))) {
            System.setProperty(LogSetup.QUIET_LIBRARIES, "true");
        }
        int code;
        try {
            // The files take as long to read as the options, and the other processor is idle.
            CompletableFuture<?> files =
                    args.length > 0 && JUDGING.contains(args[0])
                            ? CompletableFuture.runAsync(Main::readBuiltInFiles)
                            : CompletableFuture.completedFuture(null);
            CommandLine line = commandLine(args);
            // Two threads that initialise the same classes at once could wait for each other.
            files.join();
            code = line.execute(args);
        } catch (OutOfMemoryError _) {
            System.err.println(
                    "holdfast: there is not enough memory for this; allow more, for example with"
                            + " JAVA_TOOL_OPTIONS=-Xmx4g");
            code = ExitCode.UNAVAILABLE;
        } catch (RuntimeException | Error e) {
            // The JVM would end with 1, which is the answer no.
            code = bug(e, new PrintWriter(System.err, true, Charset.defaultCharset()));
        }
        LogQueue.end();
        System.exit(code);
    }

    private static boolean runsAsService(List<String> arguments) {
        return !arguments.isEmpty()
                && (arguments.getFirst().equals("serve")
                        || (arguments.getFirst().equals("report")
                                && !arguments.contains("--once")));
    }

    private static int bug(Throwable e, PrintWriter err) {
        err.println("holdfast: this is a bug; please report it with what follows");
        StringWriter trace = new StringWriter();
        e.printStackTrace(new PrintWriter(trace));
        // The messages in it may quote the input.
        trace.toString()
                .lines()
                .forEach(line -> err.println(Printable.escape(line.replace("\t", "    "))));
        return ExitCode.BUG;
    }

    private static void readBuiltInFiles() {
        Presets.builtIn();
        StorageProfiles.builtIn();
    }

    /** The version in the manifest of the jar. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            @Nullable String version = Main.class.getPackage().getImplementationVersion();
            return new String[] {"holdfast " + (version == null ? "(not packaged)" : version)};
        }
    }

    private static final class Failures implements IExecutionExceptionHandler {
        @Override
        public int handleExecutionException(
                Exception e, CommandLine commandLine, ParseResult parseResult) {
            PrintWriter err = commandLine.getErr();
            if (e instanceof CommandFailed failed) {
                err.println("holdfast: " + failed.getMessage());
                return failed.exitCode();
            }
            if (e instanceof Unanswerable none) {
                err.println("holdfast: " + none.getMessage());
                return none.reason() == Unanswerable.Cause.MALFORMED
                        ? ExitCode.USAGE
                        : ExitCode.DATA;
            }
            return bug(e, err);
        }
    }
}
