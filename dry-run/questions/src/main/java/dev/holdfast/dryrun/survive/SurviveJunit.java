package dev.holdfast.dryrun.survive;

import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Unread;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the answer of {@code holdfast survive} as JUnit XML, which CI systems can show: a suite
 * for each database, and a test for each goal.
 */
public final class SurviveJunit {
    private final StringBuilder xml = new StringBuilder();
    private final FailOn failOn;

    private record Test(String name, GoalAnswer answer, boolean counts, List<String> more) {}

    private SurviveJunit(FailOn failOn) {
        this.failOn = failOn;
    }

    /**
     * Returns the XML. A no is a failed test. An unknown is a failed test if {@code --fail-on} says
     * so, and a skipped one otherwise.
     */
    public static String of(Survive answer, NamespaceScope coverage, FailOn failOn) {
        SurviveJunit report = new SurviveJunit(failOn);
        Map<String, List<Test>> suites = new LinkedHashMap<>();
        answer.readFailures()
                .forEach(cause ->
                        suites.computeIfAbsent("cluster", _ -> new ArrayList<>())
                                .add(unknown("is read: " + cause, Unread.mayHide(cause))));
        coverage.note()
                .map(note -> new GoalAnswer("", Result.UNKNOWN, note, false))
                .ifPresent(part ->
                        suites.computeIfAbsent("cluster", _ -> new ArrayList<>())
                                .add(
                                        new Test(
                                                "all namespaces are covered",
                                                part,
                                                false,
                                                List.of())));
        // A database without a goal that counts is unknown, and fails the job like any other.
        Set<String> counted =
                answer.roles().stream()
                        .filter(role -> !role.counted().isEmpty())
                        .map(Survive.OfRole::policy)
                        .collect(Collectors.toSet());
        for (Survive.OfRole role : answer.worstFirst()) {
            List<String> more = new ArrayList<>(role.basis());
            more.addAll(role.notes());
            role.fix().ifPresent(more::add);
            answer.reporterHint()
                    .filter(_ -> role.evidence() != Evidence.REPORTED)
                    .ifPresent(more::add);
            for (int i = 0; i < role.answers().size(); i++) {
                GoalAnswer goal = role.answers().get(i);
                // CI systems track a test by its name, so the name is unique and does not depend on
                // the result.
                String name =
                        "%s, goal %d: %s"
                                .formatted(
                                        role.report().name(),
                                        i,
                                        role.report().goals().get(i).goal().text());
                boolean counts = role.counted().contains(goal) || !counted.contains(role.policy());
                suites.computeIfAbsent(role.policy(), _ -> new ArrayList<>())
                        .add(new Test(name, goal, counts, more));
            }
        }
        answer.skippedWorkloads()
                .forEach(name ->
                        suites.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(
                                        unknown(
                                                "is judged",
                                                "no policy covers it, and presets are off")));
        report.xml.append("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
        report.open(
                "",
                "testsuites",
                "holdfast survive",
                suites.values().stream().flatMap(List::stream).toList());
        suites.forEach(report::suite);
        return report.xml.append("</testsuites>\n").toString();
    }

    private static Test unknown(String name, String because) {
        return new Test(name, new GoalAnswer("", Result.UNKNOWN, because, false), true, List.of());
    }

    private boolean fails(Test test) {
        return test.answer.result() == Result.FAIL
                || (test.counts && failOn.fails(test.answer.result()));
    }

    private boolean isSkipped(Test test) {
        return test.answer.result() == Result.UNKNOWN && !fails(test);
    }

    private void open(String indent, String element, String name, List<Test> tests) {
        xml.append(
                "%s<%s name=\"%s\" tests=\"%s\" failures=\"%s\" errors=\"0\" skipped=\"%s\" time=\"0\">\n"
                        .formatted(
                                indent,
                                element,
                                text(name),
                                tests.size(),
                                tests.stream().filter(this::fails).count(),
                                tests.stream().filter(this::isSkipped).count()));
    }

    private void suite(String name, List<Test> tests) {
        open("  ", "testsuite", name, tests);
        for (Test test : tests) {
            String word = Wording.answer(test.answer.result());
            String message = text(word + ": " + test.answer.because());
            // GitLab shows the text of a failure, and not its message.
            String body =
                    Stream.concat(Stream.of(message), test.more.stream().map(SurviveJunit::text))
                            .collect(Collectors.joining("\n"));
            xml.append(
                    "    <testcase classname=\"%s\" name=\"%s\" time=\"0\">\n"
                            .formatted(text(name), text(test.name)));
            if (fails(test)) {
                xml.append(
                        "      <failure type=\"%s\" message=\"%s\">%s</failure>\n"
                                .formatted(word, message, body));
            } else {
                if (isSkipped(test)) {
                    xml.append("      <skipped message=\"%s\"/>\n".formatted(message));
                }
                xml.append("      <system-out>%s</system-out>\n".formatted(body));
            }
            xml.append("    </testcase>\n");
        }
        xml.append("  </testsuite>\n");
    }

    /** Only ASCII is written, so the file is right in any encoding of standard output. */
    static String text(String text) {
        StringBuilder safe = new StringBuilder();
        Printable.escape(text)
                .codePoints()
                .forEach(c -> {
                    if (c < ' '
                            || c == 0xFFFE
                            || c == 0xFFFF
                            || Character.getType(c) == Character.SURROGATE) {
                        safe.append('?');
                    } else if (c > '~' || "<>&\"".indexOf(c) >= 0) {
                        safe.append("&#").append(c).append(';');
                    } else {
                        safe.append((char) c);
                    }
                });
        return safe.toString();
    }
}
