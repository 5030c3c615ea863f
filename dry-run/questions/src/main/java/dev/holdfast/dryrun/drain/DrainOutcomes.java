package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.status.Wording;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.PodOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of the pods that a drain evicts, and the sentences in which every command and page
 * says so.
 *
 * @param byPod by {@code namespace/name}, without the pods that simply start elsewhere
 * @param members the keys of those among them that belong to a database
 * @param neverBack the keys of those that would not start when their node is back either. A reason
 *     of its own says that
 */
public record DrainOutcomes(
        SortedMap<String, PodOutcome> byPod, Set<String> members, Set<String> neverBack) {
    /** For a drain whose pods all start elsewhere. */
    public static final DrainOutcomes NONE = new DrainOutcomes(new TreeMap<>(), Set.of(), Set.of());

    /** Returns the members that get no node although they are recreated, sorted. */
    public List<String> stranded() {
        return waiting().stream()
                .filter(pod -> members.contains(pod) && !neverBack.contains(pod))
                .toList();
    }

    /** Returns the pods whose successors get no node, sorted. */
    public List<String> waiting() {
        return keys(PodOutcome::lacksNode);
    }

    /** Returns the pods that do not run during the drain, sorted. */
    public List<String> down() {
        return keys(outcome -> outcome.host().isEmpty());
    }

    /** Whether a pod is down during the drain, and runs again afterwards. */
    public boolean comesBack(PodState pod) {
        @Nullable PodOutcome outcome = byPod.get(pod.key());
        return outcome != null
                && outcome.host().isEmpty()
                && !neverBack.contains(pod.key())
                && !outcome.equals(new PodOutcome.NotRecreated(Recreation.NO_CONTROLLER));
    }

    private List<String> keys(Predicate<PodOutcome> test) {
        return byPod.entrySet().stream()
                .filter(each -> test.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns a clause for each outcome and cause, those about members first. */
    public List<String> warnings() {
        Map<PodOutcome, List<String>> alike = new LinkedHashMap<>();
        byPod.keySet().stream()
                .filter(pod -> !neverBack.contains(pod))
                .sorted(Comparator.comparing(pod -> !members.contains(pod)))
                .forEach(pod ->
                        alike.computeIfAbsent(byPod.get(pod), _ -> new ArrayList<>()).add(pod));
        return alike.entrySet().stream()
                .map(each -> warning(each.getValue(), each.getKey()))
                .toList();
    }

    private static String warning(List<String> pods, PodOutcome outcome) {
        String names = Wording.names(pods);
        return switch (outcome) {
            case PodOutcome.Starts _, PodOutcome.Preempts _ -> names + " " + cause(outcome);
            case PodOutcome.NeedsNewNode _ ->
                    "%s would be down until an autoscaler adds a node (%s)"
                            .formatted(names, cause(outcome));
            case PodOutcome.NotRecreated _ ->
                    "%s would stay down (%s)".formatted(names, cause(outcome));
            case PodOutcome.Unknown _ ->
                    "%s may get no other node (%s)".formatted(names, cause(outcome));
            case PodOutcome.Pending _ ->
                    "no other node takes %s now, so %s would be down until a node is uncordoned or added (%s)"
                            .formatted(names, pods.size() == 1 ? "it" : "they", cause(outcome));
        };
    }

    /** Returns a clause that says why a pod has its outcome. */
    public static String cause(PodOutcome outcome) {
        return switch (outcome) {
            case PodOutcome.Starts(NodeState node) -> "starts on " + node.name();
            case PodOutcome.Preempts(NodeState node, List<PodState> victims, int againstBudgets) ->
                    "preempts pods of a lower priority%s, probably %s on %s"
                            .formatted(
                                    againstBudgets == 0 ? "" : " against their PodDisruptionBudget",
                                    Wording.names(
                                            victims.stream().map(PodState::key).sorted().toList()),
                                    node.name());
            case PodOutcome.NeedsNewNode _ -> "no present node takes it";
            case PodOutcome.NotRecreated(Recreation why) -> why.text();
            case PodOutcome.Unknown(PodOutcome.Pending otherwise) -> cause(otherwise);
            case PodOutcome.Pending pending ->
                    pending.cause()
                                    .map(cause ->
                                            (cause.nodes().isEmpty()
                                                            ? ""
                                                            : "not on "
                                                                    + NodeNames.of(cause.nodes())
                                                                    + ": ")
                                                    + cause.message())
                                    .orElse("there is no other node")
                            + (pending.afterWait().isEmpty()
                                    ? ""
                                    : "; after maxWait it may start on "
                                            + NodeNames.of(pending.afterWait()));
        };
    }
}
