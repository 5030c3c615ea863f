package dev.holdfast.app.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.WebhookCoverage;
import dev.holdfast.controller.installation.InstallationFacts;
import dev.holdfast.controller.installation.InstallationFacts.Storage;
import dev.holdfast.controller.installation.SchedulerFacts;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.Schedulers.State;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InstallationStatusTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    private Instant written = NOW.minusSeconds(30);
    private int ready = 2;
    private String unwritten = "";
    private WebhookCoverage webhooks = WebhookCoverage.COVERED;
    private SchedulerFacts scheduler = probed(State.ASKING, 300, "");
    private Storage.State storage = Storage.State.READ;
    private Optional<InstallationFacts.Remote> remote = Optional.empty();
    private Optional<InstallationFacts.Stranded> stranded = Optional.empty();

    private Optional<InstallationFacts.Moves> lists = Optional.empty();

    private static SchedulerFacts probed(State state, int secondsAgo, String doubt) {
        return new SchedulerFacts(
                "default-scheduler",
                false,
                state,
                "tls: \u001b[2J",
                Optional.of(NOW.minusSeconds(secondsAgo)),
                doubt,
                Optional.empty());
    }

    private InstallationFacts facts() {
        List<String> names = IntStream.range(0, 20).mapToObj(i -> "team-" + i).toList();
        return new InstallationFacts(
                written,
                "0.7.0",
                new InstallationFacts.Webhooks(webhooks, "timeout", unwritten),
                scheduler,
                List.of(new Storage("longhorn", storage, "forbidden")),
                List.of(
                        new InstallationFacts.Namespaces(
                                "locality", "Preferred", false, 5000, names)),
                remote,
                stranded,
                lists);
    }

    private InstallationStatus status() {
        return InstallationStatus.of(
                "holdfast", new InstallationStatus.Instances(ready, 2), Optional.of(facts()), NOW);
    }

    private void assertIs(Result result) {
        InstallationStatus status = status();
        assertThat(status.result()).isEqualTo(result);
        assertThat(status.json().checks())
                .allMatch(check -> check.result().equals("ok") == check.next().isEmpty());
        assertThat(status.lines().text()).doesNotContain("\u001b");
        assertThat(status.lines().text().lines()).hasSizeLessThanOrEqualTo(Lines.SCREEN);
    }

    @Test
    void aWorkingInstallationHasALineForEachCheck() {
        assertThat(status().lines().text())
                .isEqualTo(
                        """
                        Holdfast 0.7.0 in the namespace holdfast works.

                          CHECK              RESULT   FOUND
                          instances          ok       Ready: 2 of 2.
                          webhooks           ok       The API server reaches them.
                          scheduler          ok       default-scheduler asks Holdfast (5 min ago).
                          storage/longhorn   ok       Holdfast reads where its copies are.

                        Switched on:
                          locality Preferred: team-0, team-1, team-2, team-3, team-4 and 4995 more
                        """);
    }

    @ParameterizedTest
    @CsvSource({
        "ASKING,700,,HOLD",
        "ASKING,730,,UNKNOWN",
        "ASKING,5,a quota,UNKNOWN",
        "MISSING,5,,FAIL",
        "NOT_ASKING,5,,FAIL",
        "UNWATCHED,5,,UNKNOWN"
    })
    void theClustersSchedulerWorksOnlyByARecentProbe(
            State state, int age, @Nullable String doubt, Result result) {
        scheduler = probed(state, age, Objects.requireNonNullElse(doubt, ""));
        assertIs(result);
    }

    @ParameterizedTest
    @CsvSource({"LEADING,HOLD", "MISSING,FAIL", "UNDECIDED,UNKNOWN", "UNWATCHED,UNKNOWN"})
    void holdfastsOwnSchedulerWorksWhileItLeads(State state, Result result) {
        scheduler = SchedulerFacts.ofOwn(Schedulers.of(WellKnown.SCHEDULER).in(state));
        assertIs(result);
    }

    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE,READ,FAIL",
        "UNPROVEN,READ,UNKNOWN",
        "UNDECIDED,READ,UNKNOWN",
        "COVERED,FAILING,FAIL",
        "COVERED,LOADING,UNKNOWN",
        "COVERED,NOT_ASKED,UNKNOWN",
        "COVERED,NOT_SERVED,UNKNOWN",
        "UNPROVEN,FAILING,FAIL"
    })
    void aFaultOutweighsWhatIsUnknown(
            WebhookCoverage ofWebhooks, Storage.State ofStorage, Result result) {
        webhooks = ofWebhooks;
        storage = ofStorage;
        assertIs(result);
    }

    @ParameterizedTest
    @CsvSource({"181,2,UNKNOWN", "-181,2,UNKNOWN", "5,0,FAIL"})
    void factsThatAreOldOrHaveNoInstanceBehindThemAreNotShown(
            int age, int instances, Result result) {
        written = NOW.minusSeconds(age);
        ready = instances;

        assertIs(result);
        assertThat(status().json().checks())
                .extracting(InstallationStatus.CheckJson::name)
                .containsExactly("instances", "leader");
        assertThat(status().json().namespaces()).isEmpty();
    }

    @Test
    void aNamespaceWithoutHoldfastIsAFault() {
        InstallationStatus status = InstallationStatus.notInstalled("holdfast", false);

        assertThat(status.result()).isEqualTo(Result.FAIL);
        assertThat(status.lines().text()).contains("no Deployment");
    }

    @Test
    void aWebhookConfigurationThatCannotBeWrittenIsAFaultAlthoughTheOtherIsReached() {
        unwritten = "the ValidatingWebhookConfiguration: forbidden";
        assertIs(Result.FAIL);
    }

    @Test
    void remotePodsAreCountedAndAreNoFault() {
        remote = Optional.of(new InstallationFacts.Remote(3, 1, List.of("wiki")));

        assertIs(Result.HOLD);
        assertThat(status().lines().text())
                .contains("3 pods, 1 with Required", "holdfast move --to-copies --dry-run -n wiki");
        assertThat(status().json().remotePods()).isEqualTo(remote);
    }

    @Test
    void movesAreListedWithWhatNeedsAPersonAndAreNoFault() {
        var planned =
                new InstallationFacts.MoveEntry(
                        "shop/etcd", "the move of kv-2 is announced", List.of(), false);
        var manual =
                new InstallationFacts.MoveEntry(
                        "wiki/app", "it is remote", List.of("holdfast locality -n wiki"), false);
        lists =
                Optional.of(
                        new InstallationFacts.Moves(
                                new InstallationFacts.MoveList(1, List.of(planned)),
                                new InstallationFacts.MoveList(3, List.of(manual))));

        assertThat(status().result()).isEqualTo(Result.HOLD);
        assertThat(status().lines().text())
                .containsSubsequence(
                        "Holdfast will move:",
                        "shop/etcd: the move of kv-2 is announced.",
                        "Needs you:",
                        "wiki/app: it is remote.",
                        "holdfast locality -n wiki",
                        "And 2 more");
        assertThat(status().json().moves()).isEqualTo(lists);
    }

    /** A Job of the CronJob. Times are minutes ago, and {@code condition} may be empty. */
    private static Job job(String name, int began, int readyPods, String condition, int since) {
        return new JobBuilder()
                .withNewMetadata()
                .withName(name)
                .withCreationTimestamp(NOW.minusSeconds(60L * began).toString())
                .endMetadata()
                .withNewStatus()
                .withReady(readyPods)
                .addNewCondition()
                .withType(condition)
                .withStatus("True")
                .withLastTransitionTime(NOW.minusSeconds(60L * since).toString())
                .endCondition()
                .endStatus()
                .build();
    }

    private InstallationStatus after(List<PodState> unready, Job... jobs) {
        return status().with(new MoveRuns("holdfast", false, List.of(jobs), unready), NOW);
    }

    @ParameterizedTest
    @CsvSource({
        "90,0,Failed,10,FAIL,RunFailed",
        "90,0,Failed,70,HOLD,Succeeded",
        "300,0,FailureTarget,60,FAIL,RunStuck",
        "6,0,'',0,FAIL,RunStuck",
        "4,0,'',0,HOLD,Succeeded",
        "90,1,'',0,HOLD,Succeeded"
    })
    void namesARunThatEndedLastAndFailedOrIsStuck(
            int began, int readyPods, String condition, int since, Result result, String reason) {
        InstallationStatus status =
                after(
                        List.of(),
                        job("one", began, readyPods, condition, since),
                        job("good", 60, 0, "Complete", 59));

        assertThat(status.result()).isEqualTo(result);
        assertThat(status.json().checks().getLast().reason()).isEqualTo(reason);
        assertThat(status.json().checks().getLast().text())
                .startsWith(result == Result.FAIL ? "The Job one " : "The Job good ");
    }

    @ParameterizedTest
    @CsvSource({"4,Succeeded", "6,PodNotReady"})
    void aRestartedPodThatStaysDownIsAFaultAlthoughALaterRunSucceeded(int minutes, String reason) {
        PodState pod =
                PodState.pending("wiki", "app")
                        .with(it -> it.unreadySince = NOW.getEpochSecond() - 60L * minutes);

        assertThat(
                        after(List.of(pod), job("good", 2, 0, "Complete", 1))
                                .json()
                                .checks()
                                .getLast()
                                .reason())
                .isEqualTo(reason);
    }

    @Test
    void withTheCronJobRemotePodsLeadToItsLastLog() {
        remote = Optional.of(new InstallationFacts.Remote(9, 0, List.of("wiki")));

        assertThat(after(List.of(), job("good", 2, 0, "Complete", 1)).lines().text())
                .contains("9 pods. The CronJob holdfast-move", "kubectl logs -n holdfast job/good")
                .doesNotContain("--dry-run");
    }

    @Test
    void podsThatTheLeaderCannotRecreateAreNamed() {
        stranded = Optional.of(new InstallationFacts.Stranded(2, List.of("shop/backup-x")));

        assertIs(Result.FAIL);
        assertThat(status().json().checks().getLast().text()).contains("shop/backup-x and 1 more");
    }

    @Test
    void webhooksThatOutliveTheNamespaceAreAFaultOfTheirOwn() {
        assertThat(InstallationStatus.notInstalled("holdfast", true).json().checks())
                .extracting(InstallationStatus.CheckJson::reason)
                .containsExactly("NotInstalled", "LeftBehind");
    }

    @ParameterizedTest
    @CsvSource({
        "holdfast:0.6.0,0.7.0,-20,true",
        "holdfast:latest,0.6.0,-20,true",
        "holdfast:0.7.0,0.6.0,-20,false",
        "holdfast:0.6.0,0.6.0,60,false"
    })
    void factsFromBeforeTheRolloutOfAnotherVersionDoNotCount(
            String image, String label, int writtenAfter, boolean replaced) {
        written = NOW.plusSeconds(writtenAfter);
        Deployment deployment =
                new DeploymentBuilder()
                        .withNewMetadata()
                        .addToLabels("app.kubernetes.io/version", label)
                        .endMetadata()
                        .withNewSpec()
                        .withNewTemplate()
                        .withNewSpec()
                        .addNewContainer()
                        .withImage(image)
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .withNewStatus()
                        .addNewCondition()
                        .withReason("NewReplicaSetAvailable")
                        .withLastUpdateTime(NOW.toString())
                        .endCondition()
                        .endStatus()
                        .build();

        assertThat(ImageRollout.hasReplaced(deployment, facts())).isEqualTo(replaced);
    }
}
