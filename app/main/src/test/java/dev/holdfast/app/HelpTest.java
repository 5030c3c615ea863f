package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples at the end of every help. */
final class HelpTest {

    /** Examples that stop or start a member. MoveKT runs these commands. */
    private static final Pattern OF_A_MEMBER = Pattern.compile("(move|park|unpark) \\S+");

    /** Examples that reboot or replace nodes. DrainKT runs that command. */
    private static final Pattern OF_NODES = Pattern.compile("drain .* -- .*");

    @ParameterizedTest
    @MethodSource("dev.holdfast.app.HelpExamples#commands")
    void endsWithExamplesThatWork(String command) {
        String help = Run.of(command, "--help").out();
        List<String> examples = HelpExamples.examples(help);

        assertThat(help).contains("Examples:\n");
        assertThat(examples).isNotEmpty().allMatch(line -> line.length() <= 80);
        for (String example : examples) {
            String call = HelpExamples.call(example);
            if (!OF_A_MEMBER.matcher(call).matches()
                    && !OF_NODES.matcher(call).matches()
                    && !HelpExamples.LIVE.matcher(call).find()) {
                Run run = Run.of(HelpExamples.words(offline(help, call)));
                assertThat(run.exitCode()).as("%s: %s", call, run).isBetween(0, 1);
                assertThat(run.out() + run.err()).as(call).isNotBlank();
            }
        }
    }

    /** Files stand in for the cluster of the kubeconfig and for standard input. */
    private static String offline(String help, String call) {
        boolean asksCluster = help.contains("--state");
        return call.replace("-f -", "-f store.yaml")
                        .replace("--to-copies", "--to-copies --dry-run")
                        .replace("sts/store", "sts/store --state store.yaml")
                + (asksCluster && !call.contains("cluster.yaml") ? " --state cluster.yaml" : "");
    }
}
