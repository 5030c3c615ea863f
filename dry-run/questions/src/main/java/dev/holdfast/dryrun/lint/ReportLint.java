package dev.holdfast.dryrun.lint;

import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.report.Group;
import dev.holdfast.report.Member;
import dev.holdfast.report.ReportCheck;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks a DataReport for {@code holdfast lint}, to help the author of a reporter. It finds invalid
 * fields, numbers with which a replica group can never work, and members that do not match the
 * cluster's pods.
 */
public final class ReportLint {
    private ReportLint() {}

    /**
     * Returns the findings about one report.
     *
     * @param view if it has no nodes, the report is not compared with the cluster
     */
    public static List<Lint.Item> of(ClusterView view, ReportState report) {
        ReportSpec spec = report.report().spec();
        List<PolicyFinding> findings = new ArrayList<>();
        new ReportCheck(spec)
                .errors()
                .forEach(error ->
                        findings.add(
                                PolicyFinding.of(
                                        PolicyCode.REPORT, error.path(), error.message())));
        if (findings.isEmpty()) {
            for (int i = 0; i < spec.groups().size(); i++) {
                String path = "spec.groups[" + i + "]";
                doubt(report, spec.groups().get(i))
                        .map(doubt -> PolicyFinding.of(PolicyCode.REPORT_NEEDS, path, doubt))
                        .ifPresent(findings::add);
            }
            if (view.nodeCount() > 0) {
                findings.addAll(againstCluster(view, report));
            }
        }
        return findings.stream().map(it -> new Lint.Item(report.report().key(), it)).toList();
    }

    /** Returns what is wrong with a group's numbers, such as a quorum that is no majority. */
    private static Optional<String> doubt(ReportState report, Group group) {
        if (group.choose().isPresent()) {
            return Optional.empty();
        }
        int copies = group.withoutPod().size() + group.lacks().orElse(0);
        int votes = copies;
        for (String pod : group.members()) {
            Member member = Objects.requireNonNull(report.member(pod));
            copies += member.holdsData() && member.voteCount() > 0 ? group.copiesOf(pod) : 0;
            votes += member.voteCount();
        }
        int needed = Math.max(group.read().orElse(1), group.write().orElse(1));
        if (needed > copies) {
            return Optional.of(
                    "%s needs %d current copies and has only %d, so it never works"
                            .formatted(group.name(), needed, copies));
        }
        int quorum = group.quorum().orElse(0);
        if (quorum > votes) {
            return Optional.of(
                    "%s needs %d votes and has only %d, so it never works"
                            .formatted(group.name(), quorum, votes));
        }
        return quorum > 0 && 2 * quorum <= votes - group.lacks().orElse(0)
                ? Optional.of(
                        "quorum %d is no majority of the %d votes of %s"
                                .formatted(quorum, votes, group.name()))
                : Optional.empty();
    }

    /** Warns if the report is stale, or describes pods that are gone or have restarted since. */
    private static List<PolicyFinding> againstCluster(ClusterView view, ReportState report) {
        List<PolicyFinding> findings = new ArrayList<>();
        ReportSpec spec = report.report().spec();
        report.fault(view.time())
                .map(fault ->
                        PolicyFinding.of(
                                PolicyCode.REPORT_OLD,
                                spec.failure().isPresent() ? "spec.failure" : "spec.observedAt",
                                fault + "; it gives no yes"))
                .ifPresent(findings::add);
        for (int i = 0; i < spec.members().size(); i++) {
            Member member = spec.members().get(i);
            @Nullable PodState pod = view.pod(report.report().namespace(), member.pod());
            if (pod == null || !report.vouchesFor(pod)) {
                findings.add(
                        PolicyFinding.of(
                                PolicyCode.REPORT_OLD,
                                "spec.members[" + i + "]",
                                why(member, pod)));
            }
        }
        return findings;
    }

    private static String why(Member member, @Nullable PodState pod) {
        if (pod == null) {
            return "there is no pod %s in the report's namespace".formatted(member.pod());
        }
        return pod.uid().isEmpty() || pod.uid().equals(member.uid())
                ? "pod %s turned Ready after observedAt, so it is not current".formatted(pod.name())
                : "pod %s has the uid %s, and the report another, so it is not current"
                        .formatted(pod.name(), pod.uid());
    }
}
