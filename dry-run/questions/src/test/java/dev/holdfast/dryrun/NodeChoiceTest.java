package dev.holdfast.dryrun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.holdfast.dryrun.Unanswerable.Cause;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeChoiceTest {
    private static final ClusterView VIEW =
            ClusterView.of(
                    List.of(
                            node("b1", Map.of("example.com/zone", "b", "pool", "db", "gen", "7")),
                            node("a1", Map.of("example.com/zone", "a", "pool", "db", "gen", "10")),
                            node("a2", Map.of("example.com/zone", "a", "pool", "", "gen", "new")),
                            node("ip-1.internal", Map.of("in", "notin"))));

    private static Change node(String name, Map<String, String> labels) {
        return new Change.NodePut(NodeState.ready(name, labels));
    }

    private static List<String> selected(String selector) throws Unanswerable {
        return NodeChoice.of(List.of(), Optional.of(selector)).in(VIEW);
    }

    private static List<String> named(String... names) throws Unanswerable {
        return NodeChoice.of(List.of(names), Optional.empty()).in(VIEW);
    }

    private static void assertRefused(ThrowingCallable question, Cause cause, String end) {
        assertThatExceptionOfType(Unanswerable.class)
                .isThrownBy(question)
                .withMessageEndingWith(end)
                .satisfies(e -> assertThat(e.reason()).isEqualTo(cause));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    pool=db                               | a1 b1
                    pool == db                            | a1 b1
                    pool!=db                              | a2 ip-1.internal
                    pool=                                 | a2
                    pool in ()                            | a2
                    pool in (db,)                         | a1 a2 b1
                    pool                                  | a1 a2 b1
                    ! pool                                | ip-1.internal
                    example.com/zone in( b , c ), pool=db | b1
                    example.com/zone notin (a,c)          | b1 ip-1.internal
                    gen>7                                 | a1
                    gen<10                                | b1
                    in in (notin)                         | ip-1.internal
                    """)
    void aSelectorMatchesAsInKubectl(String selector, String nodes) throws Unanswerable {
        assertThat(String.join(" ", selected(selector))).isEqualTo(nodes);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    " "          | the selector is empty; write KEY=VALUE, or leave it out
                    pool=db,     | it has a comma too many
                    =db          | the key of a label is missing
                    !            | the key of a label is missing
                    a/b/c=d      | 'a/b/c' cannot be the key of a label
                    pool=d*      | 'd*' cannot be the value of a label
                    a in (b c)   | 'b c' cannot be the value of a label
                    gen>new      | < and > need a whole number, not 'new'
                    pool in (a,b | KEY notin (A,B), KEY or !KEY
                    !pool=db     | KEY notin (A,B), KEY or !KEY
                    a=b c=d      | KEY notin (A,B), KEY or !KEY
                    """)
    void aBadSelectorIsRefusedWithItsMistake(String selector, String message) {
        assertRefused(() -> selected(selector), Cause.MALFORMED, message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    zone=a             | did you mean the label example.com/zone?
                    pol=db             | did you mean the label pool?
                    pool=db,other      | none has the label other
                    example.com/zone=c | example.com/zone has the values 'a', 'b'
                    """)
    void anEmptySelectionSaysWhatThereIs(String selector, String hint) {
        assertRefused(
                () -> selected(selector),
                Cause.NOT_FOUND,
                "no node matches the selector '%s'; %s".formatted(selector, hint));
    }

    @Test
    void namesAreSortedAndCountOnce() throws Unanswerable {
        assertThat(named("b1", "node/a1", "a1")).containsExactly("a1", "b1");
    }

    @Test
    void withoutNamesAndSelectorAllNodesAreChosen() throws Unanswerable {
        assertThat(named()).containsExactly("a1", "a2", "b1", "ip-1.internal");
    }

    @Test
    void anUnknownNodeIsToldWithTheNearestName() {
        assertRefused(() -> named("a1", "b11"), Cause.NOT_FOUND, "no node b11; did you mean b1?");
        assertRefused(() -> named("ip-1"), Cause.NOT_FOUND, "did you mean ip-1.internal?");
        assertRefused(() -> named("pool=db"), Cause.NOT_FOUND, "a selector needs -l");
        assertRefused(
                () -> named("worker", "b11"),
                Cause.NOT_FOUND,
                "there are no nodes b11, worker; did you mean b1 for b11?");
    }

    @Test
    void namesDoNotGoWithASelector() {
        assertRefused(
                () -> NodeChoice.of(List.of("a1"), Optional.of("pool")),
                Cause.MALFORMED,
                "not both");
    }
}
