package dev.holdfast.extender;

import dev.holdfast.placement.NodeScorer;
import java.nio.charset.StandardCharsets;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Writes a <a
 * href="https://github.com/kubernetes/kubernetes/blob/v1.37.2/staging/src/k8s.io/kube-scheduler/extender/v1/types.go">HostPriorityList</a>:
 * an array of {@code {"Host":"n","Score":5}}.
 *
 * <p>A node without an entry counts as 0. So for more than {@link ExtenderAnswer#READABLE} nodes,
 * the lowest score is subtracted from all, and the nodes with 0 are left out. That keeps the order,
 * and most of the answer is saved.
 */
final class PrioritizeAnswer {
    /** MaxExtenderPriority; kube-scheduler does not check the range. */
    static final int MAX_SCORE = 10;

    /** An estimate of the bytes for one entry. */
    private static final int USUAL_LENGTH = 64;

    private static final byte[][] SCORES = new byte[MAX_SCORE + 1][];

    static {
        for (int score = 0; score <= MAX_SCORE; score++) {
            SCORES[score] = (",\"Score\":" + score + "},").getBytes(StandardCharsets.US_ASCII);
        }
    }

    private PrioritizeAnswer() {}

    /** No opinion on any node. */
    static ExtenderAnswer none(ExtenderOutcome outcome, ExtenderArgs args) {
        byte[] body = {'[', ']'};
        return ExtenderAnswer.json(outcome, body, args.pod().key(), args.nodes().count());
    }

    /**
     * How good the nodes are; one that the view does not know gets 0.
     *
     * @param best is told the id of the first node with the top score
     */
    static ExtenderAnswer of(ExtenderArgs args, NodeScorer scorer, IntConsumer best) {
        if (!scorer.hasScores()) {
            return none(ExtenderOutcome.NO_POLICY, args);
        }
        CandidateNodes nodes = args.nodes();
        byte[] scores = new byte[nodes.knownCount()];
        scorer.scores(nodes.known(), scores);
        int lowest = nodes.unknownCount() > 0 ? 0 : MAX_SCORE;
        for (int i = 0; i < scores.length; i++) {
            scores[i] = (byte) Math.clamp(scores[i], 0, MAX_SCORE);
            lowest = Math.min(lowest, scores[i]);
        }
        IntStream.range(0, scores.length)
                .filter(i -> scores[i] == MAX_SCORE)
                .map(nodes::known)
                .findFirst()
                .ifPresent(best);
        byte[] answer =
                nodes.count() > ExtenderAnswer.READABLE
                        ? aboveLowest(args.table(), nodes, scores, lowest)
                        : all(args.table(), nodes, scores);
        return ExtenderAnswer.json(ExtenderOutcome.OK, answer, args.pod().key(), nodes.count());
    }

    private static byte[] all(NodeTable table, CandidateNodes nodes, byte[] scores) {
        GrowingBytes out = new GrowingBytes(2 + nodes.count() * USUAL_LENGTH);
        out.append('[');
        append(out, table, nodes, scores, -1, 0);
        for (int i = 0; i < nodes.unknownCount(); i++) {
            out.append(NodeTable.HOST);
            nodes.appendUnknown(out, i);
            out.append(SCORES[0]);
        }
        return out.close(']').toArray();
    }

    private static byte[] aboveLowest(
            NodeTable table, CandidateNodes nodes, byte[] scores, int lowest) {
        int length = 0;
        for (int i = 0; i < scores.length; i++) {
            if (scores[i] > lowest) {
                length += table.hostLength(nodes.known(i)) + SCORES[scores[i] - lowest].length;
            }
        }
        GrowingBytes out = new GrowingBytes(1 + Math.max(1, length));
        out.append('[');
        append(out, table, nodes, scores, lowest, lowest);
        return out.close(']').toArray();
    }

    /**
     * Appends the nodes that score more than {@code above}, each with {@code offset} subtracted.
     */
    private static void append(
            GrowingBytes out,
            NodeTable table,
            CandidateNodes nodes,
            byte[] scores,
            int above,
            int offset) {
        for (int i = 0; i < scores.length; i++) {
            if (scores[i] > above) {
                table.appendHost(out, nodes.known(i));
                out.append(SCORES[scores[i] - offset]);
            }
        }
    }
}
