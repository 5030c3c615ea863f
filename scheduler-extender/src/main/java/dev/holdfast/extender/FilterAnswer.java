package dev.holdfast.extender;

import dev.holdfast.placement.NodeFilter;
import dev.holdfast.reason.ReasonCode;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Writes extender/v1 ExtenderFilterResult. {@code NodeNames} is always there: with it and {@code
 * Nodes} both null kube-scheduler takes the answer for "no node fits". A refused node stands in
 * {@code FailedAndUnresolvableNodes}, never in {@code FailedNodes}: kube-scheduler would try
 * preemption for it, whose message changes each time and so wakes the pod again at once.
 *
 * <p>kube-scheduler reads a refused node's reason only when no node is left, and takes a node that
 * stands nowhere for an unresolvable one; reading thousands of reasons for nothing costs it more
 * than all that is decided here. So where some node passes, an answer about more nodes than {@link
 * ExtenderAnswer#READABLE} names one refused node for each reason: a later extender that refuses
 * the rest still finds every reason in the pod's event.
 */
final class FilterAnswer {
    /** Limits the different reasons in one answer, so that the pod's event stays readable. */
    static final int MAX_TEXTS = 8;

    /** Stands for the reasons beyond that. */
    static final String MORE = ReasonCode.MORE.text();

    private static final byte[] START = ascii("{\"Nodes\":null,\"NodeNames\":");

    /** Where the list of the nodes that pass begins. */
    static final int NAMES_AT = START.length;

    private static final byte[] FAILED =
            ascii(",\"FailedNodes\":null,\"FailedAndUnresolvableNodes\":");
    private static final byte[] END = ascii(",\"Error\":\"\"}");

    /** By verdict: a colon, the reason's text in quotes, a comma; nothing where it is allowed. */
    private static final byte[][] TEXTS = encodeTexts();

    private static final byte[] MORE_TEXT = encode(MORE);

    /** An estimate of the bytes for one refused node. */
    private static final int USUAL_LENGTH = 160;

    /** Stands for a node's id: the first that the view does not know. */
    private static final int FIRST_UNKNOWN = -1;

    private static final int UNKNOWN = ReasonCode.NODE_UNKNOWN.number();
    private static final byte RESERVED = (byte) ReasonCode.ROOM_CLEARED.number();

    private final NodeTable table;
    private final ExtenderArgs args;
    private final Optional<NodeFilter> refusals;
    private final BitSet reserved;

    /**
     * Whether an error may be answered. It makes kube-scheduler drop the pod's nomination, and
     * under Ignore all refusals.
     */
    private final boolean errorIsHarmless;

    /** The verdict on each node that the view does not know. */
    private final int unknownNodeVerdict;

    /** The verdict on each known node, in the order of the request. */
    private final byte[] verdicts;

    /** The encoded reason of each verdict. */
    private final byte[][] texts = TEXTS.clone();

    private final int[] nodes = new int[TEXTS.length];

    /** By verdict, the first node with it; only where there is one. */
    private final int[] firstNodeByVerdict = new int[TEXTS.length];

    /** What the names of all nodes that pass take in the answer, commas included. */
    private int allowedLength;

    /** What the names of all refused nodes would take, quotes included. */
    private int refusedNames;

    private FilterAnswer(
            ExtenderArgs args,
            Optional<NodeFilter> refusals,
            BitSet reserved,
            FailurePolicy failurePolicy) {
        this.table = args.table();
        this.args = args;
        this.refusals = refusals;
        this.reserved = reserved;
        this.errorIsHarmless =
                failurePolicy == FailurePolicy.Fail && args.pod().reservedNode().isEmpty();
        this.verdicts = new byte[args.nodes().knownCount()];
        this.unknownNodeVerdict =
                failurePolicy == FailurePolicy.Ignore || refusals.isEmpty()
                        ? NodeFilter.ALLOWED
                        : UNKNOWN;
    }

    /** Every node passes, in the order in which it came. */
    static ExtenderAnswer all(ExtenderOutcome outcome, ExtenderArgs args) {
        GrowingBytes out =
                new GrowingBytes(
                        START.length + FAILED.length + 2 + END.length + args.nodes().span());
        out.append(START);
        args.nodes().appendAll(out);
        out.append(FAILED).append("{}").append(END);
        return ExtenderAnswer.json(outcome, out.toArray(), args.pod().key(), args.nodes().count());
    }

    /** No node passes, all for the same reason. */
    static ExtenderAnswer none(ExtenderArgs args, ReasonCode reason) {
        CandidateNodes offered = args.nodes();
        byte[] text = TEXTS[reason.number()];
        GrowingBytes out = new GrowingBytes(USUAL_LENGTH * (1 + offered.count()));
        out.append(START).append("[]").append(FAILED).append('{');
        for (int i = 0; i < offered.knownCount(); i++) {
            args.table().appendQuoted(out, offered.known(i));
            out.append(text);
        }
        for (int i = 0; i < offered.unknownCount(); i++) {
            offered.appendUnknown(out, i);
            out.append(text);
        }
        return ExtenderAnswer.refusedAll(
                out.close('}').append(END).toArray(), args.pod().key(), offered.count(), reason);
    }

    /**
     * No answer, with the reason that the pod's event will show.
     *
     * @param text must not vary while the cause stays the same
     */
    static ExtenderAnswer error(ExtenderOutcome outcome, String text, ExtenderArgs args) {
        return ExtenderAnswer.json(outcome, error(text), args.pod().key(), args.nodes().count());
    }

    static byte[] error(String text) {
        GrowingBytes out = new GrowingBytes(256);
        out.append(START).append("[]").append(FAILED).append("{},\"Error\":");
        return out.appendQuoted(text).append('}').toArray();
    }

    /**
     * Passes the nodes that are neither refused nor reserved. If there are refusals, the
     * failurePolicy decides about nodes that the view does not know.
     */
    static ExtenderAnswer judged(
            ExtenderArgs args,
            Optional<NodeFilter> refusals,
            BitSet reserved,
            FailurePolicy failurePolicy) {
        return new FilterAnswer(args, refusals, reserved, failurePolicy).write();
    }

    private ExtenderAnswer write() {
        judge();
        limitTexts();
        int count = args.nodes().count();
        // No event wakes the pod when a reservation ends, but kube-scheduler retries after an
        // error.
        if (nodes[NodeFilter.ALLOWED] == 0 && nodes[RESERVED] > 0 && errorIsHarmless) {
            return error(ExtenderOutcome.REFUSED_ALL, ReasonCode.ROOM_CLEARED.text(), args);
        }
        boolean inFull = count <= ExtenderAnswer.READABLE || nodes[NodeFilter.ALLOWED] == 0;
        GrowingBytes refused = inFull ? everyRefused() : oneOfEachReason();
        int lists = 1 + Math.max(1, allowedLength) + refused.length();
        GrowingBytes out = new GrowingBytes(START.length + FAILED.length + END.length + lists);
        out.append(START).append('[');
        writeAllowed(out);
        out.close(']').append(FAILED).append(refused).append(END);
        boolean none = nodes[NodeFilter.ALLOWED] == 0 && count > 0;
        return new ExtenderAnswer(
                200,
                out.toArray(),
                none ? ExtenderOutcome.REFUSED_ALL : ExtenderOutcome.OK,
                "",
                args.pod().key(),
                count,
                tally());
    }

    /**
     * Asks about every node, and counts bytes, so that the answer is written into its own array.
     */
    private void judge() {
        CandidateNodes offered = args.nodes();
        refusals.ifPresent(filter -> filter.verdicts(offered.known(), verdicts));
        for (int i = 0; i < verdicts.length; i++) {
            int id = offered.known(i);
            if (reserved.get(id) && verdicts[i] == NodeFilter.ALLOWED) {
                verdicts[i] = RESERVED;
            }
            count(verdicts[i], id, table.elementLength(id));
        }
        for (int i = 0; i < offered.unknownCount(); i++) {
            count(unknownNodeVerdict, FIRST_UNKNOWN, offered.unknownLength(i) + 1);
        }
    }

    private void count(int verdict, int id, int length) {
        if (nodes[verdict]++ == 0) {
            firstNodeByVerdict[verdict] = id;
        }
        if (verdict == NodeFilter.ALLOWED) {
            allowedLength += length;
        } else {
            refusedNames += length - 1;
        }
    }

    /**
     * Replaces the reasons beyond {@link #MAX_TEXTS} by one text. Lower codes stay, whatever the
     * order of the nodes.
     */
    private void limitTexts() {
        int reasons = 0;
        for (int verdict = 1; verdict < nodes.length; verdict++) {
            reasons += nodes[verdict] > 0 ? 1 : 0;
        }
        int shown = reasons <= MAX_TEXTS ? MAX_TEXTS : MAX_TEXTS - 1;
        for (int verdict = 1; verdict < nodes.length; verdict++) {
            if (nodes[verdict] > 0 && shown-- <= 0) {
                texts[verdict] = MORE_TEXT;
            }
        }
    }

    private void writeAllowed(GrowingBytes out) {
        CandidateNodes offered = args.nodes();
        for (int i = 0; i < verdicts.length; i++) {
            if (verdicts[i] == NodeFilter.ALLOWED) {
                table.appendElement(out, offered.known(i));
            }
        }
        for (int i = 0;
                unknownNodeVerdict == NodeFilter.ALLOWED && i < offered.unknownCount();
                i++) {
            offered.appendUnknown(out, i);
            out.append(',');
        }
    }

    private GrowingBytes everyRefused() {
        int length = refusedNames;
        for (int verdict = 1; verdict < nodes.length; verdict++) {
            length += nodes[verdict] * texts[verdict].length;
        }
        CandidateNodes offered = args.nodes();
        GrowingBytes out = new GrowingBytes(1 + Math.max(1, length)).append('{');
        for (int i = 0; i < verdicts.length; i++) {
            if (verdicts[i] != NodeFilter.ALLOWED) {
                table.appendQuoted(out, offered.known(i));
                out.append(texts[verdicts[i]]);
            }
        }
        for (int i = 0;
                unknownNodeVerdict != NodeFilter.ALLOWED && i < offered.unknownCount();
                i++) {
            offered.appendUnknown(out, i);
            out.append(texts[unknownNodeVerdict]);
        }
        return out.close('}');
    }

    private GrowingBytes oneOfEachReason() {
        GrowingBytes out = new GrowingBytes(MAX_TEXTS * USUAL_LENGTH).append('{');
        for (int verdict = 1; verdict < nodes.length; verdict++) {
            if (nodes[verdict] == 0) {
                continue;
            }
            if (firstNodeByVerdict[verdict] == FIRST_UNKNOWN) {
                args.nodes().appendUnknown(out, 0);
            } else {
                table.appendQuoted(out, firstNodeByVerdict[verdict]);
            }
            out.append(texts[verdict]);
        }
        return out.close('}');
    }

    private Map<String, Integer> tally() {
        Map<String, Integer> tally = new HashMap<>();
        for (ReasonCode reason : ReasonCode.values()) {
            int refused = nodes[reason.number()];
            if (refused > 0) {
                tally.put(reason.code(), refused);
            }
        }
        return tally;
    }

    private static byte[][] encodeTexts() {
        byte[][] texts = new byte[ReasonCode.NUMBERS][0];
        for (ReasonCode reason : ReasonCode.values()) {
            texts[reason.number()] = encode(reason.text());
        }
        return texts;
    }

    private static byte[] encode(String text) {
        return new GrowingBytes(USUAL_LENGTH).append(':').appendQuoted(text).append(',').toArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
