package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.members.DataLoss;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.UnfilledMembers;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.manifest.PodUpdate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges the stops of members in an {@link UpdateReplay} like evictions, but without
 * PodDisruptionBudgets, which no update heeds. A member that is down stays down: nothing shows that
 * its new template repairs it.
 *
 * <p>Kubernetes updates the workloads of one database at the same time. The answer is unknown if
 * together they may stop too many members, or if there are over 200 combinations to check.
 *
 * @param before the cluster without the manifest
 * @param databases the cluster before the first old pod stops
 * @param isGuarded tests whether Holdfast would refuse to let a pod stop while too many are down
 */
record UpdateStops(
        Situation situation,
        Databases before,
        Databases databases,
        Predicate<PodState> isGuarded,
        PlanObjections objections,
        StepLimit stepLimit) {
    /** Limits the sets of members that are tried for one check. */
    private static final int MOST_SETS = 200;

    /** No controller lets a member settle, so one that has just started counts as it will then. */
    private static final Duration SETTLED = Duration.ofHours(1);

    /** The members that an update stops, in their order, and how many of them at a time. */
    private record Stops(PodUpdate update, ClusterView view, List<PodState> members) {
        int atOnce() {
            return Math.min(update.pace().maxUnavailable(), members.size());
        }
    }

    /** Judges each update by itself, and then those together that share a replica group. */
    void judge(List<UpdateStep> updates) {
        Map<PolicyMembers.GroupKey, List<Stops>> byGroup = new LinkedHashMap<>();
        List<PodState> emptied = new ArrayList<>();
        for (UpdateStep step : updates) {
            Stops stops = stopsOf(step);
            // A no about a restart would hide the doubt that matters more.
            if (!leavesData(stops, step)
                    && isSafe(stops, step)
                    && keepsData(stops, emptied)
                    && stops.atOnce() > 0) {
                stops.members.stream()
                        .flatMap(pod ->
                                stops.view.policiesOf(pod).stream()
                                        .flatMap(policy -> policy.groupKeysOf(pod).stream()))
                        .distinct()
                        .forEach(group ->
                                byGroup.computeIfAbsent(group, _ -> new ArrayList<>()).add(stops));
            }
        }
        byGroup.values().stream()
                .filter(some -> some.size() > 1)
                .distinct()
                .forEach(this::judgeTogether);
    }

    private Stops stopsOf(UpdateStep step) {
        ClusterView view =
                step.update().controller() == PodUpdate.Controller.DAEMON_SET
                        ? before.view()
                        : databases.view();
        return new Stops(
                step.update(),
                view,
                step.old().stream()
                        .flatMap(pod -> Stream.ofNullable(view.pod(pod.namespace(), pod.name())))
                        .filter(pod ->
                                view.policiesOf(pod).stream()
                                        .anyMatch(policy -> !policy.rolesOf(pod).isEmpty()))
                        .toList());
    }

    /**
     * Objects if a new pod does not mount a disk with its predecessor's data, whatever others have.
     */
    private boolean leavesData(Stops stops, UpdateStep step) {
        boolean leaves = false;
        for (PodState pod : stops.members) {
            leaves |=
                    step.next().stream()
                            .filter(next ->
                                    !step.update().isInPlace() || next.name().equals(pod.name()))
                            .findFirst()
                            // An operator adds the mounts itself, so its resource does not show
                            // them.
                            .map(next ->
                                    step.update().controller() == PodUpdate.Controller.OPERATOR
                                            ? next.with(its ->
                                                    its.needs =
                                                            its.needs.with(pod.needs().mounts()))
                                            : next)
                            .filter(next -> objectToLeftData(stops.view, pod, next, objections))
                            .isPresent();
        }
        return leaves;
    }

    /**
     * Objects if the data is gone once all these members have restarted, and returns whether it is
     * kept.
     *
     * @param emptied the members that earlier updates have emptied for good; these are added
     */
    private boolean keepsData(Stops stops, List<PodState> emptied) {
        List<PodState> own = new UnfilledMembers(stops.view, situation.now()).among(stops.members);
        if (own.isEmpty()) {
            return true;
        }
        List<PodState> all = Stream.concat(emptied.stream(), own.stream()).toList();
        EvictionAnswer inTurn =
                settled(
                        stops.view,
                        all.size(),
                        (view, now) -> new UnfilledMembers(view, now).add(all));
        if (inTurn.allowed()) {
            emptied.addAll(own);
        } else {
            objections.doubt(
                    "the update of %s empties its members one after the other: %s"
                            .formatted(stops.update.key(), inTurn.reasons().getFirst().message()),
                    ToDo.of(
                            "move the data to PVCs first. If it may be lost, annotate the workload with "
                                    + WellKnown.DATA
                                    + "=none, or set volume.copies: 0 in your own policy"));
        }
        return inTurn.allowed();
    }

    /**
     * Objects to each disk that only the new template takes from a pod, and returns whether there
     * is one.
     */
    static boolean objectToLeftData(
            ClusterView view, PodState pod, PodState next, PlanObjections objections) {
        List<DataLoss> left = new ArrayList<>(DataLoss.of(view, pod, new DataStep.Update(next)));
        left.removeAll(DataLoss.of(view, pod, new DataStep.Stop()));
        left.forEach(data ->
                objections.doubt(
                        "%s would no longer have its data in %s".formatted(pod.key(), data.place()),
                        ToDo.of(
                                "keep that volume mounted, or copy its data to the new volume first. Do not let a GitOps tool prune it meanwhile")));
        return !left.isEmpty();
    }

    /** Objects to the first stop that is not safe, and returns whether there is none. */
    private boolean isSafe(Stops stops, UpdateStep step) {
        PodUpdate update = stops.update;
        Set<String> down = down(stops);
        if (stops.members.size() > 1 && update.pace().equals(PodUpdate.Pace.ALL_AT_ONCE)) {
            return stopsAll(stops);
        }
        for (PodState pod : stops.members) {
            if (down.contains(pod.name())) {
                return doubtDown(update, pod);
            }
            EvictionAnswer answer =
                    settled(
                            stops.view,
                            1,
                            (view, now) ->
                                    update.pace().maxUnavailable() == 0
                                            ? Eviction.of(
                                                    view,
                                                    List.of(pod),
                                                    new PodAction.OnlyData(new DataStep.Stop()),
                                                    now)
                                            : Eviction.of(view, pod, PodAction.RESTART, now));
            answer.warnings()
                    .forEach(warning -> objections.note("In the update, " + warning + "."));
            if (!answer.allowed()) {
                objections.refuse("the restart of " + pod.key() + " in the update", answer);
                return false;
            }
        }
        // A StatefulSet and an operator wait for each pod, whatever data it has.
        Optional<PodState> awaited =
                step.old().stream()
                        .filter(pod -> update.isInPlace() && PodUpdate.isDown(pod))
                        .findFirst();
        if (awaited.isPresent()) {
            return doubtDown(update, awaited.get());
        }
        if (stops.atOnce() > 1 && !survives(List.of(stops), EvictionAnswer::allowed)) {
            // No certain no: the controller chooses the pods, and an older one ignores a
            // StatefulSet's field.
            objections.doubt(
                    "the update of %s may stop %d members at once, which may not be safe"
                            .formatted(update.key(), stops.atOnce()),
                    ToDo.of(
                            "set %s.rollingUpdate.maxUnavailable: 1"
                                    .formatted(
                                            update.controller() == PodUpdate.Controller.DEPLOYMENT
                                                    ? "strategy"
                                                    : "updateStrategy")));
            return false;
        }
        return true;
    }

    private boolean stopsAll(Stops stops) {
        EvictionAnswer answer =
                settled(
                        stops.view,
                        stops.members.size(),
                        (view, now) -> Eviction.of(view, stops.members, PodAction.STOP, now));
        answer.warnings().forEach(warning -> objections.note("In the update, " + warning + "."));
        if (!answer.allowed()) {
            objections.add(
                    answer.result() == EvictionResult.REFUSED,
                    "the update of %s stops all its members at once: %s"
                            .formatted(stops.update.key(), answer.reasons().getFirst().message()),
                    Optional.of(
                            ToDo.of(
                                    stops.update.controller() == PodUpdate.Controller.OPERATOR
                                            ? "leave the storage as it is, or accept that outage. To change it, the operator deletes the StatefulSet with its pods"
                                            : "use the strategy RollingUpdate, with maxSurge: 0 and maxUnavailable: 1")));
        }
        return answer.allowed();
    }

    private boolean doubtDown(PodUpdate update, PodState pod) {
        objections.doubt(
                "%s is down, and the update of %s ends only if its new pod works"
                        .formatted(pod.key(), update.key()),
                ToDo.of(
                        "wait for that pod, or repair it, and check again. Apply this now only if it is the repair"));
        return false;
    }

    /** Returns the names of the members that do not serve, also where their pods are Ready. */
    private Set<String> down(Stops stops) {
        return stops.members.stream()
                .flatMap(pod ->
                        stops.view.policiesOf(pod).stream()
                                .flatMap(policy ->
                                        policy.rolesOf(pod).stream()
                                                .map(role ->
                                                        Map.entry(policy.policy().key(), role))))
                .distinct()
                .flatMap(role ->
                        Survival.down(
                                stops.view,
                                stops.view.policy(role.getKey()).orElseThrow(),
                                role.getValue())
                                .stream())
                .collect(Collectors.toSet());
    }

    private EvictionAnswer settled(
            ClusterView view, int pods, BiFunction<ClusterView, Instant, EvictionAnswer> ask) {
        stepLimit.spend(20 + 4L * pods);
        EvictionAnswer answer = ask.apply(view, situation.now());
        if (answer.allowed()) {
            return answer;
        }
        EvictionAnswer later = ask.apply(view, situation.now().plus(SETTLED));
        return later.allowed() ? later : answer;
    }

    /** Controllers do not wait for each other, and pods start at their own pace. */
    private void judgeTogether(List<Stops> sharing) {
        Predicate<EvictionAnswer> isHarmless =
                answer -> answer.allowed() && answer.outages().isEmpty();
        // It does not help to apply one later whose own update causes an outage.
        List<Stops> harmless =
                sharing.stream()
                        .filter(one ->
                                one.members.size() > MOST_SETS
                                        || survives(List.of(one), isHarmless))
                        .toList();
        if (harmless.size() > 1 && !survives(harmless, isHarmless)) {
            objections.doubt(
                    "the updates of %s may stop members of one database at once, which may not be safe"
                            .formatted(
                                    Wording.names(
                                            harmless.stream()
                                                    .map(one -> one.update.key())
                                                    .toList())),
                    ToDo.of(
                            harmless.stream().allMatch(one -> one.update.isInPlace())
                                    ? "update one of these StatefulSets at a time, or first apply an enforced policy by itself; it makes their restarts take turns"
                                    : "update one of these workloads at a time"));
        }
    }

    /** Whether each choice of members that these updates stop together passes a test. */
    private boolean survives(List<Stops> updates, Predicate<EvictionAnswer> passes) {
        if (updates.stream()
                .allMatch(one ->
                        one.update.isInPlace() && one.members.stream().allMatch(isGuarded))) {
            return true;
        }
        int members = updates.stream().mapToInt(one -> one.members.size()).sum();
        List<int[]> chosen =
                updates.stream().map(one -> IntStream.range(0, one.atOnce()).toArray()).toList();
        for (int tried = 0; tried < MOST_SETS; tried++) {
            List<PodState> stopped = new ArrayList<>();
            for (int i = 0; i < updates.size(); i++) {
                IntStream.of(chosen.get(i))
                        .mapToObj(updates.get(i).members::get)
                        .forEach(stopped::add);
            }
            if (!passes.test(
                    settled(
                            updates.getFirst().view,
                            members,
                            (view, now) -> Eviction.of(view, stopped, PodAction.STOP, now)))) {
                return false;
            }
            if (!advance(chosen, updates)) {
                return true;
            }
        }
        return false;
    }

    /** Steps to the next choice for all updates, and returns whether there is one. */
    private static boolean advance(List<int[]> chosen, List<Stops> updates) {
        for (int i = 0; i < chosen.size(); i++) {
            if (advance(chosen.get(i), updates.get(i).members.size())) {
                return true;
            }
            Arrays.setAll(chosen.get(i), index -> index);
        }
        return false;
    }

    /**
     * Steps to the next ascending choice of indexes below a bound, and returns whether there is
     * one.
     */
    private static boolean advance(int[] chosen, int bound) {
        for (int i = chosen.length - 1; i >= 0; i--) {
            if (chosen[i] < bound - chosen.length + i) {
                chosen[i]++;
                for (int next = i + 1; next < chosen.length; next++) {
                    chosen[next] = chosen[next - 1] + 1;
                }
                return true;
            }
        }
        return false;
    }
}
