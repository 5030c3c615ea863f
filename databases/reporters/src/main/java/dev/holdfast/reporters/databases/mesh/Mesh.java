package dev.holdfast.reporters.databases.mesh;

import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.targets.Pod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Who reaches whom, as each member tells. A broken link between followers shows in no lag, and
 * stops the next election.
 *
 * @param reaches whether the first reaches the second. A link works only in both directions
 */
public record Mesh(BiPredicate<Pod, Pod> reaches) {

    /** For a database whose members do not tell. */
    public static final String UNSEEN =
            "The database does not tell whether the followers reach each other, which a failover needs.";

    /**
     * Some of these members, without which all others reach each other. The least linked come
     * first.
     */
    public List<Pod> cutOff(Collection<Pod> members) {
        List<Pod> left = new ArrayList<>(members);
        List<Pod> cutOff = new ArrayList<>();
        while (true) {
            Optional<Pod> least =
                    left.stream()
                            .filter(pod -> !unreached(pod, left).isEmpty())
                            .max(
                                    Comparator.comparingInt(
                                                    (Pod pod) -> unreached(pod, left).size())
                                            .thenComparing(Pod::name));
            if (least.isEmpty()) {
                return cutOff;
            }
            left.remove(least.get());
            cutOff.add(least.get());
        }
    }

    private List<Pod> unreached(Pod pod, Collection<Pod> others) {
        return others.stream()
                .filter(other ->
                        !other.equals(pod)
                                && !(reaches.test(pod, other) && reaches.test(other, pod)))
                .toList();
    }

    /**
     * Where a link is broken, adds a group that works while the leader is up, or else enough
     * followers that reach each other are.
     *
     * @param followers those that vote and answer
     */
    public void addElection(
            Observation seen, String name, Pod leader, List<Pod> followers, int majority) {
        List<Pod> cutOff = cutOff(followers);
        if (cutOff.isEmpty()) {
            return;
        }
        GroupObservation group =
                seen.group(name).needs(majority, majority).withoutData().member(leader, majority);
        followers.forEach(pod -> {
            if (cutOff.contains(pod)) {
                group.behind(pod);
            } else {
                group.member(pod);
            }
        });
        Pod first = cutOff.getFirst();
        group.because(
                "%s and %s do not reach each other, so they cannot elect a leader together"
                        .formatted(unreached(first, followers).getFirst().name(), first.name()));
    }
}
