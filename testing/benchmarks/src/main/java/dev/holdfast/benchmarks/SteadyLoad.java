package dev.holdfast.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pod events in a {@link MixedDump}, and meanwhile the lag of a service's view and the times of its
 * hooks.
 */
final class SteadyLoad {
    static final int EVENTS_PER_SECOND = 100;

    private static final int EVENTS_PER_TURN = 10;
    private static final int CALLS_PER_SECOND = 50;

    /** kube-scheduler offers a tenth of 5,000 nodes. */
    private static final int OFFERED = 500;

    /** While the API server is slow, turns wait: one connection takes 100 requests at a time. */
    private static final int THREADS = 40;

    private static final String PROBE = "/api/v1/namespaces/probe/pods";

    final Samples lag = new Samples();

    /** The lag of a watch that does nothing: the share of the API server. */
    final Samples watchLag = new Samples();

    final Samples podHook = new Samples();
    final Samples filter = new Samples();
    final AtomicInteger events = new AtomicInteger();

    private final FilledApiServer api;
    private final Nodes nodes;
    private final int teams;
    private final ObjectNode stateless;
    private final ObjectNode member;

    SteadyLoad(FilledApiServer api, Nodes nodes, int teams)
            throws IOException, InterruptedException {
        this.api = api;
        this.nodes = nodes;
        this.teams = teams;
        this.stateless =
                unborn(api.send("GET", "/api/v1/namespaces/team-0/pods/t0-api4-84868569c8-0", ""));
        this.member = unborn(api.send("GET", "/api/v1/namespaces/team-0/pods/t0-etcd-0", ""));
        member.withObjectProperty("spec").remove("nodeName");
    }

    /** Creates the database by which the lag is seen. */
    static void prepare(FilledApiServer api, Nodes nodes) throws IOException, InterruptedException {
        api.send("POST", "/api/v1/namespaces", "{\"metadata\": {\"name\": \"probe\"}}");
        api.send(
                "POST",
                "/apis/holdfast.dev/v1alpha1/namespaces/probe/dataplacementpolicies",
                """
                {"apiVersion": "holdfast.dev/v1alpha1", "kind": "DataPlacementPolicy", "metadata": {"name": "probe"},
                 "spec": {"enforcement": "Enforce", "maxWait": "Unlimited", "selector": {"matchLabels": {"app": "probe"}},
                          "roles": [{"replication": {"factor": 3}, "survive": [{"lose": {"zone": 1}}]}]}}\
                """);
        api.send("POST", PROBE, probe("placed", nodes.name(0)));
    }

    /** A pod as its controller would create it. */
    static ObjectNode unborn(ObjectNode object) {
        object.withObjectProperty("metadata")
                .remove(List.of("uid", "resourceVersion", "creationTimestamp", "managedFields"));
        return object.without("status");
    }

    private static String probe(String name, String node) {
        return """
        {"metadata": {"name": "%s", "namespace": "probe", "labels": {"app": "probe"}},
         "spec": {"nodeName": "%s", "containers": [{"name": "main", "image": "main"}]}}\
        """
                .formatted(name, node);
    }

    private interface Task {
        void run() throws Exception;

        default Future<?> in(ExecutorService threads) {
            return threads.submit(() -> {
                run();
                return true;
            });
        }
    }

    /** Runs for so many seconds. Each connection is for one thread. */
    void run(int seconds, Caller admission, Caller extender, Caller forLag)
            throws InterruptedException, ExecutionException {
        byte[] review = Request.review("team-0", member.toString());
        byte[] call = Request.body(member.toString(), nodes, Math.min(OFFERED, nodes.count()));
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Task> all =
                    List.of(
                            () ->
                                    call(
                                            seconds,
                                            podHook,
                                            () -> admission.post("/admission/pods", review)),
                            () ->
                                    call(
                                            seconds,
                                            filter,
                                            () -> extender.post("/extender/filter", call)),
                            () -> measureLag(seconds, forLag),
                            () -> changePods(seconds, threads));
            for (Future<?> done : all.stream().map(task -> task.in(threads)).toList()) {
                done.get();
            }
        }
    }

    /**
     * The time of a call counts from when it was due, so a pause counts for all calls that it
     * delays.
     */
    private static void call(int seconds, Samples times, Task call) throws Exception {
        long start = System.nanoTime();
        for (int i = 0; i < seconds * CALLS_PER_SECOND; i++) {
            long due = until(start, i, CALLS_PER_SECOND);
            call.run();
            times.add(System.nanoTime() - due);
        }
    }

    private static long until(long start, int step, int perSecond) {
        long due = start + Duration.ofSeconds(step).toNanos() / perSecond;
        for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        return due;
    }

    /**
     * A pod joins a database or leaves it. The next member may use that pod's zone only while it is
     * out.
     */
    private void measureLag(int seconds, Caller extender) throws IOException, InterruptedException {
        try (BareWatch bare = new BareWatch(api.watch(PROBE))) {

            byte[] call =
                    "{\"Pod\": %s, \"NodeNames\": [\"%s\"]}"
                            .formatted(probe("next", ""), nodes.name(0))
                            .getBytes(UTF_8);
            long start = System.nanoTime();
            for (int i = 0; i < 2 * seconds; i++) {
                var _ = until(start, i, 2);
                boolean out = i % 2 == 0;
                ObjectNode changed =
                        api.send(
                                "PATCH",
                                PROBE + "/placed",
                                "{\"metadata\": {\"labels\": {\"app\": \"%s\"}}}"
                                        .formatted(out ? "out" : "probe"));
                long written = System.nanoTime();
                while (JsonMapper.shared()
                                .readTree(extender.post("/extender/filter", call))
                                .path("NodeNames")
                                .isEmpty()
                        == out) {
                    if (System.nanoTime() - written > Duration.ofMinutes(1).toNanos()) {
                        throw new IOException("the view does not follow");
                    }
                    Thread.sleep(2);
                }
                lag.add(System.nanoTime() - written);
                watchLag.add(Math.max(0, bare.arrival(changed) - written));
            }
        }
    }

    private void changePods(int seconds, ExecutorService threads)
            throws InterruptedException, ExecutionException {
        int perSecond = EVENTS_PER_SECOND / EVENTS_PER_TURN;
        Random random = new Random(1);
        List<Future<?>> turns = new ArrayList<>();
        long start = System.nanoTime();
        int team = 0;
        for (int i = 0; i < seconds * perSecond; i++) {
            var _ = until(start, i, perSecond);
            team = i % 2 == 0 ? random.nextInt(teams) : team;
            int turn = i;
            int ofMember = team;
            int ofOthers = random.nextInt(teams);
            Task task = () -> turn(turn, ofMember, ofOthers);
            turns.add(task.in(threads));
        }
        for (Future<?> turn : turns) {
            turn.get();
        }
    }

    /** Three stateless pods come, turn Ready and go. A member turns not Ready, or Ready again. */
    private void turn(int turn, int ofMember, int ofOthers)
            throws IOException, InterruptedException {
        setReady(
                "/api/v1/namespaces/team-%1$d/pods/t%1$d-etcd-0".formatted(ofMember),
                turn % 2 == 1);
        String pods = "/api/v1/namespaces/team-%d/pods".formatted(ofOthers);
        for (int i = 0; i < 3; i++) {
            String name = "steady-%d-%d".formatted(turn, i);
            api.send(
                    "POST",
                    pods,
                    stateless
                            .toString()
                            .replace("t0-api4-84868569c8-0", name)
                            .replace("t0-", "t" + ofOthers + "-")
                            .replace("team-0", "team-" + ofOthers));
            setReady(pods + "/" + name, true);
            api.send("DELETE", pods + "/" + name + "?gracePeriodSeconds=0", "");
        }
        events.addAndGet(EVENTS_PER_TURN);
    }

    private void setReady(String pod, boolean ready) throws IOException, InterruptedException {
        api.send(
                "PATCH",
                pod + "/status",
                "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"%s\"}]}}"
                        .formatted(ready ? "True" : "False"));
    }
}
