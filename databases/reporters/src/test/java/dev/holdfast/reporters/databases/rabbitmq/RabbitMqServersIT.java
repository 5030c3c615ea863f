package dev.holdfast.reporters.databases.rabbitmq;

import static dev.holdfast.reporters.databases.rabbitmq.RabbitMqServers.PASSWORD;
import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.Tape;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.JsonApi;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.SharedLoss;
import dev.holdfast.reporters.real.SharedLoss.Data;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The reporter and the engine against real clusters of RabbitMQ. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
final class RabbitMqServersIT {
    static final Layout FOUR = Layout.of("127.41.0", "mq-0@a1", "mq-1@b1", "mq-2@c1");
    static final Layout THREE = Layout.of("127.42.0", "mq-0@a1", "mq-1@b1", "mq-2@c1");

    private static final DatabaseAccess ADMIN = login("admin", PASSWORD, Optional.empty());

    @Test
    void version4() throws Exception {
        try (RabbitMqServers mq = new RabbitMqServers("rabbitmq", FOUR)) {
            SharedLoss loss = new SharedLoss(new Score("RabbitMQ 4.2"), () -> ask(FOUR), "c");
            Data healthy = start(mq);
            loss.settled(WORKS, "");
            Tape.record("rabbitmq", "spread", FOUR, ADMIN);
            commonStates(mq, loss);
            logins(mq, FOUR);
            String addLearner =
                    "ok = rabbit_quorum_queue:add_member(<<\"/\">>, <<\"grown\">>, '%s', non_voter, 30000).";
            Data grown =
                    mq.queue("%2F/grown", "mq-2", "quorum", ",'x-quorum-initial-group-size':1")
                            .then(() -> mq.eval("mq-2", addLearner.formatted(mq.node("mq-0"))))
                            .then(() -> mq.eval("mq-2", addLearner.formatted(mq.node("mq-1"))));
            loss.add(
                    "two replicas are no voters",
                    grown,
                    STOPS,
                    "is no voter yet",
                    () -> Tape.record("rabbitmq", "non-voters", FOUR, ADMIN));
            loss.add(
                    "a replica has stopped",
                    stopped(mq),
                    STOPS,
                    "follows no leader",
                    () -> Tape.record("rabbitmq", "stopped replica", FOUR, ADMIN));
            loseOneAfterTheOther(mq, FOUR, loss, healthy);
        }
    }

    @Test
    void version3() throws Exception {
        try (RabbitMqServers mq = new RabbitMqServers("rabbitmq-3", THREE)) {
            SharedLoss loss = new SharedLoss(new Score("RabbitMQ 3.13"), () -> ask(THREE), "c");
            Data healthy = start(mq);
            commonStates(mq, loss);
            logins(mq, THREE);
            loss.add("a replica has stopped", stopped(mq), STOPS, "quorum queue stopped");
            loss.add("a mirrored queue", mirrored(mq, "synced", "automatic", 2), WORKS, "");
            loss.add(
                    "mirrors are not synchronised",
                    mirrored(mq, "unsynced", "manual", 0),
                    STOPS,
                    "classic queue unsynced",
                    () -> Tape.record("rabbitmq", "mirrors", THREE, ADMIN));
            loseOneAfterTheOther(mq, THREE, loss, healthy);
        }
    }

    private static Data start(RabbitMqServers mq) throws Exception {
        mq.start();
        mq.api().send("PUT", "vhosts/shop", "");
        Data queue = mq.queue("%2F/orders", "mq-2", "quorum", "");
        Data stream = mq.queue("%2F/events", "mq-2", "stream", "");
        queue.make().run();
        stream.make().run();
        return new Data(
                () -> {},
                () -> {},
                () -> queue.reads().call() && stream.reads().call(),
                () -> queue.writes().call() && stream.writes().call() && declares(mq.api()));
    }

    private static boolean declares(JsonApi api) throws IOException {
        api.send("PUT", "exchanges/%2F/new", "{'type':'fanout','durable':true}");
        api.send("DELETE", "exchanges/%2F/new", "");
        return true;
    }

    private static void commonStates(RabbitMqServers mq, SharedLoss loss) throws Exception {
        String size = ",'x-quorum-initial-group-size':";
        loss.add(
                "a classic queue",
                mq.queue("shop/mail", "mq-2", "classic", ""),
                STOPS,
                "classic queue mail in virtual host shop");
        loss.add(
                "a classic queue elsewhere",
                mq.queue("%2F/jobs", "mq-0", "classic", ""),
                WORKS,
                "classic queue jobs");
        loss.add(
                "a quorum queue of one",
                mq.queue("%2F/one", "mq-2", "quorum", size + 1),
                STOPS,
                "quorum queue one");
        loss.add(
                "a quorum queue of two",
                mq.queue("%2F/two", "mq-2", "quorum", size + 2),
                STOPS,
                "quorum queue two");
        loss.add(
                "a stream of one",
                mq.queue("%2F/log", "mq-2", "stream", ",'x-initial-cluster-size':1"),
                STOPS,
                "stream log");
    }

    private static Data stopped(RabbitMqServers mq) {
        return mq.queue("%2F/stopped", "mq-2", "quorum", "")
                .then(() ->
                        mq.eval(
                                "mq-1",
                                "ok = ra:stop_server(quorum_queues, {'%2F_stopped', node()})."));
    }

    /** Its mirrors come after its message. */
    private static Data mirrored(RabbitMqServers mq, String name, String sync, int inSync) {
        String policy =
                "{'pattern':'^%s$','definition':{'ha-mode':'all','ha-sync-mode':'%s','ha-promote-on-failure':'when-synced'}}";
        Data queue = mq.queue("%2F/" + name, "mq-2", "classic", "");
        SharedLoss.Step mirror =
                () -> {
                    mq.api().send("PUT", "policies/%2F/" + name, policy.formatted(name, sync));
                    Wait.until(
                            name + " has its mirrors",
                            () -> {
                                var now = mq.api().get("queues/%2F/" + name);
                                return now.path("slave_nodes").size() == 2
                                        && now.path("synchronised_slave_nodes").size() == inSync;
                            });
                };
        SharedLoss.Step remove =
                () -> {
                    queue.remove().run();
                    mq.api().send("DELETE", "policies/%2F/" + name, "");
                };
        return new Data(queue.make(), remove, queue.reads(), queue.writes()).then(mirror);
    }

    private static void logins(RabbitMqServers mq, Layout layout) throws IOException {
        String nothing = "{'configure':'','write':'','read':''}";
        DatabaseAccess monitor = login("monitor", PASSWORD, Optional.of(mq.tls.trusting()));
        mq.api()
                .send(
                        "PUT",
                        "users/monitor",
                        "{'password':'" + PASSWORD + "','tags':'monitoring'}");
        mq.api().send("PUT", "permissions/%2F/monitor", nothing);
        assertThat(failure(layout, monitor).orElseThrow()).contains("all virtual hosts");
        mq.api().send("PUT", "permissions/shop/monitor", nothing);
        Wait.until("it may see all", () -> failure(layout, monitor).isEmpty());
        assertThat(failure(layout, login("admin", "wrong", Optional.empty())).orElseThrow())
                .contains("login");
    }

    private static void loseOneAfterTheOther(
            RabbitMqServers mq, Layout layout, SharedLoss loss, Data healthy) throws Exception {
        Asked spread = loss.settled(WORKS, "");
        mq.processes.kill("mq-2");
        Truth withoutOne = healthy.truth(WORKS);
        Asked oneDown = ask(layout.down("mq-2"));
        loss.record("one down", oneDown, "c", withoutOne);
        if (layout == FOUR) {
            Tape.record("rabbitmq", "one down", layout.down("mq-2"), ADMIN);
        }
        mq.processes.restart("mq-2");
        mq.awaitAll();

        loss.lose(healthy, () -> mq.processes.kill("mq-2"));
        mq.processes.kill("mq-1");
        Truth truth = healthy.truth(STOPS);
        loss.record("one down", oneDown, "b", truth);
        loss.record("two in a zone", spread.placed("mq-2@b2"), "b", truth);
    }

    private static Asked ask(Layout layout) {
        return Asked.by("rabbitmq", layout, ADMIN);
    }

    private static Optional<String> failure(Layout layout, DatabaseAccess access) {
        return Asked.by("rabbitmq", layout, access).report().failure();
    }

    private static DatabaseAccess login(
            String user, String password, Optional<DatabaseAccess.Tls> tls) {
        return new DatabaseAccess(
                Optional.empty(),
                tls,
                Optional.of(new DatabaseAccess.Literal(user)),
                Optional.of(new DatabaseAccess.Literal(password)),
                Map.of());
    }
}
