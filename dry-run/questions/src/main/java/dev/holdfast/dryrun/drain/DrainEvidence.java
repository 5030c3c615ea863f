package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.survive.UnknownWorkload;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Adds to the answer of {@code drain-check} what it rests on: whether each database concerned was
 * only assumed from a preset, declared in a policy, or reported by the database itself, and the
 * notes that go with that. Not thread-safe.
 */
final class DrainEvidence {

    private final Databases databases;

    private final Instant now;

    DrainEvidence(Databases databases, Instant now) {
        this.now = now;

        this.databases = databases;
    }

    /**
     * Returns the check with its evidence.
     *
     * @param going the pods that are evicted
     * @param stopped the {@code namespace/name} of pods on other nodes that stop, because their
     *     volumes lose their copies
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
                check.outcomes(),
                check.budgets(),
                notes,
                check.findings(),
                pods.stream().map(databases::evidence).reduce(Evidence::and),
                annotations(pods),
                databases.reports(policies(pods)),
                databases.unasked(policies(pods), _ -> check.answer().allowed(), "drain-check"),
                check.replaced(),
                asides(check, pods));
    }

    /**
     * Returns the notes that concern only databases which allow the drain. With a single database
     * there are none.
     */
    private Set<String> asides(DrainCheck check, List<PodState> pods) {
        ClusterView view = databases.view();
        Set<String> policies = policies(pods);
        Set<String> asides = new HashSet<>();
        Set<String> wanted = new HashSet<>();
        for (String policy : policies.size() > 1 ? policies : Set.<String>of()) {
            List<PodState> its =
                    pods.stream().filter(pod -> policies(List.of(pod)).contains(policy)).toList();
            Set<String> into =
                    check.answer().allowed()
                                    || Eviction.of(view, its, PodAction.STOP, now).allowed()
                            ? asides
                            : wanted;
            databases.notes(policy).forEach(note -> into.add(policy + ": " + note));
            for (PodState pod : its) {
                databases.assumed(pod).ifPresent(into::add);
                into.addAll(DataVolume.assumptions(view, List.of(pod)));
            }
        }
        asides.removeAll(wanted);
        return asides;
    }

    private List<String> annotations(List<PodState> pods) {
        return UnknownWorkload.annotations(
                policies(pods).stream()
                        .filter(policy ->
                                Optional.ofNullable(databases.known().get(policy))
                                        .filter(Databases.Known::isUnknownWorkload)
                                        .isPresent())
                        .flatMap(policy -> databases.view().policy(policy).stream())
                        .flatMap(policy -> policy.members().stream()));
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
