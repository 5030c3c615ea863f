package dev.holdfast.placement.goals;

import dev.holdfast.placement.filter.FilteredNodes;
import dev.holdfast.placement.member.MemberToPlace;
import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.FollowingCopy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Ranks the nodes that the filters have left by how well the policy's goals turn out with the
 * member there. A greater rank is better, the worst is 0, and nodes with equal {@link PlaceValue}s
 * have equal ranks. Nodes are given by their ids.
 */
public final class RankedPlaces {
    /** The rank of a node that a filter refuses, or that the work limit left without a value. */
    public static final int NO_RANK = -1;

    private final MemberToPlace member;
    private final FilteredNodes filtered;
    private final List<Place> places = new ArrayList<>();
    private final IntFunction<Optional<Place>> placeOf;

    /** The different values, from the worst to the best. A value's index is its rank. */
    private final List<PlaceValue> values;

    private final long work;

    /** A group of nodes, with the value of one of them. */
    private record Place(int example, Optional<PlaceValue> value, int rank) {}

    /** Returns all that the goals read of a node. */
    public static List<NodeTrait> reads(MemberToPlace member) {
        List<NodeTrait> reads = new ArrayList<>(List.of(member.nodeClass(), member.contents()));
        for (FollowingCopy copy :
                FollowingCopy.among(member.view(), DataVolume.allOf(member.view(), member.pod()))) {
            reads.add(new NodeTrait.IsAmong(copy.nodes().reached()));
            reads.add(new NodeTrait.IsAmong(copy.nodes().refused()));
        }
        return reads;
    }

    /**
     * Evaluates the goals with the member on one node, whatever the filters say about that node.
     */
    public static Optional<PlaceValue> valueAt(MemberToPlace member, int node, long maxWork) {
        return new Goals(member).with(node, maxWork);
    }

    /**
     * Evaluates the goals.
     *
     * @param filtered grouped also by {@link #reads}
     * @param maxWork in the unit of {@code WorkLimit}
     */
    public RankedPlaces(MemberToPlace member, FilteredNodes filtered, long maxWork) {
        this.member = member;
        this.filtered = filtered;
        Goals goals = new Goals(member);
        Map<Integer, Optional<PlaceValue>> found = new LinkedHashMap<>();
        filtered.places().forEach(node -> found.put(node, goals.with(node, maxWork)));
        this.work = goals.work();
        Set<PlaceValue> distinct = new TreeSet<>();
        found.values().forEach(value -> value.ifPresent(distinct::add));
        this.values = List.copyOf(distinct);
        Map<Integer, Place> byExample = new HashMap<>();
        found.forEach((node, value) -> {
            places.add(
                    new Place(
                            node,
                            value,
                            value.map(its -> Collections.binarySearch(values, its))
                                    .orElse(NO_RANK)));
            byExample.put(node, places.getLast());
        });
        this.placeOf = filtered.groups().likeExamples(byExample);
    }

    /**
     * Returns why a node that passes the filters is refused all the same, if its rank is below
     * {@code minRank}.
     */
    public Optional<ReasonCode> refusal(int node, int minRank) {
        if (rank(node) >= minRank) {
            return Optional.empty();
        }
        return Optional.of(
                valueOf(node)
                        .filter(_ -> minRank < ranks())
                        .map(value ->
                                value.split()
                                        ? ReasonCode.RACK_ELSEWHERE
                                        : ReasonCode.BETTER_ELSEWHERE)
                        .orElse(ReasonCode.TOO_MUCH_WORK));
    }

    /**
     * Returns the rank that a node needs. If the work limit cut the search short, a node that keeps
     * all goals is good enough. Without such a node, no node reaches the result.
     */
    public int best() {
        boolean cutShort = !places.isEmpty() && places.getLast().value.isEmpty();
        return cutShort && (values.isEmpty() || !values.getLast().keepsAll())
                ? ranks()
                : ranks() - 1;
    }

    /**
     * Returns the best rank among the nodes that the member can start on now, or {@link #NO_RANK}.
     */
    public int bestAvailable() {
        return availableRanks().max().orElse(NO_RANK);
    }

    /** Whether the member can start now on some node that is not among the best. */
    public boolean hasLesserPlace() {
        int best = best();
        return availableRanks().anyMatch(rank -> rank < best);
    }

    private IntStream availableRanks() {
        return places.stream()
                .filter(place ->
                        filtered.refusal(place.example).isEmpty()
                                && member.isAvailable(place.example))
                .mapToInt(Place::rank);
    }

    /** Returns one node of each of the best groups. Existing nodes come before expected ones. */
    public int[] bestNodes() {
        int best = best();
        return places.stream()
                .filter(place -> place.rank == best)
                .sorted(Comparator.comparing(place -> member.isExpected(place.example)))
                .mapToInt(Place::example)
                .toArray();
    }

    public int rank(int node) {
        Optional<Place> place = placeOf.apply(node);
        return place.isPresent() ? place.get().rank : NO_RANK;
    }

    /** Returns the number of different ranks. */
    public int ranks() {
        return values.size();
    }

    /** Returns how the goals turn out with the member on a node; empty if the node has no rank. */
    public Optional<PlaceValue> valueOf(int node) {
        return placeOf.apply(node).flatMap(Place::value);
    }

    /** Returns all that {@link #rank} and {@link #valueOf} depend on. */
    public List<NodeTrait> traits() {
        return filtered.reads();
    }

    /** Returns the work that was done, in the unit of {@code WorkLimit}. */
    public long work() {
        return work;
    }
}
