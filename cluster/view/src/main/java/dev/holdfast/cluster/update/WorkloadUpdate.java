package dev.holdfast.cluster.update;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.view.PodState;
import dev.holdfast.view.manifest.PodUpdate;
import dev.holdfast.view.pod.Software;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Does a controller's part for a plan: it finds the running pods that an applied Deployment,
 * DaemonSet, ReplicaSet or Pod replaces, and how many at a time.
 */
public final class WorkloadUpdate {
    private final ObjectId id;
    private final StoredComparison comparison;
    private final Optional<PodUpdate.Controller> controller;
    private final PodUpdate.Pace pace;
    private final boolean wasNeverRolledOut;
    private final List<PodState> replaced = new ArrayList<>();
    private final List<PodState> kept = new ArrayList<>();

    /**
     * Compares a workload with the stored one.
     *
     * @param running its pods, Ready ones first
     * @param count how many pods it wants
     * @param looksCurrent tests whether a pod may come from the manifest's template
     */
    public WorkloadUpdate(
            ObjectId id,
            Map<?, ?> manifest,
            StoredComparison comparison,
            List<PodState> running,
            int count,
            Predicate<PodState> looksCurrent) {
        this.id = id;
        this.comparison = comparison;
        Field spec = Field.root(comparison.steered(id, manifest)).at("spec");
        this.controller = controller(id, spec);
        this.pace = pace(id, spec, count);
        this.wasNeverRolledOut = running.isEmpty();
        boolean keeps =
                controller
                                .filter(it ->
                                        it == PodUpdate.Controller.PAUSED_DEPLOYMENT
                                                || it == PodUpdate.Controller.REPLICA_SET)
                                .isPresent()
                        || spec.at("updateStrategy").at("type").text().equals("OnDelete");
        if (id.kind().equals("Pod") && running.stream().anyMatch(pod -> hasOtherImage(spec, pod))) {
            comparison.changesBarePod(id);
        }
        Replacement ofTemplate = comparison.of(id, manifest).pods();
        // During an update, the pods' own fields must tell which template they have.
        Replacement ofAny = isRolledOut(running) ? ofTemplate : Replacement.MAYBE;
        // The controller stops the pods that are not Ready first.
        for (PodState pod : running.reversed()) {
            Replacement outdated =
                    controller.isEmpty()
                            ? looksCurrent.test(pod) ? Replacement.NONE : Replacement.CERTAIN
                            : ofAny.given(!looksCurrent.test(pod));
            if (keeps && outdated == Replacement.CERTAIN) {
                kept.addFirst(pod);
            } else if (!keeps && comparison.replaces(id, outdated)) {
                replaced.add(pod);
            }
        }
    }

    /** The kubelet restarts such a container at once, whatever else is down. */
    private static boolean hasOtherImage(Field spec, PodState pod) {
        List<String> images =
                pod.software().containers().stream().map(Software.Container::image).toList();
        return !images.isEmpty()
                && spec.at("containers").items().stream()
                        .anyMatch(wanted -> !images.contains(wanted.at("image").text()));
    }

    private static Optional<PodUpdate.Controller> controller(ObjectId id, Field spec) {
        return switch (id.kind()) {
            case "Deployment" ->
                    Optional.of(
                            spec.at("paused").flag()
                                    ? PodUpdate.Controller.PAUSED_DEPLOYMENT
                                    : PodUpdate.Controller.DEPLOYMENT);
            case "DaemonSet" -> Optional.of(PodUpdate.Controller.DAEMON_SET);
            case "ReplicaSet", "ReplicationController" ->
                    Optional.of(PodUpdate.Controller.REPLICA_SET);
            default -> Optional.empty();
        };
    }

    /** Whether all pods have the stored template, unless something shows otherwise. */
    private boolean isRolledOut(List<PodState> running) {
        Map<?, ?> status =
                comparison.stored(id).orElse(Map.of()).get("status") instanceof Map<?, ?> its
                        ? its
                        : Map.of();
        List<String> counts =
                id.kind().equals("DaemonSet")
                        ? List.of("currentNumberScheduled", "updatedNumberScheduled")
                        : List.of("replicas", "updatedReplicas");
        return (!status.containsKey("observedGeneration")
                        || Objects.equals(
                                status.get(counts.getFirst()), status.get(counts.getLast())))
                && running.stream().map(PodState::owner).distinct().count() <= 1;
    }

    /**
     * Reads how many pods a workload replaces at a time. It rounds as {@code ResolveFenceposts} of
     * the deployment controller does, and as the DaemonSet controller does.
     *
     * @throws MalformedObjectException when a field is wrong
     */
    public static PodUpdate.Pace pace(ObjectId id, Field spec, int count) {
        if (id.kind().equals("DaemonSet")) {
            Field update = spec.at("updateStrategy").at("rollingUpdate");
            int surge = (int) Math.ceil(share(update.at("maxSurge"), "0", Math.max(1, count)));
            return surge > 0 && !spec.at("updateStrategy").at("type").text().equals("OnDelete")
                    ? new PodUpdate.Pace(surge, 0)
                    : new PodUpdate.Pace(
                            0,
                            Math.max(
                                    1,
                                    (int)
                                            Math.ceil(
                                                    share(
                                                            update.at("maxUnavailable"),
                                                            "1",
                                                            count))));
        }
        Field strategy = spec.at("strategy");
        if (!id.kind().equals("Deployment") || strategy.at("type").text().equals("Recreate")) {
            return PodUpdate.Pace.ALL_AT_ONCE;
        }
        int surge =
                (int) Math.ceil(share(strategy.at("rollingUpdate").at("maxSurge"), "25%", count));
        int unavailable =
                (int) share(strategy.at("rollingUpdate").at("maxUnavailable"), "25%", count);
        return new PodUpdate.Pace(surge, surge == 0 ? Math.max(1, unavailable) : unavailable);
    }

    /** Returns {@code maxSurge} or {@code maxUnavailable} as a number of pods, not rounded. */
    private static double share(Field field, String byDefault, int count) {
        String text = Objects.toString(field.value(), byDefault);
        if (!text.matches("[0-9]{1,9}%?")) {
            throw new MalformedObjectException(field.path(), "must be a number or a percentage");
        }
        return text.endsWith("%")
                ? Double.parseDouble(text.replace("%", "")) * count / 100
                : Double.parseDouble(text);
    }

    public PodUpdate.Pace pace() {
        return pace;
    }

    /** The running pods that are replaced, in the order in which they stop. */
    public List<PodState> replaced() {
        return List.copyOf(replaced);
    }

    /**
     * Records the update in the comparison.
     *
     * @param made the pods that the workload lacks once the replaced ones are gone
     */
    public void record(List<PodState> made) {

        // Without a new template, more replicas are no update. A paused Deployment makes no first
        // ReplicaSet.
        boolean updates = !replaced.isEmpty() || !kept.isEmpty() || wasNeverRolledOut;
        controller.ifPresent(its ->
                comparison.add(
                        new PodUpdate(
                                StoredComparison.key(id),
                                its,
                                pace,
                                replaced(),
                                updates ? made.stream().map(PodState::name).toList() : List.of(),
                                List.copyOf(kept),
                                List.of())));
    }
}
