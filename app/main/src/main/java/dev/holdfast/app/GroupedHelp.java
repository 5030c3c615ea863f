package dev.holdfast.app;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lays out {@code --help} with commands and options in groups. */
final class GroupedHelp {
    private record Group(String title, List<String> names) {
        Group(String title, String names) {
            this(title, List.of(names.split(" ", -1)));
        }
    }

    private static final List<Group> COMMANDS =
            List.of(
                    new Group(
                            "Check (these change nothing)",
                            "locality why plan survive drain-check waves advise page init lint explain dump"),
                    new Group("Act", "drain move park unpark"),
                    new Group(
                            "Install and run",
                            "status serve report crd certs scheduler-config demo"));

    private static final List<Group> OPTIONS =
            List.of(
                    new Group(
                            "Which cluster",
                            "--namespace --all-namespaces --kubeconfig --context --storage --state --now"),
                    new Group("Which rules", "--require --policy --preset --profile"),
                    new Group(
                            "Query the databases",
                            "--ask --ask-secret --allow-host-network --cluster-domain"),
                    new Group(
                            "Query an installed Holdfast",
                            "--server --token-file --certificate-authority"),
                    new Group("Output", "--output --verbose --watch --help --version"));

    /** A short list is read faster without titles. */
    private static final int FEW_OPTIONS = 8;

    private GroupedHelp() {}

    /** For a command and those below it. */
    static void applyTo(CommandLine line) {
        UsageMessageSpec usage = line.getCommandSpec().usageMessage();
        usage.abbreviateSynopsis(true).sortOptions(false);
        // The header is the line in the list of commands.
        usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_HEADER, _ -> "");
        if (line.getCommandSpec().options().size() > FEW_OPTIONS) {
            usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, GroupedHelp::options);
        }
        if (line.getParent() == null) {
            usage.commandListHeading("")
                    .sectionMap()
                    .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, GroupedHelp::commands);
        }
        line.getSubcommands().values().forEach(GroupedHelp::applyTo);
    }

    private static String commands(Help help) {
        Map<String, Help> left = new LinkedHashMap<>(help.subcommands());
        StringBuilder text = new StringBuilder();
        for (Group group : COMMANDS) {
            text.append(section(group.title, lines(group.names, left)));
        }
        return text + section("Other", lines(List.copyOf(left.keySet()), left));
    }

    /** Takes these commands out of those that are left. */
    private static String lines(List<String> names, Map<String, Help> left) {
        StringBuilder text = new StringBuilder();
        for (String name : names) {
            Optional.ofNullable(left.remove(name))
                    .ifPresent(command ->
                            text.append(
                                    "  %-18s%s%n"
                                            .formatted(
                                                    name,
                                                    summary(
                                                            command.commandSpec()
                                                                    .usageMessage()))));
        }
        return text.toString();
    }

    private static String summary(UsageMessageSpec usage) {
        return (usage.header().length > 0 ? usage.header() : usage.description())[0];
    }

    /** The command's own options come first. */
    private static String options(Help help) {
        List<OptionSpec> own = new ArrayList<>(help.commandSpec().options());
        own.removeIf(OptionSpec::hidden);
        StringBuilder shared = new StringBuilder();
        for (Group group : OPTIONS) {
            List<OptionSpec> its =
                    group.names.stream()
                            .flatMap(name ->
                                    own.stream()
                                            .filter(option -> option.longestName().equals(name)))
                            .toList();
            own.removeAll(its);
            shared.append(section(group.title, help.optionListExcludingGroups(its)));
        }
        return section("Options", help.optionListExcludingGroups(own)) + shared;
    }

    private static String section(String title, String lines) {
        return lines.isEmpty() ? "" : "%n%s:%n%s".formatted(title, lines);
    }
}
