package dev.holdfast.reporters.run;

import dev.holdfast.report.Group;
import dev.holdfast.report.Member;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.targets.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A report in the store, and whether a later one is worth a write.
 *
 * @param pods as they were when the database was asked
 * @param at when it was written
 */
record StoredReport(ReportSpec report, List<Pod> pods, Instant at) {
    /** Under two writes a minute, and time for ten more tries before the report is stale. */
    private static final Duration RENEWAL = Duration.ofSeconds(35);

    /** The fields of a {@link Member} and a {@link Group} that no verdict depends on. */
    private static final Set<String> WORDS = Set.of("because", "name", "count");

    boolean isOutdatedBy(StoredReport next) {
        boolean failing = report.databaseFailedAt().isPresent();
        if (report.failure().isPresent() != next.report.failure().isPresent()
                || failing != next.report.databaseFailedAt().isPresent()) {
            return true;
        }
        boolean due = Duration.between(at, next.at).abs().compareTo(RENEWAL) >= 0;
        if (report.failure().isPresent()) {
            return (due && (failing || !report.failure().equals(next.report.failure())))
                    || differs(next);
        }
        return due
                || !samePods(pods, next.pods)
                || next.pods.stream().anyMatch(pod -> !isAfter(pod) && next.isAfter(pod))
                || differs(next);
    }

    /** A node's clock may be ahead, and then a report is too early to vouch for its pod. */
    private boolean isAfter(Pod pod) {
        return report.observed().orElse(Instant.EPOCH).getEpochSecond() >= pod.readySince();
    }

    private boolean differs(StoredReport next) {
        // Most rounds of a quiet database end at the first comparison.
        boolean equal =
                report.members().equals(next.report.members())
                        && report.groups().equals(next.report.groups());
        return !equal && !facts(report).equals(facts(next.report));
    }

    /** Members and groups as trees, so that a new field counts without a change here. */
    private static Set<Set<Map.Entry<?, ?>>> facts(ReportSpec report) {
        return ReportDocument.SPEC.write(report).values().stream()
                .filter(List.class::isInstance)
                .flatMap(list -> ((List<?>) list).stream())
                .filter(Map.class::isInstance)
                .map(item -> withoutWords((Map<?, ?>) item))
                .collect(Collectors.toSet());
    }

    private static Set<Map.Entry<?, ?>> withoutWords(Map<?, ?> item) {
        return item.entrySet().stream()
                .filter(field -> !WORDS.contains(String.valueOf(field.getKey())))
                .collect(Collectors.toSet());
    }

    /** Whether none has come, gone or restarted. */
    static boolean samePods(List<Pod> before, List<Pod> after) {
        return lives(before).equals(lives(after));
    }

    private record Life(String uid, boolean ready, long readySince) {}

    private static List<Life> lives(List<Pod> pods) {
        return pods.stream()
                .map(pod -> new Life(pod.uid(), pod.ready(), pod.readySince()))
                .toList();
    }
}
