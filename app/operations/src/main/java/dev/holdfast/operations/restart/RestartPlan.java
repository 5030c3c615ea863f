package dev.holdfast.operations.restart;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.drain.BudgetHold;
import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.locality.Locality;
import dev.holdfast.dryrun.locality.LocalityText;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.facts.WorkloadAnnotation;
import dev.holdfast.reason.Reason;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.WayHome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The plan of {@code holdfast move --to-copies}: which pods run on a node without a copy of their
 * volumes, and would get such a node if they were evicted.
 *
 * @param steps the restarts, in their order
 * @param skipped by {@code namespace/name}, why a pod is not restarted
 * @param held whether the command fails because a restart would help one of the skipped pods, but
 *     is not allowed now
 */
public record RestartPlan(List<Step> steps, Map<String, String> skipped, boolean held) {
    private static final WorkloadAnnotation OPT_OUT =
            new WorkloadAnnotation(WellKnown.MOVE_TO_COPIES);

    /**
     * The restart of one pod.
     *
     * @param to the node that its replacement is expected to get
     * @param warnings which service the restart interrupts, and what else is lost with the pod
     */
    record Step(PodState pod, String to, List<String> warnings) {}

    /**
     * The pods that the user has chosen.
     *
     * @param namespace empty for all
     * @param emptyDirs whether pods may lose the data of an emptyDir
     */
    public record Choice(String namespace, Optional<String> pod, boolean emptyDirs) {
        /** Whether the pod {@code namespace/name} is among them. */
        public boolean has(String key) {
            return pod.map(name -> key.equals(namespace + "/" + name))
                    .orElse(namespace.isEmpty() || key.startsWith(namespace + "/"));
        }
    }

    /**
     * Plans the restarts.
     *
     * @param absence why Holdfast would not place a new pod now, for example because it is not
     *     installed
     * @throws Unanswerable when the named pod is not there, or the cluster was not read whole
     */
    public static RestartPlan of(Questions cluster, Choice choice, Optional<String> absence)
            throws Unanswerable {
        return of(cluster, choice, _ -> absence);
    }

    /**
     * Plans the restarts of a run that nobody watches. It also leaves out the pods that have opted
     * out, and those that an earlier run restarted in vain.
     */
    public static RestartPlan unattended(
            Questions cluster, Choice choice, Optional<String> absence, MissedRestarts missed)
            throws Unanswerable {
        RestartPlan plan =
                of(
                        cluster,
                        choice,
                        pod -> leftAlone(cluster.situation(), pod, missed).or(() -> absence));
        return new RestartPlan(plan.steps, plan.skipped, false);
    }

    private static Optional<String> leftAlone(
            Situation cluster, PodState pod, MissedRestarts missed) {
        return optOut(cluster, pod)
                .or(() ->
                        Optional.of(
                                        "an earlier restart did not bring it there, and its copies have not changed since")
                                .filter(_ -> missed.has(pod)));
    }

    /** Says that a pod has opted out, by its annotations as the cluster has them now. */
    static Optional<String> optOut(Situation cluster, PodState pod) {
        PodState latest = requireNonNullElse(cluster.view().pod(pod.namespace(), pod.name()), pod);
        return OPT_OUT.of(cluster.view(), cluster.resources(), latest)
                .filter("false"::equals)
                .map(_ -> "it has the annotation " + WellKnown.MOVE_TO_COPIES + "=false");
    }

    private static RestartPlan of(
            Questions cluster, Choice choice, Function<PodState, Optional<String>> objection)
            throws Unanswerable {
        ClusterView view = cluster.situation().view();
        if (choice.pod.filter(name -> view.pod(choice.namespace, name) == null).isPresent()) {
            throw new Unanswerable(
                    Unanswerable.Cause.NOT_FOUND,
                    "there is no pod " + choice.namespace + "/" + choice.pod.get());
        }
        Map<String, DrainCheck> checks = new HashMap<>();
        Function<PodState, DrainCheck> check =
                pod -> checks.computeIfAbsent(pod.key(), _ -> check(cluster, pod));
        Function<PodState, Optional<String>> hold =
                pod -> objection.apply(pod).or(() -> hold(cluster, pod, check.apply(pod), choice));
        List<Step> steps = new ArrayList<>();
        Map<String, String> skipped = new TreeMap<>();
        boolean held = false;
        for (Locality.OfPod one :
                cluster.locality(
                                choice::has,
                                pod -> !WayHome.needsLabel(view, pod) && hold.apply(pod).isEmpty())
                        .pods()) {
            Optional<String> why =
                    one.home().isPresent() ? hold.apply(one.pod()) : withoutHome(one);
            if (why.isPresent()) {
                skipped.put(one.pod().key(), why.get());
                held |= one.home().isPresent() || choice.pod.isPresent();
            } else {
                one.home()
                        .ifPresent(to ->
                                steps.add(
                                        new Step(
                                                one.pod(),
                                                to,
                                                answer(cluster, one.pod(), check.apply(one.pod()))
                                                        .warnings())));
            }
        }
        return new RestartPlan(steps, skipped, held);
    }

    /** Returns whether a pod may be evicted. As in a drain, one that belongs to no database may. */
    static EvictionAnswer answer(Questions cluster, PodState pod) {
        return answer(cluster, pod, check(cluster, pod));
    }

    private static EvictionAnswer answer(Questions cluster, PodState pod, DrainCheck check) {
        return check.answer().result() == EvictionResult.NO_POLICY
                        && cluster.databases().view().policiesOf(pod).isEmpty()
                        && !cluster.databases().mayBeMember(pod)
                ? new EvictionAnswer(
                        EvictionResult.ALLOWED,
                        List.of(),
                        cluster.situation().view().siblings(pod).stream().anyMatch(PodState::ready)
                                ? List.of()
                                : List.of(pod.key() + " is down until it runs again"))
                : check.answer();
    }

    private static DrainCheck check(Questions cluster, PodState pod) {
        return DrainCheck.of(
                cluster.situation(),
                cluster.databases(),
                requireNonNull(cluster.databases().view().pod(pod.namespace(), pod.name())));
    }

    private static Optional<String> withoutHome(Locality.OfPod one) {
        if (one.way().orElse(null) instanceof WayHome.Restart) {
            return Optional.of(
                    "Holdfast would not place its successor; label its namespace with %s=%s"
                            .formatted(WellKnown.LOCALITY, WellKnown.PREFERRED));
        }
        return one.place().isAway() || one.nodeIsDown() || one.place() == Locality.Place.unknown
                ? Optional.of(LocalityText.help(one))
                : Optional.empty();
    }

    /** Returns why a pod may not be restarted now. */
    private static Optional<String> hold(
            Questions cluster, PodState pod, DrainCheck check, Choice choice) {
        if (!pod.ready()) {
            return Optional.of("it is not Ready");
        }
        if (pod.needs().emptyDir() && !choice.emptyDirs) {
            return Optional.of("its emptyDir would be deleted; add --delete-emptydir-data");
        }
        return answer(cluster, pod, check).allowed()
                ? check.budgets().stream().findFirst().map(BudgetHold::text)
                : Optional.of(
                        Reason.withFixes(check.answer().reasons())
                                + guessedDatabase(cluster, pod, check));
    }

    /** Names the workloads that were taken for one database only because they are alike. */
    private static String guessedDatabase(Questions cluster, PodState pod, DrainCheck check) {
        return check.annotations().size() < 2
                ? ""
                : ". %s are alike, so they count as one database. If each has data of its own, annotate each with %s=one-copy"
                        .formatted(
                                Wording.names(
                                        cluster
                                                .databases()
                                                .view()
                                                .policiesOf(
                                                        requireNonNull(
                                                                cluster.databases()
                                                                        .view()
                                                                        .pod(
                                                                                pod.namespace(),
                                                                                pod.name())))
                                                .stream()
                                                .flatMap(policy -> policy.members().stream())
                                                .map(PodState::workload)
                                                .distinct()
                                                .sorted()
                                                .toList()),
                                WellKnown.DATA);
    }

    /** What the command ends with if all steps succeed. */
    public int exitCode() {
        return held ? ExitCode.NO : ExitCode.OK;
    }

    /** Returns the plan as the command prints it before it asks. */
    public String text() {
        Lines lines = new Lines();
        if (steps.isEmpty()) {
            lines.add(
                    "",
                    skipped.isEmpty()
                            ? "No pod runs away from its copies."
                            : "No pod is restarted.");
        } else {
            lines.add("", "A restart brings these pods to their copies, one at a time:")
                    .table(
                            List.of("POD", "FROM", "TO"),
                            0,
                            steps.stream()
                                    .map(step ->
                                            List.of(
                                                    step.pod.key(),
                                                    step.pod.node().orElseThrow(),
                                                    step.to))
                                    .toList());
            List<String> warnings = steps.stream().flatMap(step -> step.warnings.stream()).toList();
            lines.gap()
                    .add(
                            "",
                            warnings.isEmpty()
                                    ? "Their databases keep serving. A primary among them fails over."
                                    : "What the restarts interrupt:");
            warnings.forEach(warning -> lines.add("  ", warning));
        }
        if (!skipped.isEmpty()) {
            lines.gap().add("", "Skipped:");
            skipped.forEach((pod, why) -> lines.add("  ", pod + ": " + why));
        }
        return lines.text();
    }
}
