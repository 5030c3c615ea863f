package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Words the answer of {@code holdfast waves}. The terminal and the web page use the same sentences.
 */
public final class WavesText {

    /** The most warnings, notes or reasons of one kind that are printed. The JSON has all. */
    private static final int MOST = 5;

    private WavesText() {}

    static Lines of(Waves answer) {
        Lines lines = new Lines().verdict(headline(answer), answer.verdict());
        answer.unknown().forEach(cause -> lines.add("  ", cause));
        blocked(answer).forEach(alike -> add(alike, lines.gap()));
        tentative(answer).ifPresent(text -> lines.gap().add("", text));
        for (int i = 0; i < answer.found().size(); i++) {
            wave(i + 1, answer.found().get(i), lines.gap());
        }
        slower(answer).ifPresent(text -> lines.gap().add("", text));
        lines.gap();
        some("", answer.notes(), lines);
        answer.evidence().ifPresent(weakest -> lines.add("", weakest.text()));
        return lines;
    }

    /** The answer in one sentence. */
    public static String headline(Waves answer) {
        int all = answer.options().nodes().size();
        int going = all - answer.blocked().size();
        String verb = answer.options().replace() ? "replaced" : "drained";
        if (!answer.unknown().isEmpty() || (going == 0 && answer.verdict() == Result.UNKNOWN)) {
            return "Which nodes may be %s together is unknown:".formatted(verb);
        }
        if (going == 0) {
            return "No node may be %s now.".formatted(verb);
        }
        return "%s%s may be %s%s in %s."
                .formatted(
                        going == all ? "" : "Only " + going + " of ",
                        Wording.count(all, "node"),
                        verb,
                        going == all ? "" : ",",
                        Wording.count(answer.found().size(), "wave"));
    }

    /**
     * Returns the sentence that introduces waves which may not be acted on, because something was
     * not read.
     */
    public static Optional<String> tentative(Waves answer) {
        return answer.unknown().isEmpty() || answer.found().isEmpty()
                ? Optional.empty()
                : Optional.of("By what was read, the waves would be:");
    }

    /** Returns the sentences about the PodDisruptionBudgets that cost waves, if any do. */
    public static Optional<String> slower(Waves answer) {
        return answer.slower()
                .map(slower ->
                        "Without PodDisruptionBudgets it takes %s. These make it slower: %s."
                                        .formatted(
                                                Wording.count(slower.wavesWithout(), "wave"),
                                                Wording.names(slower.budgets()))
                                + slower.settings().stream()
                                        .limit(MOST)
                                        .map(" "::concat)
                                        .collect(Collectors.joining()));
    }

    /**
     * Nodes that cannot go for the same reasons.
     *
     * @param title names them
     */
    public record Alike(String title, List<String> nodes, WaveBlocker why) {}

    /** Returns the nodes that cannot be drained, grouped by their reasons. */
    public static List<Alike> blocked(Waves answer) {
        return blocked(answer.blocked());
    }

    /** Groups blocked nodes by their reasons. */
    public static List<Alike> blocked(List<Waves.Blocked> all) {
        Map<WaveBlocker, List<String>> nodes = new LinkedHashMap<>();
        all.forEach(one ->
                nodes.computeIfAbsent(one.blocker(), _ -> new ArrayList<>()).add(one.node()));
        return nodes.entrySet().stream()
                .map(each ->
                        new Alike(
                                title(each.getKey(), each.getValue()),
                                each.getValue(),
                                each.getKey()))
                .toList();
    }

    private static String title(WaveBlocker why, List<String> nodes) {
        String names = NodeNames.of(nodes);
        if (why.cause() == WaveBlocker.Cause.UNKNOWN) {
            return "Whether %s may be drained is unknown:".formatted(names);
        }
        return names
                + (why.passes()
                        ? " cannot be drained now:"
                        : " cannot be drained until something is changed:");
    }

    /**
     * Returns the heading of a wave.
     *
     * @param number counts from 1
     */
    public static String title(int number, Waves.Wave wave) {
        String zones =
                wave.zones().isEmpty()
                        ? ""
                        : (wave.zones().size() == 1 ? " in zone " : " in zones ")
                                + Wording.names(wave.zones());
        return "Wave %d: %s%s, with %s"
                .formatted(
                        number,
                        Wording.count(wave.nodes().size(), "node"),
                        zones,
                        wave.members().isEmpty()
                                ? "no member of a database"
                                : Wording.count(wave.members().size(), "member"));
    }

    /** Why the wave after the one of this number is not a part of it. */
    public static Optional<String> border(int number, Waves.Wave wave) {
        return wave.border()
                .map(border ->
                        "Not together with wave %d: %s"
                                .formatted(number + 1, border.reasons().getFirst()));
    }

    private static void add(Alike alike, Lines lines) {
        lines.add("", alike.title);
        some("  ", alike.why.reasons(), lines);
        alike.why.remedies().stream().limit(MOST).forEach(lines::toDo);
    }

    private static void wave(int number, Waves.Wave wave, Lines lines) {
        lines.add("", title(number, wave));
        lines.paragraph("  ", String.join(" ", wave.nodes()));
        if (!wave.leaders().isEmpty()) {
            lines.add("  ", "Leaders: " + Wording.names(wave.leaders()));
        }
        waiting(wave.waiting()).ifPresent(text -> lines.add("  ", text));
        wave.replaced().ifPresent(copies -> lines.add("  ", copies.summary(wave.nodes())));
        some("  ", wave.warnings().stream().map("warning: "::concat).toList(), lines);
        border(number, wave).ifPresent(text -> lines.add("  ", text));
    }

    static Optional<String> waiting(List<String> pods) {
        return pods.isEmpty()
                ? Optional.empty()
                : Optional.of("Pods that stay Pending during the wave: " + Wording.names(pods));
    }

    private static void some(String indent, List<String> texts, Lines lines) {
        texts.stream().limit(MOST).forEach(text -> lines.add(indent, text));
        if (texts.size() > MOST) {
            int more = texts.size() - MOST;
            lines.add(indent, "%d more %s in -o json.".formatted(more, more == 1 ? "is" : "are"));
        }
    }
}
