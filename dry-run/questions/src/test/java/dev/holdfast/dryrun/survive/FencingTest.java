package dev.holdfast.dryrun.survive;

import static dev.holdfast.dryrun.Examples.fields;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.status.HeldMembers;
import dev.holdfast.status.HeldMembers.OfNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What people read about a node that does not answer. */
final class FencingTest {
    private static final String LONG_NAME = "ip-10-11-12-13.eu-central-1.compute.internal";

    private static String text(OfNode node) {
        Lines lines = new Lines();
        SurviveText.fencing(new HeldMembers(List.of(node), Map.of(), List.of()), lines);
        return lines.text();
    }

    @Test
    void theWarningComesBeforeTheCommandAndTheCommandIsOnOneLine() {
        String text = text(new OfNode(LONG_NAME, Set.of("db/pg-1"), Set.of(), Set.of(), Set.of()));

        assertThat(text.lines().map(String::strip))
                .contains(
                        "kubectl taint node "
                                + LONG_NAME
                                + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");
        assertThat(text.indexOf("Only do this if")).isBetween(0, text.indexOf("kubectl taint"));
    }

    @Test
    void noCommandIsNamedThatStartsNobody() {
        OfNode node = new OfNode("b1", Set.of(), Set.of(), Set.of("db/pg-1"), Set.of());

        assertThat(text(node)).contains("is only there").doesNotContain("kubectl");
        assertThat(fields(SurviveJson.HeldUp.of(node))).doesNotContainKey("command");
    }
}
