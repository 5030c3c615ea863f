package dev.holdfast.presets.facts;

import dev.holdfast.fit.Successor;
import dev.holdfast.move.Primaries;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.replica.HostData;
import dev.holdfast.status.UnreadObjects;
import dev.holdfast.status.Wording;
import dev.holdfast.view.AutoscalerHint;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.HostPathVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The one list of reasons against a restart that nobody watches. The leader obeys it for each move,
 * and so does {@code holdfast move --to-copies --unattended}. Without that option, the command only
 * warns.
 *
 * @param view with the policies of the databases, whether they are stored or assumed
 * @param unready the pods that are not Ready after an earlier restart of this kind
 * @param namesOthers whether the reader may learn the names of pods in other namespaces
 */
public record RestartCautions(
        ClusterView view, PresetResources resources, List<PodState> unready, boolean namesOthers) {
    /** How long unattended restarts avoid a node on which a restarted pod has stayed unready. */
    public static final Duration CLOSED = Duration.ofDays(1);

    private static final WorkloadAnnotation OPT_OUT =
            new WorkloadAnnotation(WellKnown.MOVE_TO_COPIES);

    /** The fields with which a Deployment or an operator's resource opts out of restarts. */
    public static Stream<ValuePath> optOutFields() {
        return Stream.concat(OPT_OUT.fields(), MoveWish.ANNOTATION.fields());
    }

    /**
     * Returns each reason as a clause about the pod, as the view has that pod now.
     *
     * @param mayGoTo tests whether its next pod may get the node of a name
     */
    public List<String> of(PodState planned, Predicate<String> mayGoTo) {
        PodState pod = current(planned);
        return Stream.of(optOut(pod).stream(), ofAsked(pod, mayGoTo).stream(), unreadOptOuts(pod))
                .flatMap(clauses -> clauses)
                .toList();
    }

    /** Returns the reasons that also hold where somebody has asked for moves. */
    public List<String> ofAsked(PodState planned, Predicate<String> mayGoTo) {
        PodState pod = current(planned);
        return Stream.of(
                        primary(pod).stream(),
                        hints(pod),
                        Durability.of(view, pod)
                                .afterRestart()
                                .map("after a restart %s until a person acts"::formatted)
                                .stream(),
                        needsOfNode(view, pod).stream(),
                        pendingUpdate(view, pod).stream(),
                        UnreadObjects.against(view, List.of(pod)).stream()
                                .map(unread ->
                                        "it is unknown whether its database can spare it: "
                                                + unread.object().text()),
                        doubtfulNodes(pod, mayGoTo))
                .flatMap(clauses -> clauses)
                .toList();
    }

    private PodState current(PodState planned) {
        return Optional.ofNullable(view.pod(planned.namespace(), planned.name())).orElse(planned);
    }

    /** A policy's moveBack is no such permission, because it may be a copy of a generated one. */
    private Optional<String> primary(PodState pod) {
        return MoveWish.of(view, resources, pod.namespace(), List.of(pod)) == MoveWish.ASKED
                ? Optional.empty()
                : Primaries.doubtAbout(view, pod);
    }

    private Stream<String> unreadOptOuts(PodState pod) {
        return Stream.concat(
                Stream.of("its Deployment was not read, and may opt out")
                        .filter(_ ->
                                pod.deployment().isPresent()
                                        && Workload.deployment(resources, pod).isEmpty()),
                view.policiesOf(pod).stream()
                        .flatMap(policy -> policy.policy().generatedState().stream())
                        .flatMap(state -> state.unread().stream())
                        .filter(resource -> resource.contains("."))
                        .map("Holdfast may not read %s, which may opt out"::formatted));
    }

    /** Whoever wrote the key wanted no restart, so a misspelt value and a label count, too. */
    private Optional<String> optOut(PodState pod) {
        Stream<String> labels = OPT_OUT.asLabels(view, resources, pod);
        return Stream.concat(
                        OPT_OUT
                                .of(view, resources, pod)
                                .filter(RestartCautions::optsOut)
                                .map(value -> optOutText("annotation", value))
                                .stream(),
                        labels.filter(RestartCautions::optsOut)
                                .map(value -> optOutText("label", value)))
                .findFirst();
    }

    private static boolean optsOut(String value) {
        return !value.equals("true");
    }

    private static String optOutText(String kind, String value) {
        return "it has the %s %s=%s%s"
                .formatted(
                        kind,
                        WellKnown.MOVE_TO_COPIES,
                        Printable.escape(value),
                        value.equals("false") ? "" : ", and every value but true opts out");
    }

    private static Stream<String> hints(PodState pod) {
        return Arrays.stream(AutoscalerHint.values())
                .filter(hint -> hint.isSetByOwner(pod))
                .map(hint ->
                        "it has the annotation %s=%s"
                                .formatted(
                                        hint.key(),
                                        Printable.escape(
                                                pod.annotations().getOrDefault(hint.key(), ""))));
    }

    private static Optional<String> needsOfNode(ClusterView view, PodState pod) {
        return Optional.of(HostPathVolume.paths(HostData.neededBy(view, pod)))
                .filter(paths -> !paths.isEmpty())
                .map(paths ->
                        "it mounts the hostPath %s, which its next node may lack"
                                .formatted(Printable.escape(Wording.names(paths))));
    }

    /** A rolling update that is stuck holds back a revision as OnDelete does. */
    private static Optional<String> pendingUpdate(ClusterView view, PodState pod) {
        return Successor.newerRevision(view, pod)
                .map(_ ->
                        "a restart would apply an update of %s that is held back by OnDelete or by an unfinished rollout"
                                .formatted(pod.workload()));
    }

    /**
     * The node may be why the other pod does not start, and would take down one more application at
     * each run.
     */
    private Stream<String> doubtfulNodes(PodState pod, Predicate<String> mayGoTo) {
        return unready.stream()
                .filter(other ->
                        other.created() == 0
                                || Instant.ofEpochSecond(other.created())
                                        .plus(CLOSED)
                                        .isAfter(view.time()))
                .filter(other -> other.node().filter(mayGoTo).isPresent())
                .map(other ->
                        "it may start on %s, where %s is not Ready after an earlier restart; repair that pod, or cordon the node"
                                .formatted(
                                        other.node().orElseThrow(),
                                        namesOthers || other.namespace().equals(pod.namespace())
                                                ? other.key()
                                                : "a pod of another namespace"));
    }
}
