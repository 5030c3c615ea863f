package dev.holdfast.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.Effort;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Siblings that wait together, against an enumeration of all their placements. */
final class CopyAssignmentTest {
    private static final List<List<String>> CLUSTERS =
            List.of(
                    List.of("a1", "b1", "c1"),
                    List.of("a1", "a2", "a3"),
                    List.of("a1", "a2", "a3", "b1"),
                    List.of("a1", "a2", "b1", "b2", "c1", "c2"));

    @Test
    void theAssignmentIsOptimalWhicheverBindingsTheViewHasSeen() {
        for (int seed = 0; seed < Effort.of(100, 1000); seed++) {
            Random random = new Random(seed);
            List<String> nodes = new ArrayList<>(CLUSTERS.get(seed % CLUSTERS.size()));
            List<List<String>> copies = new ArrayList<>();
            for (int pods = 2 + random.nextInt(4); pods > 0; pods--) {
                Collections.shuffle(nodes, random);
                copies.add(List.copyOf(nodes.subList(0, 1 + random.nextInt(2))));
            }

            List<String> chosen = schedule(nodes, copies, random);

            assertThat(cost(chosen, copies))
                    .as("seed %d: %s for the copies %s", seed, chosen, copies)
                    .isEqualTo(least(List.of(), nodes, copies));
        }
    }

    @Test
    void allOfALargeSetFindTheirCopies() {
        Random random = new Random(1);
        List<String> nodes =
                new ArrayList<>(
                        IntStream.range(0, 60)
                                .mapToObj(i -> "abc".charAt(i % 3) + "" + i)
                                .toList());
        Collections.shuffle(nodes, random);
        List<List<String>> copies =
                nodes.stream().map(home -> List.of(home, nodes.get(random.nextInt(60)))).toList();

        List<String> chosen = schedule(nodes, copies, random);

        assertThat(chosen)
                .doesNotHaveDuplicates()
                .zipSatisfy(copies, (node, own) -> assertThat(own).contains(node));
    }

    /**
     * In any order. Of the best nodes kube-scheduler takes the emptiest, because it knows all its
     * choices.
     */
    private static List<String> schedule(
            List<String> nodes, List<List<String>> copies, Random random) {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes(nodes.toArray(String[]::new))
                        .put(
                                new Change.LocalityPut(
                                        "ns", Optional.of(DataLocality.Mode.Preferred)));
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < copies.size(); i++) {
            cluster.db("db-" + i)
                    .replicated(
                            "db-" + i,
                            Amount.Word.One,
                            copies.get(i).stream().distinct().toArray(String[]::new));
            order.add(random.nextInt(i + 1), i);
        }
        Map<Integer, String> chosen = new TreeMap<>();
        for (int i : order) {
            ClusterView view = cluster.view();
            byte[] scores = Answers.scores(view, Answers.place(cluster, "db-" + i));
            String node =
                    Collections.min(
                            nodes,
                            Comparator.comparingInt((String each) -> -scores[view.nodeId(each)])
                                    .thenComparingInt(each -> crowd(chosen.values(), each)));
            chosen.put(i, node);
            if (random.nextBoolean()) {
                cluster.put(new Change.PodPut(cluster.pod("db-" + i).runningOn(node)));
            }
        }
        return List.copyOf(chosen.values());
    }

    private static int crowd(Collection<String> others, String node) {
        return others.stream()
                .mapToInt(other ->
                        (other.equals(node) ? 10_000 : 0)
                                + (other.charAt(0) == node.charAt(0) ? 100 : 0))
                .sum();
    }

    /** Pairs on a node, then pairs in a zone, then remote pods. */
    private static int cost(List<String> chosen, List<List<String>> copies) {
        return IntStream.range(0, chosen.size())
                .map(i ->
                        crowd(chosen.subList(0, i), chosen.get(i))
                                + (copies.get(i).contains(chosen.get(i)) ? 0 : 1))
                .sum();
    }

    private static int least(List<String> chosen, List<String> nodes, List<List<String>> copies) {
        return chosen.size() == copies.size()
                ? cost(chosen, copies)
                : nodes.stream()
                        .mapToInt(node ->
                                least(
                                        Stream.concat(chosen.stream(), Stream.of(node)).toList(),
                                        nodes,
                                        copies))
                        .min()
                        .orElseThrow();
    }
}
