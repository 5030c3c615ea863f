package dev.holdfast.dryrun.waves;

import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.eviction.members.MemberDisks;
import dev.holdfast.eviction.members.MembersProof;
import dev.holdfast.eviction.members.ProvingMembers;
import dev.holdfast.replica.HostData;
import dev.holdfast.replica.MemberHistory;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Predicts where {@code holdfast drain --replace} will stop because of its own earlier waves.
 *
 * <p>A member that loses its disk gets a new volume, and is Ready before it has all data again.
 * With three members on local disks, only such members are left when the third node's turn comes.
 * That node then needs a report, or a person who has checked the database; see {@link
 * ProvingMembers}.
 *
 * @param wave the index of the first wave that will not go
 * @param members those of its members that may then have the last full copy
 */
public record RefilledMembers(int wave, List<String> nodes, List<String> members) {

    /** Returns the first stop, if there is one. */
    public static Optional<RefilledMembers> firstStop(ClusterView present, List<Waves.Wave> waves) {
        ClusterView view = present;
        for (int index = 0; index < waves.size(); index++) {
            Waves.Wave wave = waves.get(index);
            Set<String> nodes = Set.copyOf(wave.nodes());
            List<PodState> emptied = emptied(present, wave);
            ClusterView then = view;
            List<String> last =
                    emptied.stream()
                            .filter(pod ->
                                    !present.facts(pod.namespace())
                                            .accepted()
                                            .lossWithNode()
                                            .contains(pod.name()))
                            .filter(pod ->
                                    MembersProof.firstDoubt(
                                                    ProvingMembers.of(
                                                            then,
                                                            pod,
                                                            Optional.of(nodes::contains),
                                                            present.time()))
                                            .isPresent())
                            .map(PodState::key)
                            .toList();
            if (!last.isEmpty()) {
                return Optional.of(new RefilledMembers(index, wave.nodes(), last));
            }
            view =
                    view.applyAll(
                            emptied.stream().flatMap(pod -> withNewVolumes(present, pod)).toList());
        }
        return Optional.empty();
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
                .filter(pod ->
                        MemberDisks.firstRoles(view, pod)
                                .anyMatch(role ->
                                        MemberDisks.lieOn(view, role, pod, nodes::contains)))
                .sorted(Comparator.comparing(PodState::key))
                .toList();
    }

    /** The new volumes are younger than all that a user can have checked. */
    private static Stream<Change> withNewVolumes(ClusterView view, PodState pod) {
        long created =
                1
                        + Math.max(
                                view.time().getEpochSecond(),
                                view.facts(pod.namespace()).accepted().checkedUntil());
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
        return "the drain will stop before %s. By then the other members have new volumes, so %s may have the last full copy of some data. Add --ask, where Holdfast can ask the database. Otherwise check the database at that stop, and run the drain again with --trust-new-volumes"
                .formatted(NodeNames.of(nodes), Wording.names(members));
    }
}
