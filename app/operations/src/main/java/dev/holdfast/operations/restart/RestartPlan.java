package dev.holdfast.operations.restart;

import static java.util.Objects.requireNonNull;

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
import dev.holdfast.eviction.members.DataLoss;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.EmptyDirs;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.presets.facts.RestartCautions;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ShellCommand;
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
 * @param unlisted how many pods are left out of {@code skipped}, because their namespaces are not
 *     switched on
 */
public record RestartPlan(
        List<Step> steps, Map<String, String> skipped, boolean held, int unlisted) {
    /**
     * The restart of one pod.
     *
     * @param to the node that its replacement is expected to get
     * @param warnings which service the restart interrupts, and what else is lost with the pod
     * @param cautions why a run with {@code --unattended} would skip the pod
     */
    record Step(PodState pod, String to, List<String> warnings, List<String> cautions) {}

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
     * @param missed what the CronJob remembers, for warnings
     * @throws Unanswerable when the named pod is not there, or the cluster was not read whole
     */
    public static RestartPlan of(
            Questions cluster, Choice choice, Optional<String> absence, MissedRestarts missed)
            throws Unanswerable {
        return of(cluster, choice, absence, missed, /* unattended= */ false);
    }

    /**
     * Plans the restarts of a run that nobody watches. It also skips the pods of which a person
     * would be warned, and those that an earlier run restarted in vain.
     */
    public static RestartPlan unattended(
            Questions cluster, Choice choice, Optional<String> absence, MissedRestarts missed)
            throws Unanswerable {
        return of(cluster, choice, absence, missed, /* unattended= */ true);
    }

    /** Returns the {@link RestartCautions} about a pod that is to go to its copies. */
    static List<String> cautions(Questions cluster, PodState pod, MissedRestarts missed) {
        Situation stored = cluster.situation();
        return new RestartCautions(
                        cluster.databases().view().at(stored.now()),
                        stored.resources(),
                        missed.unready(stored.view()),
                        /* namesOthers= */ true)
                .of(pod, node -> WayHome.mayGoTo(stored.view(), pod, node, stored.now()));
    }

    private static Optional<String> leftAlone(
            Questions cluster, PodState pod, MissedRestarts missed) {
        return cautions(cluster, pod, missed).stream()
                .findFirst()
                .or(() ->
                        Optional.of(
                                        "an earlier restart did not bring it there, and its copies have not changed since")
                                .filter(_ -> missed.has(pod)));
    }

    private static RestartPlan of(
            Questions cluster,
            Choice choice,
            Optional<String> absence,
            MissedRestarts missed,
            boolean unattended)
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
                pod ->
                        (unattended ? leftAlone(cluster, pod, missed) : Optional.<String>empty())
                                .or(() -> absence)
                                .or(() -> hold(cluster, pod, check.apply(pod), choice, unattended));
        List<Step> steps = new ArrayList<>();
        Map<String, String> skipped = new TreeMap<>();
        boolean held = false;
        int unlisted = 0;
        for (Locality.OfPod one :
                cluster.locality(
                                choice::has,
                                pod -> !WayHome.needsLabel(view, pod) && hold.apply(pod).isEmpty())
                        .pods()) {
            Optional<String> why =
                    one.home().isPresent() ? hold.apply(one.pod()) : withoutHome(one);
            if (why.isPresent()
                    && unattended
                    && choice.pod.isEmpty()
                    && isSwitchedOff(view, one.pod())) {
                unlisted++;
            } else if (why.isPresent()) {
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
                                                        .warnings(),
                                                cautions(cluster, one.pod(), missed))));
            }
        }
        return new RestartPlan(steps, skipped, held && !unattended, unlisted);
    }

    private static boolean isSwitchedOff(ClusterView view, PodState pod) {
        return !WayHome.isPlaced(view, pod)
                && view.policiesOf(pod).isEmpty()
                && view.locality(pod.namespace()).orElse(DataLocality.Mode.Off)
                        == DataLocality.Mode.Off;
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
        return cluster.evictToMove(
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

    /** Says which data a pod would lose in a restart, unless the user accepts that. */
    private static Optional<String> lostData(
            Questions cluster, PodState pod, Choice choice, boolean unattended) {
        ClusterView view = cluster.databases().view();
        List<String> paths =
                DataLoss.of(view, pod, new DataStep.Move()).stream()
                        .filter(data -> data.kind() == DataLoss.Kind.HOST_PATH)
                        .map(DataLoss::name)
                        .toList();
        if (!paths.isEmpty()) {
            return Optional.of(
                    "its data in the hostPath %s would stay on %s; if that is network storage, annotate %s with %s=%s"
                            .formatted(
                                    Printable.escape(Wording.names(paths)),
                                    pod.node().orElseThrow(),
                                    pod.workload(),
                                    WellKnown.STORED,
                                    WellKnown.STORED_OUTSIDE));
        }
        if (EmptyDirs.withData(view, pod).isEmpty() || choice.emptyDirs) {
            return Optional.empty();
        }
        // The chart has no value for the flag.
        return Optional.of(
                "its emptyDir would be deleted; "
                        + (unattended
                                ? "to accept that, restart it yourself: "
                                        + ShellCommand.of(
                                                "holdfast",
                                                "move",
                                                "--to-copies",
                                                "--delete-emptydir-data",
                                                pod.key())
                                : "add --delete-emptydir-data"));
    }

    /** Returns why a pod may not be restarted now. */
    private static Optional<String> hold(
            Questions cluster, PodState pod, DrainCheck check, Choice choice, boolean unattended) {
        if (!pod.ready()) {
            return Optional.of("it is not Ready");
        }
        Optional<String> loss = lostData(cluster, pod, choice, unattended);
        if (loss.isPresent()) {
            return loss;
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
                    skipped.isEmpty() && unlisted == 0
                            ? "No pod is remote."
                            : "No pod is restarted.");
        } else {
            lines.add("", "A restart brings these pods to their copies, one at a time:")
                    .table(
                            List.of("POD", "FROM", "LIKELY TO"),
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
            List<String> cautions =
                    steps.stream()
                            .flatMap(step ->
                                    step.cautions.stream().map(why -> step.pod.key() + ": " + why))
                            .toList();
            if (!cautions.isEmpty()) {
                lines.gap()
                        .add(
                                "",
                                "Warning: these pods are restarted too, but --unattended would skip them:");
                cautions.forEach(caution -> lines.add("  ", caution));
            }
        }
        if (!skipped.isEmpty()) {
            lines.gap().add("", "Skipped:");
            skipped.forEach((pod, why) -> lines.add("  ", pod + ": " + why));
        }
        if (unlisted > 0) {
            lines.gap()
                    .add(
                            "",
                            "Not listed: %s in namespaces that are not switched on."
                                    .formatted(Wording.count(unlisted, "pod")));
        }
        return lines.text();
    }
}
