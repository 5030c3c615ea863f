package dev.holdfast.reporters.databases.nats;

import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.report.DataReport;
import dev.holdfast.report.Group;
import dev.holdfast.reporters.Tape;
import dev.holdfast.reporters.link.DirectRoutes;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.SharedLoss;
import dev.holdfast.reporters.real.SharedLoss.Data;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.run.Round;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The reporter and the engine against real clusters of NATS. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
final class NatsServersIT {
    static final Layout NEW = Layout.of("127.43.0", "nats-0@a1", "nats-1@b1", "nats-2@c1");
    static final Layout OLD = Layout.of("127.44.0", "nats-0@a1", "nats-1@b1", "nats-2@c1");

    @Test
    void theNewest() throws Exception {
        states("nats", "NATS 2.15", NEW);
    }

    @Test
    void thatOfDebian() throws Exception {
        states("nats-old", "NATS of Debian", OLD);
    }

    private static void states(String recipe, String version, Layout layout) throws Exception {
        try (NatsServers nats = new NatsServers(recipe, layout)) {
            SharedLoss loss =
                    new SharedLoss(new Score(version), () -> Asked.by("nats", layout), "c");
            nats.startCluster();
            Data healthy = nats.stream("orders", "'num_replicas':3");
            healthy.make().run();
            Asked spread = loss.settled(WORKS, "");
            Tape.record("nats", recipe + " spread", layout, DatabaseAccess.PLAIN);
            loss.add("a stream of one", nats.stream("one", on("nats-2")), STOPS, "stream one");
            loss.add(
                    "a stream of one elsewhere",
                    nats.stream("far", on("nats-0")),
                    WORKS,
                    "stream far");
            loss.add(
                    "a stream in memory",
                    nats.stream("ram", "'num_replicas':3,'storage':'memory'"),
                    WORKS,
                    "in memory");
            loss.add(
                    "a consumer of one",
                    nats.consumer("jobs", "nats-2"),
                    STOPS,
                    "consumer reader of stream jobs",
                    () -> Tape.record("nats", recipe + " consumer", layout, DatabaseAccess.PLAIN));
            loss.lose(healthy, () -> nats.processes.kill("nats-2"));

            // The stream of one is on the server that is down, and nobody else names it.
            Layout down = layout.down("nats-2");
            Round round =
                    new Round(new DirectRoutes(false), (_, _) -> Map.of(), InstantSource.system());
            Asked oneDown =
                    new Asked(
                            down,
                            round.ask(
                                            down.target("NATS", "nats", DatabaseAccess.PLAIN),
                                            Optional.of(
                                                    new DataReport(
                                                            Layout.NAMESPACE,
                                                            "db",
                                                            spread.report())))
                                    .spec());
            assertThat(oneDown.report().failure()).isEmpty();
            assertThat(oneDown.toString()).contains("the streams that only nats-2 may have");
            Layout two =
                    Layout.of(
                            layout.address("nats-0").replaceFirst("\\.\\d+$", ""),
                            "nats-0@a1",
                            "nats-1@b1");
            Wait.until(
                    "it names the third",
                    () -> Asked.by("nats", two).toString().contains("withoutPod"));
            Asked withoutPod = Asked.by("nats", two);

            nats.processes.kill("nats-1");
            // The last server gives old messages until it notices that it is alone.
            Wait.until("reads stop", () -> !Wait.within(Duration.ZERO, healthy.reads()));
            Truth truth = healthy.truth(STOPS);
            assertThat(truth).isEqualTo(STOPS);
            Score score = new Score(version);
            score.record("one down", oneDown.without("b"), truth);
            score.record("a server without a pod", withoutPod.without("b"), truth);
            loss.record("two in a zone", spread.placed("nats-2@b2"), "b", truth);
        }
    }

    private static String on(String pod) {
        return "'num_replicas':1,'placement':{'tags':['" + pod + "']}";
    }

    @Test
    void aServerWithoutJetStreamIsAskedWithTls() {
        Layout one = Layout.of("127.45.0", "nats-0@a1");
        try (NatsServers nats = new NatsServers("nats", one)) {
            TlsFiles tls = new TlsFiles(nats.processes);
            TlsFiles.Issued issued = tls.member(one, "nats-0");
            nats.start(
                    "nats-0",
                    "https: \"%s:8222\"\ntls {cert_file: \"%s\", key_file: \"%s\"}\n"
                            .formatted(one.address("nats-0"), issued.certificate(), issued.key()));
            DatabaseAccess access =
                    new DatabaseAccess(
                            Optional.empty(),
                            Optional.of(tls.trusting()),
                            Optional.empty(),
                            Optional.empty(),
                            Map.of());

            Wait.until(
                    "it answers", () -> Asked.by("nats", one, access).report().failure().isEmpty());
            assertThat(Asked.by("nats", one, access).report().groups())
                    .extracting(Group::name)
                    .containsExactly("the servers");
            assertThat(Asked.by("nats", one).report().failure()).isPresent();
        }
    }
}
