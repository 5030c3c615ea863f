package dev.holdfast.status;

import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.report.Group;
import dev.holdfast.report.Member;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Why a reported group does not hold, as clauses in the database's words. */
public final class ReportFacts {
    private static final int MOST = 4;

    private ReportFacts() {}

    /** What is special about the group, or else what it is; last, why its report is not fresh. */
    public static List<String> of(ReportedGroup reported, Instant now) {
        Group group = reported.group();
        List<String> facts = new ArrayList<>();
        group.because().ifPresent(facts::add);
        for (String pod : group.members()) {
            about(reported, reported.member(pod)).ifPresent(fact -> facts.add(pod + " " + fact));
        }
        reported.missing()
                .forEach(pod ->
                        facts.add("%s counts in %s and has no pod".formatted(pod, group.name())));
        reported.downWithoutPod()
                .forEach(name ->
                        facts.add("%s counts in %s and has no pod".formatted(name, group.name())));
        int lacks = group.lacks().orElse(0);
        if (lacks > 0) {
            facts.add("%s lacks %s".formatted(group.name(), copies(lacks)));
        }
        List<String> said = new ArrayList<>(facts.subList(0, Math.min(MOST, facts.size())));
        // Among several groups, a fact about a member does not tell which one fails.
        boolean unnamed =
                reported.report().groups().size() > 1 && group.behind().isEmpty() && lacks == 0;
        // The copies of a group without data are weights, and its cause says what they mean.
        boolean weighted = group.data().orElse(1) == 0 && !group.copies().isEmpty();
        if (said.isEmpty() || (unnamed && !weighted)) {
            said.add(shape(reported));
        }
        reported.report().fault(now).ifPresent(said::add);
        return said;
    }

    private static Optional<String> about(ReportedGroup reported, Member member) {
        if (reported.isBehind(member.pod()) && member.current()) {
            return Optional.of("is behind in " + reported.group().name());
        }
        if (member.because().isPresent()) {
            return member.because();
        }
        if (!member.current()) {
            return Optional.of("is behind");
        }
        if (!member.holdsData()) {
            return Optional.of("holds no data");
        }
        if (member.voteCount() == 0) {
            return Optional.of("has no vote");
        }
        return member.mayLead() ? Optional.empty() : Optional.of("cannot take over");
    }

    private static String shape(ReportedGroup reported) {
        Group group = reported.group();
        QuorumNeeds needs = reported.needs();
        String members = Wording.names(group.members());
        if (group.choose().isPresent()) {
            return "%s has %s on any members%s, and a write needs %d"
                    .formatted(
                            group.name(),
                            copies(group.choose().get()),
                            group.racks().isEmpty() ? "" : " over their racks",
                            needs.acks());
        }
        if (group.members().isEmpty()) {
            return group.name() + " has no copy on a pod";
        }
        if (reported.size() == 1) {
            return "%s has one copy, on %s".formatted(group.name(), members);
        }
        return needs.write() > 0
                ? "%s needs %d of the votes of %s".formatted(group.name(), needs.write(), members)
                : "%s has %s, on %s, and a write needs %d"
                        .formatted(group.name(), copies(reported.size()), members, needs.acks());
    }

    private static String copies(int count) {
        return count == 1 ? "one copy" : count + " copies";
    }
}
