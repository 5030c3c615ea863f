package dev.holdfast.reporters.run;

import static dev.holdfast.reporters.run.Server.replies;
import static dev.holdfast.reporters.run.Server.sends;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.DataReport;
import dev.holdfast.report.Member;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.ask.DatabaseConnection.Request;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rounds with servers that misbehave. */
final class RoundTest extends Rounds {
    @ParameterizedTest
    @EnumSource
    void aMemberThatHangsIsLeftAtItsDeadline(Way way) throws Exception {
        round = round(Duration.ofMillis(100), LONG);
        serve(HANGS);

        assertThat(failure(way.reporter())).contains(Kind.TIMEOUT);
        assertThat(failure((database, _) -> database.any(pod -> way.ask(database, pod))))
                .contains(Kind.TIMEOUT);
    }

    @ParameterizedTest
    @EnumSource
    void aReplyThatDripsEndsWithTheRoundAndItsConnectionIsClosed(Way way) throws Exception {
        CountDownLatch dripping = new CountDownLatch(1);
        round = round(LONG, Duration.ofMillis(200));
        Server server =
                serve(client -> {
                    sends("HTTP/1.1 200 OK\r\n\r\n").answer(client);
                    dripping.countDown();
                    while (true) {
                        sends(" ").answer(client);
                        Thread.sleep(5);
                    }
                });

        // On a busy machine a round may end before it has connected.
        for (int i = 0; i < 100 && dripping.getCount() > 0; i++) {
            assertThat(report(way.reporter()).failure())
                    .contains("the database does not answer within 200 ms");
        }

        assertThat(dripping.getCount()).isZero();
        assertThat(server.ended.tryAcquire(server.requests.size(), 30, SECONDS)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatIsDownIsLeftOut(Way way) throws IOException {
        serve(GOOD).close();
        serve(GOOD);

        assertThat(report(way.reporter()).members())
                .extracting(Member::current)
                .containsExactly(false, true);
    }

    @ParameterizedTest
    @EnumSource
    void tooMuchFailsTheRoundAlsoIfADriverHidesIt(Way way) throws IOException {
        serve(client -> {
            sends("HTTP/1.1 200 OK\r\n\r\n").answer(client);
            while (true) {
                client.getOutputStream().write(new byte[1 << 16]);
            }
        });
        Reporter hiding =
                (database, seen) -> {
                    try {
                        way.reporter().ask(database, seen);
                    } catch (IOException _) {
                        seen.group("all").member(database.pods().getFirst());
                    }
                };

        assertThat(report(hiding).failure()).contains("the replies are larger than 1 MiB");
    }

    @Test
    void aRedirectIsNotFollowed() throws IOException {
        try (Server elsewhere = new Server(new ServerSocket(), GOOD)) {
            int port = elsewhere.address().getPort();
            serve(replies("302 Found\r\nLocation: http://127.0.0.1:" + port + "/", ""));

            assertThat(report(Way.HTTP.reporter()).failure())
                    .contains("db-0 answers with HTTP 302");
            assertThat(elsewhere.requests).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "private words\r\n\r\n",
                "HTTP/1.1 200 OK\r\n\r\n",
                "HTTP/1.1 200 OK\r\n\r\nprivate words",
                "HTTP/1.1 200 OK\r\n\r\n{\"name\": \"private\"",
                "HTTP/1.1 200 OK\r\n\r\n{\"name\": \"private\"} {}",
                "HTTP/1.1 200 OK\r\n\r\n{\"name\": {\"private\": 1}}",
                "HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n{\"name\": \"private\"}",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\nprivate\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n",
                "HTTP/1.1 500 private\r\n\r\n{\"name\": \"private\"}"
            })
    void garbageIsAFailureThatQuotesNothing(String garbage) throws IOException {
        serve(sends(garbage));

        assertThat(report(Way.HTTP.reporter()).failure().orElseThrow())
                .contains("db-0")
                .doesNotContain("private", "within");
    }

    @Test
    void jsonThatIsTooDeepIsRefused() throws IOException {
        serve(replies("200 OK", "[".repeat(100) + "]".repeat(100)));

        assertThat(failure(Way.HTTP.reporter())).contains(Kind.NONSENSE);
    }

    @Test
    void aRefusedLoginIsTriedOnceAndItsSecretIsReadAgain() throws IOException {
        serve(replies("401 Unauthorized", PASSWORD));
        Server second = serve(GOOD);
        Reporter reporter = (database, _) -> database.any(pod -> Way.HTTP.ask(database, pod));

        assertThat(report(reporter).failure()).contains("db-0 refuses the login (HTTP 401)");
        assertThat(failure(Way.HTTP.reporter())).contains(Kind.LOGIN);
        assertThat(secretsRead).containsExactly("shop/login", "shop/login");
        assertThat(second.requests).hasSizeLessThan(2);
    }

    @Test
    void aConnectionServesSeveralRoundsAndItsEndFailsNone() throws IOException {
        Server server =
                serve(client -> {
                    GOOD.answer(client);
                    Server.head(client);
                    GOOD.answer(client);
                    Server.head(client);
                });

        for (int i = 0; i < 6; i++) {
            assertThat(failure(Way.HTTP.reporter())).isEmpty();
        }

        assertThat(server.requests).as("the first request of each connection").hasSize(3);
    }

    @Test
    void aServerThatClosesAfterEachReplyFailsNoRound() throws IOException {
        serve(GOOD);

        for (int i = 0; i < 100; i++) {
            assertThat(report(Way.HTTP.reporter()).failure()).isEmpty();
        }
    }

    @Test
    void aSecretIsKeptForAMinute() throws IOException {
        serve(GOOD);
        for (int seconds : List.of(0, 59, 1)) {
            now = now.plusSeconds(seconds);
            assertThat(failure(Way.HTTP.reporter())).isEmpty();
        }

        assertThat(secretsRead).hasSize(2);
    }

    @Test
    void aPasswordThatComesBackIsHidden() throws IOException {
        String basic = "YWRtaW46Y29ycmVjdC1ob3JzZQ==";
        Server server =
                serve(replies("200 OK", "{\"name\": \"%s %s\"}".formatted(PASSWORD, basic)));

        assertThat(report(Way.HTTP.reporter()).groups().getFirst().name())
                .isEqualTo("(hidden) (hidden)");
        assertThat(server.requests.getFirst()).contains("Basic " + basic, NAME + ":80");
    }

    @Test
    void aFailureKeepsTheEarlierReportAndNoWordOfADriver() throws IOException {
        serve(GOOD);
        DataReport earlier = round.ask(target(), Way.HTTP.reporter(), Optional.empty());
        now = now.plusSeconds(5);
        Reporter broken =
                (_, _) -> {
                    throw new AssertionError(PASSWORD);
                };

        ReportSpec failed = round.ask(target(), broken, Optional.of(earlier)).spec();

        assertThat(failed.failure().orElseThrow()).doesNotContain(PASSWORD);
        assertThat(failed)
                .usingRecursiveComparison()
                .ignoringFields("failure")
                .isEqualTo(earlier.spec());
        assertThat(round.ask(target(), Optional.empty()).spec().failure().orElseThrow())
                .startsWith("there is no reporter none; there are: ");
    }

    @Test
    void aDatabaseThatHasAnsweredAndNowIsSilentIsFailing() throws IOException {
        Server server = serve(GOOD);
        Reporter reporter = Way.HTTP.reporter();
        DataReport healthy = round.ask(target(), reporter, Optional.empty());
        server.close();
        now = now.plusSeconds(5);

        DataReport first = round.ask(target(), reporter, Optional.of(healthy));
        assertThat(first.spec().databaseFailedAt()).contains(now.toString());
        now = now.plusSeconds(500);
        assertThat(round.ask(target(), reporter, Optional.of(first)).spec().databaseFailedAt())
                .contains(now.toString());
    }

    @Test
    void aDatabaseThatAnswersNonsenseIsFailingFromTheFirstRound() throws IOException {
        serve(GOOD);
        Reporter reporter =
                (database, _) -> {
                    database.any(pod -> Way.HTTP.ask(database, pod));
                    throw new Unanswered(Kind.NONSENSE, "two members lead");
                };

        assertThat(report(reporter).databaseFailedAt()).contains(now.toString());
    }

    @Test
    void anErrorInTheDatabasesOwnProtocolIsFailingWithoutAnEarlierReport() throws IOException {
        serve(GOOD);
        Reporter reporter =
                (database, _) ->
                        database.each(_ -> {
                            throw Unanswered.ownError("too many connections");
                        });

        assertThat(report(reporter).databaseFailedAt()).isPresent();
    }

    @Test
    void aServerErrorInJsonIsFailingWithoutAnEarlierReport() throws IOException {
        serve(
                replies(
                        "503 Service Unavailable",
                        "{\"code\": 14, \"message\": \"etcdserver: no leader\"}"));

        assertThat(report(Way.HTTP.reporter()).databaseFailedAt()).isPresent();
    }

    @Test
    void aProxyWithoutAServerIsAFaultOfTheSetUp() throws IOException {
        serve(replies("503 Service Unavailable", "upstream connect error"));

        assertThat(report(Way.HTTP.reporter()).databaseFailedAt()).isEmpty();
    }

    @Test
    void aLoginThatOnlySomeMembersRefuseIsTheDatabasesFault() throws IOException {
        serve(GOOD);
        serve(GOOD);
        DataReport healthy = round.ask(target(), Way.HTTP.reporter(), Optional.empty());
        Reporter wiped =
                (database, _) ->
                        database.each(pod -> {
                            if (pod.name().equals("db-0")) {
                                throw new Unanswered(Kind.LOGIN, "it refuses the login");
                            }
                            return true;
                        });

        assertThat(round.ask(target(), wiped, Optional.of(healthy)).spec().databaseFailedAt())
                .isPresent();
        assertThat(report(wiped).databaseFailedAt()).as("it has never worked").isEmpty();
    }

    @Test
    void aClosedPortIsAFaultOfTheSetUpWhileSettingsCannotBeRead() throws IOException {
        serve(GOOD);
        Target known = target();
        DataReport healthy = round.ask(known, Way.HTTP.reporter(), Optional.empty());
        Target unread =
                new Target(
                        known.namespace(),
                        known.name(),
                        known.database(),
                        known.reporter(),
                        known.pods(),
                        known.access(),
                        Optional.empty(),
                        Optional.of("settings may be missing"),
                        Optional.empty());
        servers.getFirst().close();

        assertThat(
                        round.ask(known, Way.HTTP.reporter(), Optional.of(healthy))
                                .spec()
                                .databaseFailedAt())
                .isPresent();
        assertThat(
                        round.ask(unread, Way.HTTP.reporter(), Optional.of(healthy))
                                .spec()
                                .databaseFailedAt())
                .isEmpty();
    }

    @Test
    void aFaultOfTheSetUpIsNotTheDatabases() throws IOException {
        serve(GOOD);
        Reporter reporter = Way.HTTP.reporter();
        DataReport healthy = round.ask(target(), reporter, Optional.empty());
        servers.removeFirst().close();
        Server refusing = serve(replies("401 Unauthorized", ""));
        assertThat(round.ask(target(), reporter, Optional.of(healthy)).spec().databaseFailedAt())
                .as("a wrong login")
                .isEmpty();

        refusing.close();
        assertThat(report(reporter).failure()).isPresent();
        assertThat(report(reporter).databaseFailedAt())
                .as("a port that has never answered")
                .isEmpty();
    }

    @Test
    void aDriverThatHangsIsInterrupted() throws InterruptedException {
        round = round(LONG, Duration.ofMillis(300));
        CountDownLatch interrupted = new CountDownLatch(1);
        Reporter hanging =
                (_, _) -> {
                    try {
                        Thread.sleep(LONG.multipliedBy(2));
                    } catch (InterruptedException _) {
                        interrupted.countDown();
                    }
                };

        assertThat(failure(hanging)).contains(Kind.TIMEOUT);
        assertThat(interrupted.await(30, SECONDS)).isTrue();
    }

    @Test
    void onlyAMemberIsConnectedToAndOnlyByItsOwnName() throws IOException {
        Server server = serve(GOOD);
        Pod stranger = Recorded.pod("db-0", "db", "127.0.0.99");
        Pod member = target().pods().getFirst();

        assertThat(failure((database, _) -> Way.HTTP.ask(database, stranger)))
                .contains(Kind.NONSENSE);
        assertThat(failure((database, _) -> database.connect(member, 80, Optional.of("db-0.db.x"))))
                .contains(Kind.NONSENSE);
        assertThat(server.requests).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"api", "/a b", "/a\r\nb"})
    void aPathThatWouldChangeTheRequestIsNotSent(String path) throws IOException {
        Server server = serve(GOOD);

        assertThat(
                        failure((database, _) ->
                                database.any(pod -> database.http(pod, 80, Request.get(path)))))
                .contains(Kind.SETTINGS);
        assertThat(server.requests).isEmpty();
    }

    @Test
    void aSecretThatThePodsMayNotGetIsNotRead() throws IOException {
        Server server = serve(GOOD);
        Target all = target();
        Target target =
                new Target(
                        "shop",
                        "db",
                        "Test",
                        "none",
                        all.pods(),
                        all.access(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Set.of("other")));

        assertThat(
                        round.ask(target, Way.HTTP.reporter(), Optional.empty())
                                .spec()
                                .failure()
                                .orElseThrow())
                .endsWith("add --ask-secret shop/login");
        assertThat(secretsRead).isEmpty();
        assertThat(server.requests).isEmpty();
    }
}
