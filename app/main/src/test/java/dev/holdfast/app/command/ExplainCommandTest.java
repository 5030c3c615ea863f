package dev.holdfast.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.reason.ReasonCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ExplainCommandTest {
    @ParameterizedTest
    @EnumSource(ReasonCode.class)
    void everyReasonIsExplained(ReasonCode reason) {
        Run run = Run.of("explain", reason.code());

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .startsWith(reason.code() + ": ")
                .contains("\nWhat to do:\n")
                .doesNotContain("**", "```", "](", "|---", "\n  | ");
        // Examples are printed as they are.
        assertThat(run.out().lines())
                .allMatch(line -> line.length() <= 80 || line.startsWith("    "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Safe", "NoMembers", "VolumeBoundBeforeMember", "NodeUnreachable"})
    void aConditionIsExplainedAlone(String name) {
        assertThat(Run.of("explain", name).out())
                .startsWith(name + "\n")
                .containsOnlyOnce("\nWhat to do:\n");
    }

    @Test
    void aTableBecomesAList() {
        assertThat(Run.of("explain", "HF4001").out())
                .contains(
                        "  - the database has fewer members than `factor`\n      what helps: add members\n");
    }

    @Test
    void everyFindingIsExplainedInLowerCaseToo() {
        for (PolicyCode code : PolicyCode.values()) {
            Run run = Run.of("explain", code.id().toLowerCase(java.util.Locale.ROOT));

            assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
            assertThat(run.out()).startsWith(code.id() + ": ").contains("\nWhat to do:\n");
        }
    }

    @Test
    void aCodeThatDoesNotExistIs64AndTheNearestIsNamed() {
        Run run = Run.of("explain", "HF6O04");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("there is no code HF6O04; did you mean HF6004?");
        assertThat(run.out()).isEmpty();
        assertThat(Run.of("explain", "../../x").exitCode()).isEqualTo(ExitCode.USAGE);
    }
}
