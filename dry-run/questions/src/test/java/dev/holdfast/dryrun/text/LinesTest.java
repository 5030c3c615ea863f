package dev.holdfast.dryrun.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class LinesTest {
    @Test
    void controlCharactersOfANameStayText() {
        String name = "db\u001b[2J\nyes";
        Lines lines =
                new Lines()
                        .add("", name)
                        .paragraph("", name)
                        .command(name)
                        .table(List.of("POD"), 0, List.of(List.of(name)));

        assertThat(lines.text()).doesNotContain("\u001b").hasLineCount(5).contains("[2J");
    }

    @Test
    void aCellWithANameThatIsTooLongForItsColumnGoesBelowTheRow() {
        String volume = "volume pvc-4d80a091-3336-45a2-88f1-2aad621c5c45";
        List<String> header = List.of("IF THIS FAILS", "STILL WORKS?", "BECAUSE");
        List<String> row = List.of("any 1 node, after failover", "unknown", volume);

        assertThat(new Lines().table(header, 2, List.of(row)).text())
                .isEqualTo(
                        """
                          IF THIS FAILS                STILL WORKS?   BECAUSE
                          any 1 node, after failover   unknown
                            volume pvc-4d80a091-3336-45a2-88f1-2aad621c5c45
                        """);
    }
}
