package dev.holdfast.dryrun.drain;

import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.discovery.Needs.Need;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.situation.Situation.Unread;
import dev.holdfast.dryrun.survive.Dependence;
import dev.holdfast.dryrun.survive.Health;
import dev.holdfast.dryrun.survive.Remaining;
import dev.holdfast.dryrun.survive.UnknownWorkload;
import dev.holdfast.eviction.StorageDrain;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Adds to a {@link DrainCheck} what its answer rests on: evidence, notes, and the databases that
 * its own need. For one thread.
 */
public final class Grounds {
    private final Situation situation;
    private final Databases databases;
    private final Dependence dependence;

    public Grounds(Situation situation, Databases databases) {
        this.situation = situation;
        this.databases = databases;
        this.dependence = new Dependence(databases, databases.view());
    }

    /**
     * The check with its grounds.
     *
     * @param going the pods that go
     * @param stopped the keys of pods that stop without the copies of their volumes
     */
    DrainCheck of(DrainCheck check, List<PodState> going, List<String> stopped) {
        ClusterView view = databases.view();
        List<PodState> pods =
                Stream.concat(
                                going.stream(),
                                stopped.stream()
                                        .map(key -> key.split("/", 2))
                                        .flatMap(
                                                key -> Stream.ofNullable(view.pod(key[0], key[1]))))
                        .toList();
        List<String> notes = new ArrayList<>(check.notes());
        policies(pods)
                .forEach(policy ->
                        databases.notes(policy).forEach(note -> notes.add(policy + ": " + note)));
        return new DrainCheck(
                        check.subject(),
                        check.answer(),
                        check.stranded(),
                        check.budgets(),
                        notes,
                        check.findings(),
                        pods.stream().map(databases::evidence).reduce(Evidence::and),
                        annotations(pods),
                        databases.reports(policies(pods)),
                        databases.unasked(
                                policies(pods), _ -> check.answer().allowed(), "drain-check"))
                .knowingLess(doubts(pods));
    }

    /**
     * Why these pods get no yes to go. Members that are Ready say little while a database that they
     * need is down.
     */
    public List<String> doubts(List<PodState> pods) {
        Set<String> causes = new LinkedHashSet<>();
        for (String policy : policies(pods)) {
            for (Need need : databases.needs().of(policy)) {
                Health now = dependence.health(need, Remaining.NOW);
                if (now.result() != Result.HOLD) {
                    causes.add(
                            policy
                                    + ": "
                                    + (now.result() == Result.FAIL
                                            ? now.text() + " now"
                                            : String.join("; ", now.unknown())));
                }
                causes.addAll(Unread.causes(Unread.about(need.policy(), situation.unread())));
            }
        }
        return List.copyOf(causes);
    }

    private List<String> annotations(List<PodState> pods) {
        return policies(pods).stream()
                .filter(policy ->
                        Optional.ofNullable(databases.known().get(policy))
                                .filter(Databases.Known::isUnknownWorkload)
                                .isPresent())
                .flatMap(policy -> databases.view().policy(policy).stream())
                .flatMap(policy -> StorageDrain.members(policy).stream())
                .map(UnknownWorkload::annotate)
                .distinct()
                .sorted()
                .toList();
    }

    private Set<String> policies(List<PodState> pods) {
        Set<String> policies = new TreeSet<>();
        pods.forEach(pod ->
                databases
                        .view()
                        .policiesOf(pod)
                        .forEach(policy -> policies.add(policy.policy().key())));
        return policies;
    }
}
