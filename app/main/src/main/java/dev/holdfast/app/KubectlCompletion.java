package dev.holdfast.app;

import dev.holdfast.exit.ExitCode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Completes the last word after {@code kubectl holdfast}, in the protocol of kubectl's plugins: one
 * choice a line, then a directive for the shell.
 */
@Command(name = "__complete", hidden = true)
final class KubectlCompletion implements Callable<Integer> {
    private static final String OFFER_FILES = ":0";
    private static final String OFFER_NO_FILES = ":4";

    @Spec private CommandSpec spec;

    @Parameters private List<String> words = new ArrayList<>();

    /** The command. What follows it is what the user typed, and no option of its own. */
    static CommandLine command() {
        return new CommandLine(new KubectlCompletion())
                .setStopAtPositional(true)
                .setUnmatchedOptionsArePositionalParams(true);
    }

    @Override
    public Integer call() {
        String begun = words.isEmpty() ? "" : words.removeLast();
        List<String> choices = choices(begun).filter(each -> each.startsWith(begun)).toList();
        PrintWriter out = spec.commandLine().getOut();
        choices.forEach(out::println);
        out.println(choices.isEmpty() ? OFFER_FILES : OFFER_NO_FILES);
        out.flush();
        return ExitCode.OK;
    }

    private Stream<String> choices(String begun) {
        CommandSpec command = spec.root();
        for (String word : words) {
            CommandLine next = command.subcommands().get(word);
            command = next == null ? command : next.getCommandSpec();
        }
        OptionSpec before = words.isEmpty() ? null : command.optionsMap().get(words.getLast());
        if (before != null && before.arity().min() > 0) {
            return values(before);
        }
        if (begun.startsWith("-")) {
            return command.options().stream()
                    .filter(option -> !option.hidden())
                    .flatMap(option -> Arrays.stream(option.names()));
        }
        return command.subcommands().entrySet().stream()
                .filter(each -> !each.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey);
    }

    private static Stream<String> values(OptionSpec option) {
        Iterable<String> values = option.completionCandidates();
        return values == null
                ? Stream.empty()
                : StreamSupport.stream(values.spliterator(), false)
                        .map(value -> value.toLowerCase(Locale.ROOT));
    }
}
