package dev.holdfast.reporters.ask;

import static dev.holdfast.report.ReportSpec.LONGEST_NAME;
import static dev.holdfast.report.ReportSpec.LONGEST_TEXT;

import dev.holdfast.policy.document.Problem;
import dev.holdfast.report.Group;
import dev.holdfast.report.Member;
import dev.holdfast.report.ReportCheck;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes the report of one database. Defaults are left out, and equal facts give equal reports. */
public final class ReportBuilder {
    private static final int MOST_UNSEEN = 8;

    /** More are summarised: the guard judges each group of a member for its eviction. */
    private static final int MOST_GROUPS = 1000;

    /** Leaves room for a number that tells two cut names apart. */
    private static final int LONGEST_MEMBER = LONGEST_NAME - 8;

    private final Target target;
    private final ReportTexts texts;

    /**
     * @param hidden passwords that a database may have put into a name
     */
    public ReportBuilder(Target target, List<String> hidden) {
        this.target = target;
        this.texts = new ReportTexts(hidden);
    }

    /**
     * What was seen, as a report without an error.
     *
     * @throws Unanswered when there is no such report
     */
    public ReportSpec of(Observation seen, Instant observedAt) throws Unanswered {
        return of(seen, observedAt, MOST_GROUPS);
    }

    ReportSpec of(Observation seen, Instant observedAt, int mostGroups) throws Unanswered {
        if (seen.groups.isEmpty()) {
            throw new Unanswered(Unanswered.Kind.NONSENSE, "the database names no replica group");
        }
        List<Group> groups =
                new ReportSummary(seen, mostGroups)
                        .of(GroupShape.merged(seen.groups)).stream()
                                .map(this::group)
                                .sorted(
                                        Comparator.comparing(Group::name)
                                                .thenComparing(Group::toString))
                                .toList();
        return checked(
                new ReportSpec(
                        time(observedAt),
                        texts.fit(target.database(), LONGEST_NAME),
                        Optional.empty(),
                        Optional.empty(),
                        members(seen),
                        groups,
                        seen.unseen.stream()
                                .flatMap(sentence -> texts.fit(sentence, LONGEST_TEXT).stream())
                                .limit(MOST_UNSEEN)
                                .toList()));
    }

    /** The report after a failure. It keeps what an earlier one knew, and so its noes. */
    public ReportSpec failed(Unanswered why, Optional<ReportSpec> earlier, Instant now) {
        String told = why.getMessage() + target.hint().map("; "::concat).orElse("");
        Optional<String> failure = texts.fit(told, LONGEST_TEXT).or(() -> Optional.of("no cause"));
        List<Member> unknown =
                members(new Observation()).stream().limit(ReportSpec.MOST_MEMBERS).toList();
        Optional<ReportSpec> kept = earlier.filter(report -> !report.groups().isEmpty());
        return new ReportSpec(
                kept.map(ReportSpec::observedAt).orElse(time(now)),
                texts.fit(target.database(), LONGEST_NAME),
                failure,
                Optional.empty(),
                kept.map(ReportSpec::members).orElse(unknown),
                kept.map(ReportSpec::groups).orElse(List.of()),
                kept.map(ReportSpec::unseen).orElse(List.of()));
    }

    /**
     * The same where the database is the cause. No answer is a yes then.
     *
     * @param silent the names of the members that hang while others answer
     */
    public ReportSpec failing(
            Unanswered why, Optional<ReportSpec> earlier, Instant now, Set<String> silent) {
        ReportSpec report = failed(why, earlier, now);
        return new ReportSpec(
                report.observedAt(),
                report.database(),
                report.failure(),
                Optional.of(time(now)),
                report.members().stream()
                        .map(it ->
                                silent.contains(it.pod())
                                        ? it.silenced(MemberObservation.SILENT)
                                        : it)
                        .toList(),
                report.groups(),
                report.unseen());
    }

    private static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.MILLIS).toString();
    }

    private static ReportSpec checked(ReportSpec report) throws Unanswered {
        List<Problem> problems = new ArrayList<>();
        var _ = ReportDocument.SPEC.read(ReportDocument.SPEC.write(report), problems);
        problems.addAll(new ReportCheck(report).errors());
        if (!problems.isEmpty()) {
            Problem first = problems.getFirst();
            throw new Unanswered(
                    Unanswered.Kind.NONSENSE,
                    "the replies make no valid report: %s %s"
                            .formatted(first.path(), first.message()));
        }
        return report;
    }

    private List<Member> members(Observation seen) {
        return target.pods().stream()
                .sorted(Comparator.comparing(Pod::name))
                .map(pod -> member(pod, seen.members.get(pod.name())))
                .toList();
    }

    private Member member(Pod pod, @Nullable MemberObservation told) {
        MemberObservation seen = told == null ? new MemberObservation().silent() : told;
        return new Member(
                pod.name(),
                pod.uid(),
                seen.current,
                unless(seen.silent, false),
                unless(seen.leader, false),
                unless(seen.votes, 1),
                unless(seen.electable, true),
                unless(seen.witness, false),
                Optional.ofNullable(seen.group).filter(it -> !it.isEmpty()).map(texts::label),
                texts.fit(seen.because, LONGEST_TEXT));
    }

    private Group group(GroupObservation seen) {
        Map<String, Integer> copies = new HashMap<>();
        seen.members.forEach(pod -> copies.merge(pod, 1, Integer::sum));
        copies.values().removeIf(count -> count == 1);
        Map<String, String> racks = new HashMap<>();
        seen.members.forEach(pod -> rack(seen, pod).ifPresent(rack -> racks.put(pod, rack)));
        Set<String> withoutPod = new LinkedHashSet<>();
        for (String member : seen.withoutPod) {
            String name = texts.fit(member, LONGEST_MEMBER).orElse("a member without a name");
            // Each one counts, so none may vanish among equal names.
            boolean taken = withoutPod.contains(name) || seen.members.contains(name);
            String own = taken ? "%s (%d)".formatted(name, withoutPod.size() + 1) : name;
            withoutPod.add(own);
            rack(seen, member).ifPresent(rack -> racks.put(own, rack));
        }
        return new Group(
                texts.fit(seen.name, LONGEST_NAME).orElse("a group without a name"),
                unless(seen.count, 1),
                Optional.ofNullable(seen.role),
                seen.members.stream().distinct().toList(),
                seen.behind.stream().distinct().toList(),
                List.copyOf(withoutPod),
                unless(seen.lacks, 0),
                copies,
                unless(seen.read, 0),
                unless(seen.write, 0),
                unless(seen.quorum, 0),
                unless(seen.data, 1),
                unless(seen.acked, 0),
                unless(seen.inMemory, false),
                unless(seen.guardOnly, false),
                unless(seen.choose, 0),
                racks,
                unless(seen.perRack, 0),
                texts.fit(seen.because, LONGEST_TEXT));
    }

    private Optional<String> rack(GroupObservation seen, String member) {
        return Optional.ofNullable(seen.racks.get(member)).map(texts::label);
    }

    private static <T> Optional<T> unless(T value, T usual) {
        return value.equals(usual) ? Optional.empty() : Optional.of(value);
    }
}
