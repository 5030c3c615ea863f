package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.drain.BudgetHold;
import dev.holdfast.dryrun.drain.BudgetHolds;
import dev.holdfast.dryrun.drain.OperatorBudgets;
import dev.holdfast.dryrun.drain.StorageBudgets;
import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.DisruptionBudget.Count;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.database.BudgetCondition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts what the drain of each node uses up of the PodDisruptionBudgets, so that a wave has no
 * more of a budget's pods than may be evicted at once.
 *
 * <p>An operator's budget that allows no eviction limits a wave in its own way. CloudNativePG, for
 * example, lets its primary go only while a standby stays. Such rules are expressed as a {@link
 * Share}, too.
 */
final class WaveBudgets {
    private record Counted(DisruptionBudget budget, Count count) {}

    /**
     * What one node uses up of a limit.
     *
     * @param key identifies the limit; shares with the same key are added up
     * @param budget {@code namespace/name}
     * @param pods how much of the limit the node uses
     * @param allowed how much one wave may use
     * @param rule words that describe an operator's rule, to follow the budget's name; absent for
     *     the budget's own {@code disruptionsAllowed}
     */
    record Share(String key, String budget, int pods, int allowed, Optional<String> rule) {}

    private final BudgetHolds holds;
    private final Predicate<PodState> waits;
    private final Map<String, List<Counted>> byPod = new HashMap<>();

    /** What operators' rules add, by the keys of the pods. */
    private final Map<String, List<Share>> ofRules = new HashMap<>();

    /**
     * @param waits tests whether a pod stays down until its node is back
     */
    WaveBudgets(
            ClusterView view,
            BudgetHolds holds,
            DisruptionBudgets budgets,
            Predicate<PodState> waits) {
        this.holds = holds;
        this.waits = waits;
        for (List<DisruptionBudget> ofNamespace : budgets.byNamespace().values()) {
            for (DisruptionBudget budget : ofNamespace) {
                Counted counted = new Counted(budget, budget.count(view));
                for (PodState pod : view.pods(budget.namespace(), budget.selector())) {
                    byPod.computeIfAbsent(pod.key(), _ -> new ArrayList<>()).add(counted);
                    if (counted.count.mayBeDown() == 0 && pod.node().isPresent()) {
                        holds.operators()
                                .rule(pod, budget)
                                .ifPresent(rule -> add(rule, pod, budget));
                    }
                }
            }
        }
    }

    /** Translates the conditions under which an operator lets a pod go into limits for a wave. */
    private void add(OperatorBudgets.Rule rule, PodState pod, DisruptionBudget kept) {
        String budget = kept.key();
        if (holds.operators().takesTurns(pod, kept)) {
            add(
                    pod,
                    new Share(
                            "turn of " + rule.system(),
                            budget,
                            1,
                            1,
                            Optional.of("is lifted for one node at a time")));
        }
        int others = rule.others().size();
        if (rule.needs().contains(BudgetCondition.Standby) && others > 0) {
            Optional<String> text =
                    Optional.of(
                            "keeps "
                                    + pod.name()
                                    + " until a switchover, and its standbys must stay meanwhile");
            add(pod, new Share("standbys " + budget, budget, others, others, text));
            rule.others()
                    .forEach(other ->
                            add(other, new Share("standbys " + budget, budget, 1, others, text)));
        }
        if (rule.needs().contains(BudgetCondition.OtherCopies)) {
            String node = pod.node().orElseThrow();
            addFollowingCopies(pod, budget);
            // Volumes on the same nodes limit a wave alike.
            holds.operators()
                    .storage()
                    .schedulableCopies(rule.system(), node)
                    .distinct()
                    .filter(nodes -> nodes.contains(node))
                    .forEach(nodes ->
                            add(
                                    pod,
                                    new Share(
                                            "copies " + nodes,
                                            budget,
                                            1,
                                            nodes.size() - 1,
                                            Optional.of(
                                                    "is lifted only while one of "
                                                            + Wording.names(nodes)
                                                            + " keeps its copy of a volume"))));
        }
    }

    /**
     * Nodes whose copies follow their members take turns, because they may all count on the same
     * node. That node stays out of the wave.
     */
    private void addFollowingCopies(PodState storagePod, String budget) {
        String node = storagePod.node().orElseThrow();
        StorageBudgets storage = holds.operators().storage();
        Set<String> targets = new TreeSet<>(storage.following(node, node::equals).values());
        if (!targets.isEmpty()) {
            add(
                    storagePod,
                    new Share(
                            "following copies",
                            budget,
                            1,
                            1,
                            Optional.of(
                                    "is lifted once copies have followed their pods, for one node at a time")));
        }
        for (String target : targets) {
            Share share =
                    new Share(
                            "copies from %s to %s".formatted(node, target),
                            budget,
                            1,
                            1,
                            Optional.of("is lifted once a copy has followed its pod to " + target));
            add(storagePod, share);
            storage.servingPods(target).limit(1).forEach(pod -> add(pod, share));
        }
    }

    private void add(PodState pod, Share share) {
        ofRules.computeIfAbsent(pod.key(), _ -> new ArrayList<>()).add(share);
    }

    private List<Counted> of(PodState pod) {
        return byPod.getOrDefault(pod.key(), List.of());
    }

    /** Returns what the evictions of one node's pods use up. */
    List<Share> shares(List<PodState> evicted) {
        Map<String, Share> shares = new TreeMap<>();
        evicted.stream()
                .flatMap(pod ->
                        Stream.concat(
                                counted(pod), ofRules.getOrDefault(pod.key(), List.of()).stream()))
                .forEach(share ->
                        shares.merge(
                                share.key,
                                share,
                                (sum, more) ->
                                        new Share(
                                                sum.key,
                                                sum.budget,
                                                sum.pods + more.pods,
                                                sum.allowed,
                                                sum.rule)));
        return List.copyOf(shares.values());
    }

    private Stream<Share> counted(PodState pod) {
        return of(pod).stream()
                .filter(one -> BudgetHolds.spends(pod, one.budget, one.count))
                .map(one ->
                        new Share(
                                one.budget.key(),
                                one.budget.key(),
                                1,
                                one.count.allowed(),
                                Optional.empty()));
    }

    /** What holds up the eviction of one node's pods, the worst first. */
    List<BudgetHold> holds(List<PodState> evicted) {
        boolean held =
                shares(evicted).stream().anyMatch(share -> share.pods > share.allowed)
                        || evicted.stream()
                                .anyMatch(pod -> of(pod).size() > 1 || holds.cannotMigrate(pod));
        return held ? holds.of(evicted, waits) : List.of();
    }

    /**
     * Returns the {@code namespace/name} of the pods that a budget lets go only one after the
     * other, and that can run elsewhere.
     */
    Set<String> inTurn(List<PodState> evicted) {
        return holds(evicted).stream()
                .filter(hold -> hold.kind() == BudgetHold.Kind.IN_TURN)
                .flatMap(hold -> evicted.stream().filter(pod -> hold.pods().contains(pod.key())))
                .filter(waits.negate())
                .map(PodState::key)
                .collect(Collectors.toSet());
    }

    /** Returns the budgets that would block the drain of a node for ever, if there are any. */
    Optional<WaveBlocker> endless(List<PodState> evicted) {
        return Optional.of(holds(evicted).stream().filter(hold -> !hold.ends()).toList())
                .filter(some -> !some.isEmpty())
                .map(WaveBlocker.Held::new);
    }
}
