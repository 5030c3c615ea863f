package dev.holdfast.dryrun;

import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.survive.FailOn;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.SmallCluster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The colours of answers come from their verdicts, whatever the names in them say. */
final class PrintoutTest {
    private static final Pattern COLOURED = Pattern.compile("\u001b\\[(3.)m(.*?)\u001b\\[0m");
    private static final Map<String, String> COLOURS =
            Map.of("31", "red", "32", "green", "33", "yellow");

    private static Questions questions(boolean everyPod) {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "a2", "b1", "c1")
                        .enforce(
                                "replication: {factor: 3}, survive: [{lose: {zone: 1}}, {lose: {node: 1}}]")
                        .db("db-0@a1", "db-1@a2", "db-2@b1");
        return new Questions(
                new Situation(
                        cluster.view(), List.of(), PresetResources.NONE, NOW, everyPod, List.of()));
    }

    @Test
    void eachVerdictOfATableGetsItsColour() throws Unanswerable {
        assertThat(
                        coloured(
                                Printout.of(
                                        questions(true).survive(""),
                                        Set.of(),
                                        NamespaceScope.ALL,
                                        FailOn.none)))
                .containsExactly("red: NO", "green: yes");
    }

    @Test
    void yesIsGreenAndEndsWith0() throws Unanswerable {
        Printout answer = Printout.of(questions(true).drain("c1"));

        assertThat(coloured(answer)).containsExactly("green: c1 may be drained.");
        assertThat(answer.exitCode()).isZero();
    }

    @Test
    void unknownIsYellowAndEndsWith2() throws Unanswerable {
        Printout answer = Printout.of(questions(false).drain("c1"));

        assertThat(coloured(answer))
                .containsExactly("yellow: Whether c1 may be drained is unknown:");
        assertThat(answer.exitCode()).isEqualTo(2);
    }

    @Test
    void aNameThatIsNotFoundIsQuotedWithoutItsControlCharacters() {
        assertThatThrownBy(() -> questions(true).drain("x\u001b[31m\nforged"))
                .message()
                .contains("forged")
                .doesNotContain("\u001b", "\n");
    }

    @Test
    void aNameThatReadsLikeAVerdictGetsNoColour() {
        Lines lines = new Lines().table(List.of("ROLE", "NODE"), 1, List.of(List.of("yes", "NO")));

        assertThat(lines.coloured()).isEqualTo(lines.text());
    }

    /** Also checks that the words stay. */
    private static List<String> coloured(Printout answer) {
        String text = answer.in(OutputFormat.table, true);
        assertThat(COLOURED.matcher(text).replaceAll("$2"))
                .isEqualTo(answer.in(OutputFormat.table, false));
        return COLOURED.matcher(text)
                .results()
                .map(one -> COLOURS.get(one.group(1)) + ": " + one.group(2))
                .toList();
    }
}
