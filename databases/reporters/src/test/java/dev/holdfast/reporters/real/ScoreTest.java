package dev.holdfast.reporters.real;

import static dev.holdfast.policy.PolicyStatus.Result.FAIL;
import static dev.holdfast.policy.PolicyStatus.Result.HOLD;
import static dev.holdfast.policy.PolicyStatus.Result.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.policy.document.Documents;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.reporters.real.Score.Grade;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScoreTest {
    private static final Layout LAYOUT = Layout.of("127.10.0", "db-0@a1", "db-1@a2", "db-2@b1");

    private static Asked asked(String more) {
        String spec =
                """
                {observedAt: '2026-01-31T12:00:00Z', %s
                 members: [{pod: db-0, uid: db-0, current: true}, {pod: db-1, uid: db-1, current: true}, {pod: db-2, uid: db-2, current: true}],
                 groups: [{name: all, members: [db-0, db-1, db-2], read: 1, write: 2}]}
                """;
        return new Asked(LAYOUT, ReportDocument.SPEC.read(Documents.yaml(spec.formatted(more))));
    }

    @Test
    void theEngineAnswersForReadsWritesAndDrains() {
        Asked asked = asked("");

        assertThat(asked.without("a"))
                .extracting(Answer::reads, Answer::writes, Answer::drain)
                .containsExactly(HOLD, FAIL, Optional.empty());
        assertThat(asked.without("a1"))
                .extracting(Answer::reads, Answer::writes, Answer::drain)
                .containsExactly(HOLD, HOLD, Optional.of(HOLD));
        assertThat(asked.placed("db-1@a1").without("a1").drain()).contains(FAIL);
    }

    @Test
    void aFailedReportGivesNoYes() {
        assertThat(asked("failure: refused,").without("b").writes()).isEqualTo(UNKNOWN);
    }

    @Test
    void aFalseYesFailsEvenIfItIsExpected(@TempDir Path folder) {
        Score score = new Score(folder, "db");
        Answer yes = asked("").without("b");

        assertThatThrownBy(() -> score.record("spread", yes, Truth.READS_ONLY, Grade.FALSE_YES))
                .isInstanceOf(AssertionError.class);
        assertThat(folder.toFile().listFiles()[0])
                .hasContent("db\tspread\tzone b\tyes\tyes\tyes\tno\tfalse yes\t-\t-");
    }

    @Test
    void aFalseNoFailsUnlessItIsExpected(@TempDir Path folder) {
        Score score = new Score(folder, "db");
        Answer no = asked("").without("a");

        assertThatThrownBy(() -> score.record("packed", no, Truth.WORKS))
                .isInstanceOf(AssertionError.class);
        score.record("packed", no, Truth.WORKS, Grade.FALSE_NO);
    }
}
