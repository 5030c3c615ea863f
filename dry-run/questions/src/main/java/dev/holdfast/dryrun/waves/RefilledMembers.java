package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.MemberDisks;
import dev.holdfast.eviction.members.ProvingMembers;
import dev.holdfast.reason.RiskRemedy;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.replica.HostData;
import dev.holdfast.replica.MemberHistory;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Predicts where {@code holdfast drain --replace} will stop because of its own earlier waves.
 *
 * <p>A member that loses its disk gets a new volume, and is Ready before it has all data again. So
 * the node of the next member needs a report that says that it has caught up, or a person who has
 * checked the database; see {@link ProvingMembers}.
 *
 * @param wave the index of the first wave that needs the person
 * @param database the key of the database's policy
 * @param mayBeQueried whether a query that was not made for this prediction may spare the stop
 */
public record RefilledMembers(int wave, List<String> nodes, String database, boolean mayBeQueried) {
    /** Returns the first stop for each database that has one, in the order of the waves. */
    public static List<RefilledMembers> stops(ClusterView present, List<Waves.Wave> waves) {
        Map<String, RefilledMembers> stops = new LinkedHashMap<>();
        ClusterView view = present;
        for (int index = 0; index < waves.size(); index++) {
            Waves.Wave wave = waves.get(index);
            List<PodState> emptied = emptied(present, wave);
            for (PodState pod : emptied) {
                boolean mayBeQueried =
                        Durability.of(present, pod).query() == Durability.Query.POSSIBLE
                                && present.reportsOf(pod).isEmpty();
                for (String database : unproven(view, pod, Set.copyOf(wave.nodes()))) {
                    stops.putIfAbsent(
                            database,
                            new RefilledMembers(index, wave.nodes(), database, mayBeQueried));
                }
            }
            view =
                    view.applyAll(
                            emptied.stream().flatMap(pod -> withNewVolumes(present, pod)).toList());
        }
        return List.copyOf(stops.values());
    }

    /**
     * Returns the databases that a person must check before a member's disk goes with these nodes.
     */
    private static List<String> unproven(ClusterView view, PodState pod, Set<String> nodes) {
        return view.facts(pod.namespace()).accepted().lossWithNode().contains(pod.name())
                ? List.of()
                : ProvingMembers.of(view, pod, new DataStep.Replace(nodes::contains), view.time())
                        .stream()
                        .flatMap(proof -> proof.objection().reasons().stream())
                        .flatMap(reason -> RiskRemedy.TrustDatabase.among(reason.remedies()))
                        .map(RiskRemedy.TrustDatabase::database)
                        .toList();
    }

    /** Returns the members that lose their data with a wave, wherever they run. */
    private static List<PodState> emptied(ClusterView view, Waves.Wave wave) {
        Set<String> nodes = Set.copyOf(wave.nodes());
        return wave.replaced().stream()
                .flatMap(copies ->
                        Stream.concat(
                                copies.all().stream()
                                        .flatMap(copy ->
                                                view.usersOf(copy.volume().name()).stream()),
                                wave.nodes().stream().flatMap(node -> view.podsOn(node).stream())))
                .distinct()
                .filter(pod -> MemberDisks.lieOn(view, pod, nodes::contains))
                .sorted(Comparator.comparing(PodState::key))
                .toList();
    }

    /** The new volumes are younger than all that a user can have checked. */
    private static Stream<Change> withNewVolumes(ClusterView view, PodState pod) {
        long created =
                1
                        + view.facts(pod.namespace()).accepted().trusted().values().stream()
                                .reduce(view.time().getEpochSecond(), Math::max);
        Stream<Change> ofPod =
                pod.claims().isEmpty() || !HostData.of(view, pod).isEmpty()
                        ? Stream.of(new Change.PodPut(pod.with(its -> its.created = created)))
                        : Stream.empty();
        return Stream.concat(
                ofPod,
                MemberHistory.of(view, pod.namespace(), pod.name()).claims().stream()
                        .map(claim -> new Change.ClaimPut(claim.createdAt(created))));
    }

    /** Returns the warning for people. */
    public String text() {
        return "the drain will stop before %s%s: by then %s has a member with a new volume, which may not have resynced. Check the database at that stop, and confirm on the terminal or run the drain again with %s"
                .formatted(
                        NodeNames.of(nodes),
                        mayBeQueried ? " unless it can query the database" : "",
                        database,
                        ShellCommand.of("--trust", database));
    }
}
