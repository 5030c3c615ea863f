package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.drain.ReplacedCopies;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.reason.Remedy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Prints the answer of {@code holdfast waves} on one screen, if the whole text is longer: each
 * reason once, and a line for each wave.
 */
public final class WavesBrief {
    private static final int REASONS = 4;
    private static final int WAVES = 8;

    private WavesBrief() {}

    public static Lines of(Waves answer) {
        Lines lines = new Lines().verdict(WavesText.headline(answer), answer.verdict());
        answer.unknown().forEach(cause -> lines.add("  ", cause));
        blocked(answer, lines.gap());
        WavesText.tentative(answer).ifPresent(text -> lines.gap().add("", text));
        List<Waves.Wave> waves = answer.found();
        lines.gap();
        for (int i = 0; i < Math.min(WAVES, waves.size()); i++) {
            lines.add("", "Wave %d: %s".formatted(i + 1, NodeNames.of(waves.get(i).nodes())));
        }
        more(waves.size() - WAVES, "wave", lines);
        List<String> alerts =
                waves.stream().flatMap(wave -> wave.alerts().stream()).distinct().toList();
        List<String> warnings =
                waves.stream()
                        .flatMap(wave -> wave.warnings().stream())
                        .distinct()
                        .filter(warning -> !alerts.contains(warning))
                        .toList();
        lines.gap();
        WavesText.waiting(
                        waves.stream().flatMap(wave -> wave.waiting().stream()).distinct().toList())
                .ifPresent(text -> lines.add("", text));
        alerts.forEach(alert -> lines.add("", "warning: " + alert));
        waves.stream()
                .flatMap(wave -> wave.replaced().flatMap(ReplacedCopies::trustText).stream())
                .distinct()
                .forEach(text -> lines.add("", text));
        warnings.stream().limit(REASONS).forEach(warning -> lines.add("", "warning: " + warning));
        more(warnings.size() - REASONS, "warning", lines);
        answer.notes().stream().limit(REASONS).forEach(note -> lines.add("", note));
        more(answer.notes().size() - REASONS, "note", lines);
        WavesText.slower(answer).ifPresent(text -> lines.gap().add("", text));
        answer.evidence().ifPresent(weakest -> lines.gap().add("", weakest.text()));
        return lines.gap()
                .add(
                        "",
                        "More: --verbose (every node and wave)  holdfast drain-check NODE  -o json");
    }

    /** Adds the reasons that block the most nodes, each with its first fix. */
    private static void blocked(Waves answer, Lines lines) {
        Map<String, List<Waves.Blocked>> byReason = new LinkedHashMap<>();
        for (Waves.Blocked one : answer.blocked()) {
            one.blocker()
                    .reasons()
                    .forEach(reason ->
                            byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(one));
        }
        Set<Remedy> said = new HashSet<>();
        byReason.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> -each.getValue().size()))
                .limit(REASONS)
                .forEach(each -> {
                    lines.add(
                            "",
                            NodeNames.of(each.getValue().stream().map(Waves.Blocked::node).toList())
                                    + ": "
                                    + each.getKey());
                    each.getValue()
                            .getFirst()
                            .blocker()
                            .firstFix(each.getKey())
                            .filter(said::add)
                            .ifPresent(fix -> lines.toDo(fix));
                });
        more(byReason.size() - REASONS, "reason", lines);
    }

    private static void more(int count, String what, Lines lines) {
        if (count > 0) {
            lines.add("", "... and %d more %s%s".formatted(count, what, count == 1 ? "" : "s"));
        }
    }
}
