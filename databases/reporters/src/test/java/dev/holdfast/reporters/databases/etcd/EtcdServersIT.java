package dev.holdfast.reporters.databases.etcd;

import static dev.holdfast.reporters.real.Truth.READS_ONLY;
import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.DiskTrial;
import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.SideBySide;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.TlsMistakes;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The reporter and the engine against real clusters of etcd. */
@EnabledOnOs(OS.LINUX)
final class EtcdServersIT {
    private static final String SPREAD = "a1 b1 c1";
    private static final String FIVE = "a1 a2 b1 b2 c1";
    private static final List<String> TWO = List.of("etcd-0", "etcd-1");

    @TestFactory
    List<DynamicTest> hiddenStates() {
        return old().hidden().tests();
    }

    @Tag("full")
    @TestFactory
    List<DynamicTest> furtherStates() {
        return old().further().logins().tests();
    }

    @Tag("full")
    @TestFactory
    List<DynamicTest> allStatesOfTheNewest() {
        return new States("etcd-new", "etcd 3.7").hidden().further().logins().tests();
    }

    @Tag("full")
    @TestFactory
    Stream<DynamicTest> noYesLosesAWrite() {
        Path installed = Installed.server("etcd");
        return DiskTrial.inAllStates(new Score("etcd 3.4"), () -> new EtcdMembers(installed));
    }

    private static States old() {
        return new States("etcd", "etcd 3.4");
    }

    /** The scenarios for one version. */
    private static final class States {
        private final SideBySide all = new SideBySide(4);
        private final Path installed;
        private final Score score;

        States(String recipe, String version) {
            installed = Installed.server(recipe);
            score = new Score(version);
        }

        States hidden() {
            add("spread", SPREAD, EtcdServers::start, "a", WORKS, "");
            add("a learner", SPREAD, EtcdServersIT::learner, "a", STOPS, "is a learner");
            add("a voter without a pod", SPREAD, EtcdServersIT::ghost, "a", STOPS, "withoutPod");
            add("no space", SPREAD, it -> alarm(it, "NOSPACE"), "a", READS_ONLY, "NOSPACE");
            all.add(
                    "followers do not reach each other",
                    () ->
                            with(
                                    SPREAD,
                                    etcd -> {
                                        cut(etcd);
                                        etcd.loseUnrevealed(
                                                score,
                                                "followers do not reach each other",
                                                "a",
                                                "packets between followers");
                                    }));
            return this;
        }

        States further() {
            add("spread", SPREAD, EtcdServers::start, "b", WORKS, "");
            add("spread", SPREAD, EtcdServers::start, "c", WORKS, "");
            add("two in a zone", "a1 a2 b1", EtcdServers::start, "a", STOPS, "");
            add("two in a zone", "a1 a2 b1", EtcdServers::start, "b", WORKS, "");
            add("one down", SPREAD, it -> down(it, "etcd-2"), "a", STOPS, "does not answer");
            add("one down", SPREAD, it -> down(it, "etcd-2"), "c", WORKS, "does not answer");
            add("five, spread", FIVE, EtcdServers::start, "a", WORKS, "");
            add("five, three in a zone", "a1 a2 a3 b1 c1", EtcdServers::start, "a", STOPS, "");
            add("five, three in a zone", "a1 a2 a3 b1 c1", EtcdServers::start, "b", WORKS, "");
            add("five, one down", FIVE, it -> down(it, "etcd-3"), "a", STOPS, "does not answer");
            add("five, one down", FIVE, it -> down(it, "etcd-3"), "c", WORKS, "does not answer");
            add("a learner", SPREAD, EtcdServersIT::learner, "c", WORKS, "is a learner");
            add("a member hangs", SPREAD, EtcdServersIT::frozen, "a", STOPS, "does not answer");
            add("followers do not reach each other", SPREAD, EtcdServersIT::cut, "b", WORKS, "");
            all.add("corrupt data", () -> with(SPREAD, this::corrupt));
            add("two clusters", SPREAD, EtcdServersIT::split, "a", STOPS, "another etcd cluster");
            return this;
        }

        /** A corrupt member counts as behind, although it still helps others to serve reads. */
        private void corrupt(EtcdServers etcd) throws IOException {
            alarm(etcd, "CORRUPT");
            etcd.lose(score, "corrupt data", "a", READS_ONLY, "corrupt", Score.Grade.FALSE_NO);
        }

        States logins() {
            all.add("TLS with a client certificate", () -> with(SPREAD, EtcdServersIT::tls));
            all.add("a user and a password", () -> with(SPREAD, EtcdServersIT::password));
            return this;
        }

        private void add(
                String state,
                String nodes,
                ThrowingConsumer<EtcdServers> make,
                String zone,
                Truth truth,
                String cause) {
            all.add(
                    "%s, without zone %s".formatted(state, zone),
                    () ->
                            with(
                                    nodes,
                                    etcd -> {
                                        make.accept(etcd);
                                        etcd.lose(score, state, zone, truth, cause);
                                    }));
        }

        private void with(String nodes, ThrowingConsumer<EtcdServers> test) throws Throwable {
            try (EtcdServers etcd = new EtcdServers(installed, nodes)) {
                test.accept(etcd);
            }
        }

        List<DynamicTest> tests() {
            return all.tests();
        }
    }

    private static void down(EtcdServers etcd, String pod) {
        etcd.start();
        etcd.down(pod);
    }

    private static void cut(EtcdServers etcd) throws IOException {
        etcd.startWired();
        etcd.cutFollowers();
    }

    private static void frozen(EtcdServers etcd) {
        etcd.start();
        etcd.freeze("etcd-2");
    }

    private static void learner(EtcdServers etcd) {
        etcd.start(TWO);
        etcd.register(etcd.layout().address("etcd-2"), true);
        etcd.join("etcd-2");
    }

    private static void ghost(EtcdServers etcd) {
        etcd.start();
        etcd.register(etcd.layout().with("gone@a1").address("gone"), false);
    }

    private static void alarm(EtcdServers etcd, String alarm) throws IOException {
        etcd.start();
        etcd.alarm("etcd-2", alarm);
    }

    private static void split(EtcdServers etcd) {
        etcd.start(TWO);
        etcd.start(List.of("etcd-2"));
    }

    private static void tls(EtcdServers etcd) {
        TlsFiles tls = etcd.startWithTls();

        Wait.until(
                "a zone may go",
                () -> survives(ask(etcd, Optional.of(tls.signedInAs("holdfast")), "")));
        TlsMistakes.areNamed(tls, it -> ask(etcd, it, "").report());
    }

    private static void password(EtcdServers etcd) throws IOException {
        etcd.start();
        boolean old =
                etcd.post("etcd-0", "/v3/maintenance/status", "{}")
                        .path("version")
                        .asString()
                        .startsWith("3.4.");
        assertThat(ask(etcd, Optional.empty(), "not needed yet").report().failure()).isEmpty();
        etcd.post(
                "etcd-0", "/v3/auth/user/add", "{\"name\": \"root\", \"password\": \"sesame-1\"}");
        etcd.post(
                "etcd-0",
                "/v3/auth/user/add",
                "{\"name\": \"holdfast\", \"password\": \"sesame-2\"}");
        etcd.post("etcd-0", "/v3/auth/role/add", "{\"name\": \"root\"}");
        etcd.post("etcd-0", "/v3/auth/user/grant", "{\"user\": \"root\", \"role\": \"root\"}");
        etcd.post("etcd-0", "/v3/auth/enable", "{}");

        Wait.until("a zone may go", () -> survives(ask(etcd, Optional.empty(), "sesame-2")));
        // etcd 3.4 tells its status to anybody.
        if (!old) {
            assertThat(ask(etcd, Optional.empty(), "wrong-one").report().failure())
                    .contains("etcd refuses the user or the password");
            assertThat(ask(etcd, Optional.empty(), "").report().failure())
                    .contains("etcd asks for a user and a password");
        }
    }

    private static boolean survives(Asked asked) {
        asked.report()
                .failure()
                .ifPresent(failure -> {
                    throw new IllegalStateException(failure);
                });
        return asked.without("a").writes() == Result.HOLD;
    }

    private static Asked ask(EtcdServers etcd, Optional<DatabaseAccess.Tls> tls, String password) {
        Optional<DatabaseAccess.Text> given =
                password.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new DatabaseAccess.Literal(password));
        DatabaseAccess access =
                new DatabaseAccess(
                        Optional.empty(),
                        tls,
                        given.map(_ -> new DatabaseAccess.Literal("holdfast")),
                        given,
                        Map.of());
        return Asked.by("etcd", etcd.layout(), access);
    }
}
