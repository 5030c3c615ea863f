package dev.holdfast.benchmarks;

import dev.holdfast.placement.Placement;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Measures what the JMH benchmarks measure by the processor time of the calling thread, for
 * machines that others use too, where JMH's wall time says little. Writes one line of tab-separated
 * values for each measurement, times in microseconds.
 */
public final class CpuTime {
    private static final int WARM_UP = 1_000;
    private static final int CALLS = 500;
    private static final com.sun.management.ThreadMXBean THREADS =
            (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();

    private CpuTime() {}

    /** Measures everything; it takes no arguments. */
    public static void main(String[] arguments) {
        System.out.println("what\tfirst\tleast\tmedian\tbytes");
        for (int nodes : new int[] {100, 1_000, 5_000, 15_000}) {
            for (Database database : Database.values()) {
                decisions(nodes, database);
            }
            for (ChangeBenchmark.Event event : ChangeBenchmark.Event.values()) {
                changes(nodes, event);
            }
        }
        largeErasureCode();
        for (int claims : new int[] {100, 1_000, 10_000}) {
            EvictionBenchmark eviction = new EvictionBenchmark();
            eviction.members = 30;
            eviction.foreignClaims = claims;
            eviction.prepare();
            measure("evict beside " + claims, WARM_UP, CALLS, () -> {}, eviction::evict);
        }
        for (Storage storage : Storage.values()) {
            survival(storage);
        }
    }

    private static void decisions(int nodes, Database database) {
        DecisionBenchmark decision = new DecisionBenchmark();
        decision.nodes = nodes;
        decision.zones = 3;
        decision.database = database;
        decision.prepare();
        String of = " " + database + " " + nodes;
        measure("refusedNodes" + of, WARM_UP, CALLS, () -> {}, decision::refusedNodes);
        measure("scores" + of, WARM_UP, CALLS, () -> {}, decision::scores);
        FilterBenchmark verbs = new FilterBenchmark();
        verbs.nodes = nodes;
        verbs.zones = 3;
        verbs.database = database;
        verbs.prepare();
        measure("filter" + of, WARM_UP, CALLS, () -> {}, verbs::filter);
        measure("prioritize" + of, WARM_UP, CALLS, () -> {}, verbs::prioritize);
    }

    /** The last of 16 members on 90 nodes. Each call has a new view, so nothing is remembered. */
    private static void largeErasureCode() {
        String role =
                "{replication: {factor: 16, erasure: {data: 11, parity: 5}}, survive: [{lose: {zone: 1, node: 1}}]}";
        Nodes nodes = new Nodes(90, 3);
        Members members = new Members(nodes, "db", "store", Storage.LOCAL, 0);
        List<Change> changes = new ArrayList<>(nodes.changes());
        changes.add(new Change.PolicyPut(Policies.of("db", "store", role)));
        changes.addAll(members.changes(15));
        changes.add(members.unboundClaim(15));
        ClusterView view = ClusterView.of(changes);
        PodState pod = members.pending(15, Map.of());
        measure(
                "erasure 11 + 5",
                WARM_UP,
                CALLS,
                () -> {},
                () -> Placement.decide(view.apply(new Change.PodPut(pod)), pod, Instant.EPOCH));
    }

    private static void changes(int nodes, ChangeBenchmark.Event event) {
        ChangeBenchmark change = new ChangeBenchmark();
        change.nodes = nodes;
        change.zones = 5;
        change.database = Database.REPLICATED;
        change.event = event;
        change.prepare();
        String of = " " + event + " " + nodes;
        measure("apply" + of, WARM_UP, CALLS, () -> {}, change::apply);
        measure("applyAndJudge" + of, WARM_UP, CALLS, () -> {}, change::applyAndJudge);
        measure("applyAndPlace" + of, WARM_UP, CALLS, () -> {}, change::applyAndPlace);
        measure("applyAndFilter" + of, WARM_UP, CALLS, () -> {}, change::applyAndFilter);
    }

    private static void survival(Storage storage) {
        SurvivalBenchmark survival = new SurvivalBenchmark();
        survival.nodes = 5_000;
        survival.zones = 5;
        survival.sets = 10_000;
        survival.storage = storage;
        survival.prepare();
        measure("survival " + storage, 15, 15, survival::forget, survival::warm);
    }

    private static void measure(
            String what, int warmUp, int calls, Runnable before, Supplier<Object> body) {
        long[] times = new long[calls];
        long first = 0;
        long bytes = 0;
        long thread = Thread.currentThread().threadId();
        for (int call = -warmUp; call < calls; call++) {
            before.run();
            long allocated = THREADS.getThreadAllocatedBytes(thread);
            long begun = THREADS.getCurrentThreadCpuTime();
            Objects.requireNonNull(body.get());
            long time = THREADS.getCurrentThreadCpuTime() - begun;
            bytes = THREADS.getThreadAllocatedBytes(thread) - allocated;
            first = call == -warmUp ? time : first;
            if (call >= 0) {
                times[call] = time;
            }
        }
        Arrays.sort(times);
        System.out.printf(
                "%s\t%.1f\t%.1f\t%.1f\t%d%n",
                what, first / 1e3, times[0] / 1e3, times[calls / 2] / 1e3, bytes);
    }
}
