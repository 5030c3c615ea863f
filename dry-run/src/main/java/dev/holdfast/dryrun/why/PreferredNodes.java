package dev.holdfast.dryrun.why;

import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.placement.Preference;
import dev.holdfast.whatif.PodPlaces;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Allowed nodes that have the same score for the same reasons.
 *
 * @param lowest the score of the worst allowed node, which {@code because} compares them with
 */
public record PreferredNodes(List<String> nodes, int score, int lowest, Set<Preference> because) {

    /** The best nodes come first. The list is empty if all allowed nodes have one score. */
    static List<PreferredNodes> of(PodPlaces places) {
        PlacementDecision decision = places.decision();
        List<PodPlaces.OfNode> allowed =
                places.nodes().stream()
                        .filter(PodPlaces.OfNode::allowed)
                        .sorted(Comparator.comparingInt(node -> -decision.score(node.id())))
                        .toList();
        if (allowed.isEmpty()) {
            return List.of();
        }
        int worst = allowed.getLast().id();
        int lowest = decision.score(worst);
        record Alike(int score, Set<Preference> because) {}
        Map<Alike, List<String>> groups = new LinkedHashMap<>();
        for (PodPlaces.OfNode node : allowed) {
            int score = decision.score(node.id());
            if (score > lowest) {
                Alike alike = new Alike(score, decision.preferences(node.id(), worst));
                groups.computeIfAbsent(alike, _ -> new ArrayList<>()).add(node.node().name());
            }
        }
        List<PreferredNodes> all = new ArrayList<>();
        groups.forEach((alike, names) ->
                all.add(new PreferredNodes(names, alike.score, lowest, alike.because)));
        return all;
    }

    /** The sentence for a pod with so many volumes. */
    String text(int volumes) {
        String reasons =
                because.stream()
                        .sorted()
                        .map(reason -> clause(reason, volumes))
                        .collect(Collectors.joining(", and "));
        return "Preferred: %s (score %d against %d), because %s."
                .formatted(NodeNames.of(nodes), score, lowest, reasons);
    }

    private static String clause(Preference reason, int volumes) {
        return switch (reason) {
            case BESIDE_DATA ->
                    volumes > 1
                            ? "more of its volumes have a current copy there"
                            : "a current copy of its volume is there";
            case APART -> "fewer other members are near";
            case MARGIN -> "the database then has more copies to spare";
        };
    }
}
