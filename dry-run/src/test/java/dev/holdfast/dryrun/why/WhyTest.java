package dev.holdfast.dryrun.why;

import static dev.holdfast.dryrun.Examples.fields;
import static dev.holdfast.dryrun.Examples.withRole;
import static dev.holdfast.testkit.Answers.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.preset.Databases;
import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.NodeState;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WhyTest {
    private static Why why(SmallCluster cluster, String pod) {
        var view = cluster.view();
        return Why.of(Databases.without(view), requireNonNull(view.pod("db", pod)), NOW);
    }

    private static SmallCluster thirdMember() {
        return withRole("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                .nodes("a1", "a2", "a3", "b1", "c1")
                .db("db-0@a1", "db-1@b1", "db-2");
    }

    @Test
    void nodesWithOneReasonShareALine() {
        assertThat(why(thirdMember(), "db-2").lines().text())
                .isEqualTo(
                        """
                        db/db-2 may run on: c1

                          NOT ON         BECAUSE
                          a1 to a3, b1   zone c keeps `lose 1 zone`   HF1007
                        """);
    }

    @Test
    void aNodeSaysWhetherItIsAllowedLater() {
        Why answer = why(thirdMember().change(NodeState::cordoned, "c1"), "db-2");

        assertThat(answer.nodes())
                .filteredOn(node -> !node.allowed())
                .isNotEmpty()
                .allMatch(Why.OfNode::allowedAfterWait);
        assertThat(answer.lines().text())
                .contains("After maxWait it may also run on: a1 to a3, b1");
        assertThat(fields(WhyJson.of(answer)).toString()).contains("allowedAfterWait=true");
    }

    @Test
    void aPodWithoutPolicyMayRunAnywhere() {
        SmallCluster cluster =
                thirdMember().db("other").change("other", pod -> pod.labels = Map.of());

        assertThat(why(cluster, "other").lines().text())
                .isEqualTo("No policy covers db/other: every node is allowed.\n");
    }

    @Test
    void manyNodesTakeFewWords() {
        assertThat(NodeNames.of(List.of("a1", "a2", "a3", "b1", "b2", "c9")))
                .isEqualTo("a1 to a3, b1, b2, c9");
        assertThat(
                        NodeNames.of(
                                IntStream.range(0, 20)
                                        .mapToObj(i -> "n" + (char) ('a' + i))
                                        .toList()))
                .isEqualTo("na, nb, nc, nd, ne, nf, ng, nh and 12 more");
    }
}
