package dev.holdfast.reporters.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.Group;
import dev.holdfast.report.Member;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.targets.Pod;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** From what a reporter has seen to a report. */
final class ReportBuilderTest {
    private final Recorded database = Recorded.of("db", 3);
    private final Pod first = database.pods().get(0);
    private final Pod second = database.pods().get(1);

    private ReportSpec report(Consumer<Observation> fill) {
        return database.report((_, seen) -> fill.accept(seen));
    }

    @Test
    void aPodThatNobodyMentionsIsAMemberThatIsNotCurrent() {
        ReportSpec report =
                report(seen -> {
                    seen.member(first).current();
                    seen.group("all").member(first);
                });

        assertThat(report.members())
                .extracting(Member::current)
                .containsExactly(true, false, false);
        assertThat(report.members().getLast().because()).contains("does not answer");
        assertThat((List<?>) ReportDocument.SPEC.write(report).get("groups"))
                .isEqualTo(List.of(Map.of("name", "all", "members", List.of("db-0"))));
    }

    @Test
    void equalGroupsStandOnceWhateverTheirOrder() {
        List<Group> groups =
                report(
                                seen -> {
                                    seen.group("c").member(second).member(first).member(second);
                                    seen.group("b").member(second).member(first);
                                    seen.group("a").member(first).member(second);
                                })
                        .groups();

        assertThat(groups).extracting(Group::name).containsExactly("a", "c");
        assertThat(groups.getFirst().count()).contains(2);
        assertThat(groups.getLast().copies()).isEqualTo(Map.of("db-1", 2));
    }

    @Test
    void anyTextFitsAndNoMemberWithoutAPodVanishes() {
        String odd = "\u001b[2J\n" + "\uD83D\uDE00".repeat(1000);
        ReportSpec report =
                report(seen -> {
                    seen.member(first).behind(odd).serves(odd + 1);
                    seen.member(second).behind("").serves(odd + 2);
                    seen.group(odd).because(odd).withoutPod(odd + 1).withoutPod(odd + 2);
                    seen.group("").withoutPod("").withoutPod("");
                    seen.unseen(odd);
                });

        assertThat(report.failure()).isEmpty();
        assertThat(report.toString()).doesNotContain("\u001b", "\n");
        assertThat(report.groups()).allMatch(group -> group.withoutPod().size() == 2);
        assertThat(report.members()).extracting(Member::group).doesNotHaveDuplicates();
    }

    @Test
    void whatMakesNoValidReportIsAFailure() {
        Pod stranger = Recorded.pod("stranger", "db", "127.0.0.99");

        assertThat(report(_ -> {}).failure()).contains("the database names no replica group");
        assertThat(report(seen -> seen.group("g").member(stranger)).failure()).isPresent();
        assertThat(report(seen -> seen.group("g").member(first).needs(1, -1)).failure())
                .isPresent();
        assertThat(report(seen -> seen.group("g").member(first).lacks(5000)).failure()).isPresent();
    }

    @Test
    void groupsThatRepeatALongNameOrManyNodesAreAFailure() {
        String name = "n".repeat(1 << 20);
        for (Consumer<Observation> one :
                List.<Consumer<Observation>>of(
                        seen -> seen.group(name), seen -> seen.group("g").withoutPod(name))) {
            ReportSpec report =
                    report(seen -> IntStream.range(0, 100).forEach(_ -> one.accept(seen)));

            assertThat(report.failure()).contains("the replica groups take more than 48 MiB");
        }
    }
}
