package dev.holdfast.app;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The examples with which the help of each command ends. */
public final class HelpExamples {
    static final String CLUSTER = "../../manifests/examples/demo/cluster";

    /** These need a running cluster or server, or go on until they are ended. */
    static final Pattern LIVE =
            Pattern.compile(
                    "^(serve|report|page|demo|certs|status|advise -n)|--distribution|--watch|--server|--ask");

    private HelpExamples() {}

    static Stream<String> commands() {
        return Main.commandLine().getSubcommands().keySet().stream()
                .filter(name -> !name.equals("help") && !name.startsWith("__"));
    }

    /** The arguments of the examples that need a cluster. ReportKT runs {@code report}. */
    public static Stream<String> live() {
        return commands()
                .filter(command -> !command.equals("report"))
                .flatMap(command -> examples(Run.of(command, "--help").out()).stream())
                .map(HelpExamples::call)
                .filter(LIVE.asPredicate());
    }

    static List<String> examples(String help) {
        return help.substring(help.indexOf("Examples:")).lines().skip(1).toList();
    }

    static String call(String example) {
        return example.replaceFirst("^.*?holdfast ", "").replaceFirst("\\s*([#>|)]|&&).*", "");
    }

    /** The arguments of a call, with files of this repository for those that it names. */
    public static String[] words(String call) {
        return call.replace("cluster.yaml", CLUSTER)
                .replace("policy.yaml", CLUSTER + "/postgres.yaml")
                .replace("store.yaml", "../../manifests/examples/store.yaml")
                .split(" ", -1);
    }
}
