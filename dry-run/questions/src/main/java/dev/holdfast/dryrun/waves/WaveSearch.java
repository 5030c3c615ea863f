package dev.holdfast.dryrun.waves;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Splits nodes into as few waves as it can find. The exact problem is graph colouring, so this is a
 * heuristic: it fills one wave after the other, tries several orders of the nodes, and keeps the
 * best result. It counts steps and not time, so the same question always gets the same answer.
 */
final class WaveSearch {

    /** The steps of a search whose waves are drained. */
    static final long THOROUGH = 50_000;

    /** The steps of a search that only gives a hint. */
    static final long QUICK = 2_000;

    /** The most orders that are made from the best waves so far. */
    private static final int MAX_ROUNDS = 40;

    /** A wave is taken as full once so many nodes were refused for room. */
    private static final int MAX_REFUSALS_FOR_ROOM = 32;

    /** After so many groups were refused as a whole, no further one is tried so. */
    private static final int MAX_WHOLE_GROUP_REFUSALS = 64;

    private final WaveDraft.Rules rules;
    private final Predicate<CandidateNode> isBlocked;
    private final long maxSteps;
    private long steps;
    private int wholeRefusals;

    /**
     * @param isBlocked tests whether a node cannot go even alone; asked only when an empty wave
     *     refuses it
     * @param maxSteps no further order is tried once this many members, copies and nodes were
     *     checked
     */
    WaveSearch(WaveDraft.Rules rules, Predicate<CandidateNode> isBlocked, long maxSteps) {
        this.maxSteps = maxSteps;
        this.rules = rules;
        this.isBlocked = isBlocked;
    }

    /**
     * Returns the fewest waves that were found. Among equally few, waves that each keep to one zone
     * are preferred.
     */
    List<WaveDraft> fewest(List<CandidateNode> nodes) {
        // Leaders gather in the last waves, and nodes that nothing hinders fill the gaps.
        List<CandidateNode> sorted = new ArrayList<>(nodes);
        sorted.sort(
                Comparator.comparing((CandidateNode node) -> node.weight() == 0)
                        .thenComparingInt(node -> node.leaders().size())
                        .thenComparing(CandidateNode::rack)
                        .thenComparingInt(node -> -node.weight()));
        List<List<CandidateNode>> zones = groups(sorted, CandidateNode::zone);
        List<WaveDraft> best = cover(zones, false);
        sorted = nodesIn(best, sorted);
        int least = atLeast(sorted);
        if (best.size() > least && (steps < maxSteps || best.size() > zones.size())) {
            best =
                    fewer(
                            best,
                            cover(
                                    groups(sorted, node -> (node.weight() == 0) + node.zone()),
                                    true));
        }
        if (best.size() > least && steps < maxSteps) {
            best = fewer(best, cover(List.of(hardestFirst(sorted)), true));
        }
        // Taking whole waves in another order never needs more of them, and often fewer.
        Random random = new Random(1);
        List<WaveDraft> last = best;
        for (int round = 0;
                round < MAX_ROUNDS && best.size() > least && steps < maxSteps;
                round++) {
            List<List<CandidateNode>> order =
                    new ArrayList<>(last.reversed().stream().map(WaveDraft::nodes).toList());
            if (round % 2 == 1) {
                Collections.shuffle(order, random);
            }
            last = cover(order, true);
            best = fewer(best, last);
        }
        return best;
    }

    private static List<WaveDraft> fewer(List<WaveDraft> first, List<WaveDraft> second) {
        return second.size() < first.size() ? second : first;
    }

    /** Returns the nodes that are in one of the waves. */
    private static List<CandidateNode> nodesIn(List<WaveDraft> waves, List<CandidateNode> nodes) {
        Set<String> names = new HashSet<>();
        waves.forEach(wave -> wave.nodes().forEach(node -> names.add(node.name())));
        return nodes.stream().filter(node -> names.contains(node.name())).toList();
    }

    private static List<List<CandidateNode>> groups(
            List<CandidateNode> nodes, Function<CandidateNode, String> key) {
        Map<String, List<CandidateNode>> groups = new TreeMap<>();
        nodes.forEach(
                node -> groups.computeIfAbsent(key.apply(node), _ -> new ArrayList<>()).add(node));
        return List.copyOf(groups.values());
    }

    private int atLeast(List<CandidateNode> nodes) {
        int least =
                Math.max(Math.ceilDiv(nodes.size(), rules.max()), WaveVolumes.wavesAtLeast(nodes));
        return rules.budgets()
                ? wavesOfBudgets(nodes).values().stream().reduce(least, Math::max)
                : least;
    }

    /**
     * Returns, by {@code namespace/name}, how many waves each PodDisruptionBudget needs by itself.
     */
    static Map<String, Integer> wavesOfBudgets(List<CandidateNode> nodes) {
        Map<String, Integer> pods = new HashMap<>();
        Map<String, Integer> waves = new LinkedHashMap<>();
        for (CandidateNode node : nodes) {
            for (WaveBudgets.Share share : node.spends()) {
                int allowed = Math.max(1, share.allowed());
                int all = pods.merge(share.key(), Math.min(share.pods(), allowed), Integer::sum);
                waves.merge(share.budget(), Math.ceilDiv(all, allowed), Math::max);
            }
        }
        return waves;
    }

    /** Sorts nodes by how many members, volumes and budgets hold them back, most first. */
    private List<CandidateNode> hardestFirst(List<CandidateNode> nodes) {
        Map<String, Integer> waves = rules.budgets() ? wavesOfBudgets(nodes) : Map.of();
        Map<String, Integer> hardness = new HashMap<>();
        nodes.forEach(node ->
                hardness.put(
                        node.name(),
                        node.members().size()
                                + node.volumes().size()
                                + node.spends().stream()
                                        .mapToInt(share -> waves.getOrDefault(share.budget(), 0))
                                        .sum()));
        return nodes.stream()
                .sorted(Comparator.comparingInt(node -> -hardness.getOrDefault(node.name(), 0)))
                .toList();
    }

    /**
     * Fills waves from groups of nodes, in their order, until no node is left.
     *
     * @param mixed whether a wave is filled up from the later groups
     */
    private List<WaveDraft> cover(List<List<CandidateNode>> groups, boolean mixed) {
        List<WaveDraft> waves = new ArrayList<>();
        List<List<CandidateNode>> left = new ArrayList<>(groups);
        wholeRefusals = 0;
        while (!left.isEmpty()) {
            WaveDraft wave = new WaveDraft(rules);
            for (int i = 0; i < (mixed ? left.size() : 1) && wave.free() > 0; i++) {
                left.set(i, fill(wave, left.get(i)));
            }
            left.removeIf(List::isEmpty);
            if (!wave.nodes().isEmpty()) {
                waves.add(wave);
            }
        }
        return waves;
    }

    /** Adds as many as it can, and returns the others that are not blocked. */
    private List<CandidateNode> fill(WaveDraft wave, List<CandidateNode> group) {
        // A whole zone may go where a part of it may not: its members wait, and need no room.
        if (wave.nodes().isEmpty()
                && group.size() > 1
                && wholeRefusals < MAX_WHOLE_GROUP_REFUSALS) {
            if (add(wave, group).isEmpty()) {
                return List.of();
            }
            wholeRefusals++;
        }
        List<CandidateNode> left = new ArrayList<>();
        int next = 0;
        int size = 1;
        int withoutRoom = 0;
        while (next < group.size() && wave.free() > 0 && withoutRoom < MAX_REFUSALS_FOR_ROOM) {
            // Twice as many after each success, so that a large wave needs few questions.
            Predicate<CandidateNode> promising = wave.sieve();
            List<CandidateNode> some = new ArrayList<>();
            List<CandidateNode> skipped = new ArrayList<>();
            int end = next;
            while (end < group.size() && some.size() < Math.min(size, wave.free())) {
                CandidateNode node = group.get(end++);
                (promising.test(node) ? some : skipped).add(node);
            }
            Optional<WaveBlocker> refusal = some.isEmpty() ? Optional.empty() : add(wave, some);
            size = refusal.isEmpty() ? 2 * size : 1;
            if (refusal.isPresent() && some.size() > 1) {
                continue;
            }
            next = end;
            left.addAll(skipped);
            if (refusal.isPresent()
                    && (!wave.nodes().isEmpty() || !isBlocked.test(some.getFirst()))) {
                left.addAll(some);
                withoutRoom += refusal.get() instanceof WaveBlocker.NoRoom ? 1 : 0;
            }
        }
        left.addAll(group.subList(next, group.size()));
        return left;
    }

    private Optional<WaveBlocker> add(WaveDraft wave, List<CandidateNode> nodes) {
        steps +=
                nodes.stream()
                        .mapToInt(node ->
                                1
                                        + node.members().size()
                                        + node.volumes().size()
                                        + node.kinds().size() * WaveCandidates.LARGE)
                        .sum();
        return wave.add(nodes);
    }
}
