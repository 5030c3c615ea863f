package dev.holdfast.dryrun.survive;

import static dev.holdfast.dryrun.Examples.fields;
import static dev.holdfast.dryrun.Examples.survive;
import static dev.holdfast.dryrun.Examples.withRole;
import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.SmallCluster.DB;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Examples;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.advice.SearchBudget;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Unread;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SurviveTest {
    private static final String GOALS = "survive: [{lose: {zone: 1}}, {lose: {node: 1}}]";

    private static SmallCluster twoInOneZone() {
        return withRole("replication: {factor: 3}, " + GOALS)
                .nodes("a1", "a2", "b1", "c1")
                .db("db-0@a1", "db-1@a2", "db-2@b1");
    }

    @Test
    void aSelectorThatMatchesNothingIsNoOutage() {
        assertThat(
                        SurviveText.of(
                                        survive(withRole("replication: {factor: 3}").nodes("a1")),
                                        Set.of())
                                .text())
                .contains("no pod matches")
                .doesNotContain("cannot be read");
    }

    @Test
    void theTextSaysWhatFailsWhyAndWhatToDo() {
        assertThat(SurviveText.of(survive(twoInOneZone()), Set.of()).text())
                .isEqualTo(
                        """
                        db/db: 3 members
                          Evidence: declared.

                          IF THIS FAILS   STILL WORKS?   DETAILS
                          any 1 zone      NO             without zone a, the data cannot be read or
                                                         written
                          any 1 node      yes            no further member may fail

                          To fix it: move db-0 from a1 to c1 (zone c)
                            db-0 starts empty, and must resync from the other members. That cannot be
                              undone.
                            holdfast move db/db-0
                        """);
    }

    @Test
    void noMemberIsDeletedWhileSomethingIsUnread() {
        Survive answer =
                new Questions(
                                new Situation(
                                        twoInOneZone().view(),
                                        List.of(),
                                        PresetResources.NONE,
                                        Instant.EPOCH,
                                        true,
                                        List.of(new Unread("pods", true))))
                        .surviveBy("db/db");

        assertThat(SurviveText.of(answer, Set.of()).text())
                .contains("move db-0")
                .doesNotContain("kubectl", "holdfast move");
    }

    @Test
    void severalParkedMembersAreEachUnparked() {
        SmallCluster cluster = Examples.parked(twoInOneZone().db("db-0", "db-1"), 3, "0-1", "db-0");
        Examples.parked(cluster, 3, "0-1", "db-1");

        assertThat(SurviveText.of(survive(cluster), Set.of()).text())
                .contains(
                        "unpark db-0, unpark db-1\n",
                        "holdfast unpark db/db-0",
                        "holdfast unpark db/db-1")
                .doesNotContain("start db-");
    }

    private static Survive withStalledStandby(String uid) {
        return survive(
                withRole("replication: {factor: 3}, quorum: {read: One, write: One}, " + GOALS)
                        .nodes("a1", "b1", "c1")
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .change("db-2", pod -> pod.uid = uid)
                        .report(
                                "pg",
                                """
                                {observedAt: '%s', groups: [{name: g, members: [db-0, db-1, db-2], read: 1, write: 1}],
                                 members: [{pod: db-0, uid: db-0, current: true}, {pod: db-1, uid: db-1, current: true},
                                  {pod: db-2, uid: db-2, current: false, because: has not replayed 10 kB of WAL}]}
                                """
                                        .formatted(NOW)));
    }

    @Test
    void aMemberThatIsBehindIsNamedAlthoughAllGoalsHold() {
        Survive answer = withStalledStandby("db-2");
        String sentence = "db-2 has not replayed 10 kB of WAL, according to report pg.";

        assertThat(answer.result()).isEqualTo(Result.HOLD);
        assertThat(SurviveText.of(answer, Set.of()).text()).containsOnlyOnce("Note: " + sentence);
        assertThat(SurviveBrief.of(answer).text()).containsOnlyOnce("db/db: " + sentence);
        assertThat(SurviveJson.of(answer).roles().getFirst().notes()).containsExactly(sentence);
    }

    @Test
    void aNewPodDoesNotGetTheWordsAboutItsPredecessor() {
        assertThat(withStalledStandby("new").roles().getFirst().notes()).isEmpty();
    }

    @Test
    void aParkedMemberIsCalledParked() {
        SmallCluster cluster = Examples.parked(twoInOneZone().db("db-1"), 3, "1", "db-1");

        assertThat(SurviveText.of(survive(cluster), Set.of()).text().lines())
                .endsWith(
                        "  Note: db-1 is parked.",
                        "  To fix both: unpark db-1, start db-1 on c1 (zone c)",
                        "    holdfast unpark db/db-1");
    }

    @Test
    void noLineIsWiderThanATerminal() {
        assertThat(
                        SurviveText.of(survive(twoInOneZone()), EnumSet.allOf(Survive.Detail.class))
                                .text()
                                .lines())
                .allMatch(line -> line.length() <= 80);
    }

    @Test
    void membersThatDoNotRunAreNamed() {
        SmallCluster cluster =
                withRole("replication: {factor: 3}")
                        .nodes("a1", "b1")
                        .owner("db", 3, DB)
                        .db("db-0@a1", "db-1");

        String text = SurviveText.of(survive(cluster), Set.of()).text();

        assertThat(text).startsWith("db/db: 3 members, 2 not running (db-1, db-2)\n");
        assertThat(text).contains("the data cannot be read or written now");
    }

    @Test
    void theTreeHasTheNamesThatProgramsRead() {
        Map<String, Object> role = role(twoInOneZone());

        assertThat(role.keySet())
                .containsExactly(
                        "policy",
                        "name",
                        "members",
                        "missing",
                        "sets",
                        "goals",
                        "conditions",
                        "exposure",
                        "advice",
                        "redundant",
                        "evidence",
                        "needs",
                        "notes",
                        "reports");
        Map<?, ?> failing = (Map<?, ?>) ((List<?>) requireNonNull(role.get("goals"))).getFirst();
        assertThat(failing.get("result")).isEqualTo("fail");
        assertThat(failing.get("margin")).isEqualTo(-1);
        assertThat(failing.get("breakingFailure")).isEqualTo(List.of("zone/a"));
        assertThat(failing.get("lost")).isEqualTo(List.of("Read", "Write"));
        assertThat(failing.get("set")).isEqualTo("");
    }

    @Test
    void aGroupThatIsLargerThanDeclaredIsUnknownAndNotSafe() {
        SmallCluster cluster =
                withRole("replication: {by: All, factor: 2}, quorum: {read: One, write: One}")
                        .nodes("a1", "b1", "c1")
                        .db("db-0@a1", "db-1@b1", "db-2@c1");

        Map<?, ?> exposure = (Map<?, ?>) requireNonNull(role(cluster).get("exposure"));

        assertThat(exposure.get("setsUnknown")).isEqualTo(1.0);
        assertThat(exposure.get("setsWithSlack")).isEqualTo(0.0);
    }

    private static Map<String, Object> role(SmallCluster cluster) {
        Object roles = requireNonNull(fields(SurviveJson.of(survive(cluster))).get("roles"));
        Map<String, Object> first = new LinkedHashMap<>();
        ((Map<?, ?>) ((List<?>) roles).getFirst())
                .forEach((key, value) -> first.put((String) key, value));
        return first;
    }

    @Test
    void removalOfMembersIsNotTriedForTheText() {
        SearchBudget budget = SearchBudget.of(1);
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "b1", "c1")
                        .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]")
                        .db("db-0@a1", "db-1@b1", "db-2@c1");
        Survive answer =
                Survive.of(
                        _ -> true,
                        Databases.without(cluster.view()),
                        DisruptionBudgets.NONE,
                        NOW,
                        budget);
        SurviveText.of(answer, EnumSet.allOf(Survive.Detail.class)).text();

        assertThat(budget.take()).as("the text has tried no change").isTrue();
    }
}
