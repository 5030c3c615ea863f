package dev.holdfast.reporters.databases.mongodb;

import com.mongodb.client.MongoClient;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Members;
import dev.holdfast.reporters.real.PresetFacts;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.reporters.real.Wait;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bson.Document;

/** A replica set of three equal members, whose writes wait for a majority. */
final class MongoMembers implements Members {
    private static final String DIRECT = "directConnection=true&timeoutMS=5000";

    /** By default a member goes on for 15 seconds after SIGTERM. */
    private static final String QUICK_STOP =
            "--setParameter=shutdownTimeoutMillisForSignaledShutdown=1000";

    private final MongoCluster cluster;

    MongoMembers(String network) {
        cluster = new MongoCluster(Layout.of(network, "rs-0@a1", "rs-1@b1", "rs-2@c1"));
    }

    @Override
    public void start() {
        List<String> pods = layout().pods();
        pods.forEach(this::restart);
        // A secondary that follows the one that lags would hold up all writes.
        cluster.settings = "chainingAllowed: false";
        cluster.initiate(
                pods.getFirst(),
                "rs0",
                pods.stream().map(pod -> cluster.seat(pod, "")).toArray(String[]::new));
    }

    @Override
    public Processes processes() {
        return cluster.processes;
    }

    @Override
    public Layout layout() {
        return cluster.layout;
    }

    @Override
    public PresetFacts preset() {
        return PresetFacts.majority(PresetFacts.Leader.EXISTS);
    }

    @Override
    public Asked ask(Layout pods) {
        return Asked.by("mongodb", pods);
    }

    @Override
    public boolean leads(String pod) {
        return hello(pod).getBoolean("isWritablePrimary");
    }

    @Override
    public boolean passesProbe(String pod) {
        Document hello = hello(pod);
        return hello.getBoolean("isWritablePrimary") || hello.getBoolean("secondary");
    }

    private Document hello(String pod) {
        try (MongoClient client =
                cluster.client(List.of(pod), "directConnection=true&timeoutMS=1000")) {
            return client.getDatabase("admin").runCommand(new Document("hello", 1));
        }
    }

    @Override
    public void write(String leader, List<Integer> keys) {
        try (MongoClient client = cluster.client(List.of(leader), DIRECT)) {
            MongoCluster.keys(client)
                    .insertMany(keys.stream().map(key -> new Document("key", key)).toList());
        }
    }

    @Override
    public Set<Integer> read(String leader) {
        try (MongoClient client = cluster.client(List.of(leader), DIRECT)) {
            return MongoCluster.keys(client).distinct("key", Integer.class).into(new HashSet<>());
        }
    }

    @Override
    public Fault lag(String pod, String leader) {
        String failPoint = "{configureFailPoint: 'stopReplProducer', mode: '%s'}";
        cluster.admin(pod, failPoint.formatted("alwaysOn"));
        return () -> cluster.admin(pod, failPoint.formatted("off"));
    }

    @Override
    public Fault delayElection(String leader) {
        List<String> secondaries =
                layout().pods().stream().filter(pod -> !pod.equals(leader)).toList();
        secondaries.forEach(pod -> cluster.admin(pod, "{replSetFreeze: 600}"));
        return () ->
                secondaries.stream()
                        .filter(processes()::isRunning)
                        .forEach(pod -> cluster.admin(pod, "{replSetFreeze: 0}"));
    }

    @Override
    public void restart(String pod) {
        cluster.start(pod, "rs0", QUICK_STOP);
    }

    @Override
    public Fault startEmpty(String pod, String leader) {
        String failPoint = "initialSyncHangBeforeCopyingDatabases";
        cluster.start(
                pod,
                "rs0",
                QUICK_STOP,
                "--setParameter=failpoint.%s={mode:'alwaysOn'}".formatted(failPoint));
        Wait.until(pod + " is in the replica set", () -> hello(pod).containsKey("setName"));
        return () ->
                cluster.admin(pod, "{configureFailPoint: '%s', mode: 'off'}".formatted(failPoint));
    }

    @Override
    public void close() {
        cluster.close();
    }
}
