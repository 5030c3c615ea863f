package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.locality.Locality;
import dev.holdfast.dryrun.text.Lines;
import java.util.List;

/**
 * The part of {@code holdfast advise} about pods that run on a node without a copy of their
 * volumes.
 *
 * @param restarts the pods that a restart would bring to their data, in the order to restart them
 * @param untried how many more pods run away from their data, and were not examined
 * @param others how many were examined, and need more than a restart
 */
public record LocalityAdvice(List<Restart> restarts, int untried, int others) {

    public static final LocalityAdvice NONE = new LocalityAdvice(List.of(), 0, 0);

    public LocalityAdvice {
        restarts = List.copyOf(restarts);
    }

    /**
     * A pod, its node, and the node with its data that the next pod would get.
     *
     * @param pod {@code namespace/name}
     */
    public record Restart(String pod, String from, String to) {}

    /** Summarizes the answer of {@code holdfast locality}. */
    public static LocalityAdvice of(Locality all) {
        List<Locality.OfPod> away =
                all.pods().stream().filter(one -> one.place().isAway()).toList();
        List<Restart> restarts =
                away.stream()
                        .filter(one -> !one.primary())
                        .flatMap(one ->
                                one
                                        .home()
                                        .map(to ->
                                                new Restart(
                                                        one.pod().key(),
                                                        one.pod().node().orElseThrow(),
                                                        to))
                                        .stream())
                        .toList();
        int untried = (int) away.stream().filter(one -> one.way().isEmpty()).count();
        return new LocalityAdvice(restarts, untried, away.size() - restarts.size() - untried);
    }

    void addTo(Lines lines) {
        if (!restarts.isEmpty()) {
            lines.gap().add("", "A restart would make these pods local:");
            lines.table(
                    List.of("POD", "NODE", "NODE WITH A COPY"),
                    2,
                    restarts.stream().map(one -> List.of(one.pod, one.from, one.to)).toList());
            lines.add("  ", "holdfast move --to-copies restarts them one at a time.");
        }
        if (untried + others > 0) {
            lines.gap()
                    .add(
                            "",
                            "%s that are remote: %d. holdfast locality says whether a label or a copy helps."
                                    .formatted(
                                            restarts.isEmpty() ? "Pods" : "Other pods",
                                            untried + others));
        }
    }
}
