package dev.holdfast.benchmarks.upgrade;

import dev.holdfast.harness.Cluster;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * An upgrade by {@code kubectl drain}, as fast as the budgets allow. A drain starts as soon as all
 * budgets of its node have room, and no sooner: after a refusal kubectl would sleep for 5 s.
 */
final class BudgetDrains implements AutoCloseable {
    private final Cluster cluster;
    private final Databases databases;
    private final List<Member> members;
    private final History history;
    private final Duration reboot;
    private final SharedIndexInformer<PodDisruptionBudget> budgets;
    private final Set<String> inProgress = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    BudgetDrains(Cluster cluster, Databases databases, History history, Duration reboot) {
        this.cluster = cluster;
        this.databases = databases;
        this.members = databases.members();
        this.history = history;
        this.reboot = reboot;
        this.budgets =
                cluster.client()
                        .policy()
                        .v1()
                        .podDisruptionBudget()
                        .inNamespace(databases.namespace())
                        .inform();
    }

    /** Returns when all nodes are uncordoned again. */
    void run(List<String> nodes) throws InterruptedException, ExecutionException {
        List<String> left = new ArrayList<>(nodes);
        // The largest group decides how long it all takes, so its nodes never wait for others.
        left.sort(Comparator.comparingLong(this::largestGroup).reversed());
        List<Future<?>> upgrades = new ArrayList<>();
        while (!left.isEmpty()) {
            history.await(_ -> next(left).isPresent(), "the budgets allow one of " + left);
            next(left)
                    .ifPresent(node -> {
                        left.remove(node);
                        inProgress.add(node);
                        upgrades.add(threads.submit(() -> upgrade(node)));
                    });
        }
        for (Future<?> upgrade : upgrades) {
            upgrade.get();
        }
    }

    private Optional<String> next(List<String> left) {
        return left.stream()
                .filter(node -> membersOn(node).map(Member::group).allMatch(this::hasRoom))
                .findFirst();
    }

    private Stream<Member> membersOn(String node) {
        return members.stream().filter(member -> history.now().isOn(member, node));
    }

    private Stream<Member> membersOf(String group) {
        return members.stream().filter(member -> member.group().equals(group));
    }

    private long largestGroup(String node) {
        return membersOn(node).mapToLong(each -> membersOf(each.group()).count()).max().orElse(0);
    }

    /** The status of a budget does not show a drain that has only just started. */
    private boolean hasRoom(String group) {
        PodDisruptionBudget budget =
                budgets.getStore().getByKey(databases.namespace() + "/" + group);
        return budget.getStatus().getDisruptionsAllowed() > 0
                && membersOf(group).allMatch(this::stays);
    }

    private boolean stays(Member member) {
        State now = history.now();
        return now.isUp(member)
                && now.nodeOf(member).filter(node -> !inProgress.contains(node.name())).isPresent();
    }

    private String upgrade(String node) throws InterruptedException, ExecutionException {
        Future<?> drain =
                threads.submit(
                        () -> cluster.kubectl("drain", node, "--ignore-daemonsets").orThrow());
        // kubectl looks only once a second whether the pods are gone.
        history.await(
                now -> now.node(node).cordoned() && membersOn(node).findAny().isEmpty(),
                node + " is empty");
        cluster.rebootNode(node, reboot);
        drain.get();
        cluster.client()
                .nodes()
                .withName(node)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"unschedulable\":null}}");
        inProgress.remove(node);
        return node;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        budgets.stop();
    }
}
