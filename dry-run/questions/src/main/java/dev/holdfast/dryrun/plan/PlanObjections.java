package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.PodNeeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Collects what speaks against a yes while a dry run proceeds. A certain objection, such as a pod
 * without a node, makes the answer no. An uncertain one, or a feature that is not modelled, makes
 * it unknown.
 *
 * <p>An objection is either about whether pods start or about whether data survives, because the
 * answer reports these two questions apart. {@link PlanSummary} words the result.
 */
final class PlanObjections {
    /** What is reported as not checked if the pods of some namespaces were not read. */
    static final String ROOM = "how much free CPU and memory the nodes have";

    /** What is not checked, and yet is no sign that a pod may not start. */
    private static final Set<String> HARMLESS_TO_START =
            Set.of(ROOM, PodNeeds.PORTS, PodNeeds.HOST_DATA);

    /** Why the data is unknown if no policy is enforced. */
    static final String NOT_ENFORCED =
            "no policy is enforced, so kube-scheduler may choose other nodes";

    /** The answer's schema allows no more. */
    static final int MOST_NOTES = 100;

    private final Set<String> certainCauses = new LinkedHashSet<>();
    private final Set<String> failingAlready = new LinkedHashSet<>();
    private final Set<String> uncertainCauses = new LinkedHashSet<>();

    /** The causes that say whether pods start. All others are about data. */
    private final Set<String> aboutPods = new HashSet<>();

    /** The goals of workloads without a policy. */
    private final UncoveredData uncovered = new UncoveredData();

    /** The pods that have no node in the plan, and may yet get one. */
    private final Set<String> mayYetStart = new HashSet<>();

    /** The first cause for which pods were not planned, or were only assumed to find nodes. */
    private Optional<String> podsLeftOut = Optional.empty();

    private boolean dataLeftOut;

    /** The causes that the cluster has without the manifest, too. They come last. */
    private final Set<String> asBefore = new HashSet<>();

    /** The cause that each piece of advice is for. The others are for the whole answer. */
    private final IdentityHashMap<ToDo, String> causeOf = new IdentityHashMap<>();

    private boolean addsAsBefore;
    private final List<ToDo> adviceForNo = new ArrayList<>();
    private final List<ToDo> adviceForUnknown = new ArrayList<>();
    private final Set<String> notModelled = new TreeSet<>();
    private Optional<ToDo> enforce = Optional.empty();
    private boolean fieldHelps;
    private Optional<Verdict> evictions = Optional.empty();

    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<String> stopped = new TreeSet<>();
    private final Set<String> downtimes = new LinkedHashSet<>();

    private final Set<String> assumed = new TreeSet<>();

    /**
     * Adds an objection.
     *
     * @param certain whether it makes the answer no, and not only unknown
     * @param cause a clause
     * @param help what to do about it
     */
    void add(boolean certain, String cause, Optional<ToDo> help) {
        (certain ? certainCauses : uncertainCauses).add(cause);
        help.ifPresent(what -> {
            // Constants serve many causes.
            ToDo own = new ToDo(what.text(), what.commands());
            causeOf.put(own, cause);
            (certain ? adviceForNo : adviceForUnknown).add(own);
        });
        if (addsAsBefore) {
            asBefore.add(cause);
        }
    }

    /**
     * Runs a step whose objections the cluster has without the manifest, too, if {@code applies}.
     */
    void asBefore(boolean applies, Runnable step) {
        addsAsBefore = applies;
        step.run();
        addsAsBefore = false;
    }

    /** Adds a cause by which a pod does not start, or may not. */
    void addForPods(boolean certain, String cause, Optional<ToDo> help) {
        aboutPods.add(cause);
        add(certain, cause, help);
    }

    /** Adds a cause that makes the answer unknown, and what the user can do about it. */
    void doubt(String cause, ToDo... help) {
        add(false, cause, Stream.of(help).findFirst());
    }

    /** Adds a cause that makes the answer no, because a pod does not start. */
    void podCannotStart(String cause, ToDo... help) {
        addForPods(true, cause, Stream.of(help).findFirst());
    }

    /**
     * Records a pod, given as {@code namespace/name}, that has no node in the plan and may yet get
     * one.
     */
    void recordMayYetStart(String pod) {
        mayYetStart.add(pod);
    }

    boolean mayStart(String pod) {
        return mayYetStart.contains(pod);
    }

    /** Adds a cause that makes the answer unknown, because a pod may not start. */
    void podMayNotStart(String cause, ToDo... help) {
        addForPods(false, cause, Stream.of(help).findFirst());
    }

    /**
     * Returns whether there is advice already for a no, or for an unknown. The answer gives only
     * the first.
     */
    boolean hasToDo(boolean certain) {
        return (certain ? adviceForNo : adviceForUnknown)
                .stream().anyMatch(what -> addsAsBefore || !asBefore.contains(causeOf.get(what)));
    }

    /**
     * Returns an empty collector for one workload, to be merged with {@link #adopt}. It inherits
     * the first advice, so that none is searched for in vain.
     */
    PlanObjections forPart() {
        PlanObjections part = new PlanObjections();
        adviceForNo.stream()
                .filter(what -> !asBefore.contains(causeOf.get(what)))
                .limit(1)
                .forEach(part.adviceForNo::add);
        adviceForUnknown.stream()
                .filter(what -> !asBefore.contains(causeOf.get(what)))
                .limit(1)
                .forEach(part.adviceForUnknown::add);
        return part;
    }

    /**
     * Drops the doubt about a hostPath, since a new workload has no data in it that could tie it to
     * a node.
     */
    void hasNoDataYet() {
        notModelled.remove(PodNeeds.HOST_DATA);
    }

    /** Notes that the data was not judged, although there may be some. */
    void doubtData() {
        dataLeftOut = true;
    }

    /** Adds advice for an unknown answer. */
    void helpIfUnknown(ToDo what) {
        adviceForUnknown.add(what);
    }

    /** Adds a cause for which pods were not planned. It makes both questions unknown. */
    void doubtPodsLeftOut(String cause, ToDo... help) {
        podsLeftOut = podsLeftOut.or(() -> Optional.of(cause));
        doubt(cause, help);
    }

    boolean hasPodsLeftOut() {
        return podsLeftOut.isPresent();
    }

    /** Returns the goals of workloads without a policy. */
    UncoveredData uncovered() {
        return uncovered;
    }

    /** Returns the answer to "do all pods get a node?". */
    Verdict ofPods(List<Member> members) {
        if (hasPodThatCannotStart()) {
            return Verdict.NO;
        }
        return podsDoubt(members).isPresent() ? Verdict.UNKNOWN : Verdict.YES;
    }

    /** Returns the first cause for which it is unknown whether all pods get a node. */
    Optional<String> podsDoubt(List<Member> members) {
        return Stream.of(
                        uncertainCauses.stream().filter(aboutPods::contains),
                        podsLeftOut.stream(),
                        notModelled.stream()
                                .filter(what -> !what.equals(PodNeeds.HOST_DATA))
                                .map("not checked: "::concat),
                        members.stream()
                                .filter(member -> member.change() == Move.NONE)
                                .map(member ->
                                        member.name()
                                                + " has no node"
                                                + member.because().map("; "::concat).orElse("")))
                .flatMap(causes -> causes)
                .findFirst()
                .filter(_ -> !hasPodThatCannotStart());
    }

    /** Returns the answer to "does the data survive?", or empty if no data was judged. */
    Optional<Verdict> ofData(List<GoalChange> goals) {
        if (!aboutPods.containsAll(reasonsForNo())) {
            return Optional.of(Verdict.NO);
        }
        if (dataDoubt(goals).isPresent()) {
            return Optional.of(Verdict.UNKNOWN);
        }
        return goals.isEmpty() && uncovered.isEmpty() ? Optional.empty() : Optional.of(Verdict.YES);
    }

    /** Returns the first cause for which the data is unknown, unless a goal fails. */
    Optional<String> dataDoubt(List<GoalChange> goals) {
        // The goals were judged with every pod on its planned node.
        boolean restsOnPods = dataLeftOut || !goals.isEmpty() || !uncovered.isEmpty();
        return Stream.of(
                        uncertainCauses.stream().filter(cause -> !aboutPods.contains(cause)),
                        enforce.map(_ -> NOT_ENFORCED).stream(),
                        Stream.concat(certainCauses.stream(), doubts().stream())
                                .filter(_ -> restsOnPods))
                .flatMap(causes -> causes)
                .findFirst();
    }

    boolean hasPodThatCannotStart() {
        return certainCauses.stream().anyMatch(aboutPods::contains);
    }

    /**
     * Turns each certain objection about pods into an uncertain one, because another order of
     * scheduling or a smaller pod may avoid it.
     */
    void weaken() {
        certainCauses.stream().filter(aboutPods::contains).forEach(uncertainCauses::add);
        certainCauses.removeAll(aboutPods);
        if (certainCauses.isEmpty()) {
            adviceForUnknown.addAll(adviceForNo);
            adviceForNo.clear();
        }
    }

    /** Merges what was found about one workload. */
    void adopt(PlanObjections other) {
        certainCauses.addAll(other.certainCauses);
        uncertainCauses.addAll(other.uncertainCauses);
        adviceForNo.addAll(other.adviceForNo);
        adviceForUnknown.addAll(other.adviceForUnknown);
        notModelled.addAll(other.notModelled);
        assumed.addAll(other.assumed);
        causeOf.putAll(other.causeOf);
        aboutPods.addAll(other.aboutPods);
        other.notes.forEach(this::note);
        podsLeftOut = podsLeftOut.or(() -> other.podsDoubt(List.of()));
    }

    /** Adds the reasons against the evictions of a drain or a scale-down, if there are any. */
    void refuse(String what, EvictionAnswer answer) {
        if (!answer.reasons().isEmpty()) {
            boolean certain = answer.result() == EvictionResult.REFUSED;
            add(
                    certain,
                    what
                            + (certain ? " would" : " may")
                            + " not be safe: "
                            + String.join(
                                    "; ", answer.reasons().stream().map(Reason::message).toList()),
                    answer.reasons().getFirst().remedies().stream().findFirst().map(ToDo::of));
        }
    }

    /**
     * Records that a StatefulSet, given as {@code namespace/name}, is scaled to zero, and may be.
     */
    void stops(String statefulSet) {
        stopped.add(statefulSet);
    }

    /** Returns whether the question only scales databases to zero, and that is allowed. */
    boolean isStop(PlanScope scope) {
        return !stopped.isEmpty() && stopped.containsAll(scope.names());
    }

    /**
     * Records that the goals hold only on the nodes that Holdfast prefers, and no policy is
     * enforced.
     *
     * @param field the change of the user's manifest that helps, if there is one
     * @param policy how to get an enforced policy
     */
    void warnsOnly(Optional<String> field, String policy) {
        fieldHelps = field.isPresent();
        enforce = Optional.of(ToDo.of(field.map(change -> change + ". Or ").orElse("") + policy));
    }

    /** Returns whether the advice for "Probably" begins with a field of the manifest. */
    boolean fieldHelps() {
        return fieldHelps;
    }

    /** Adds advice for a no. */
    void help(ToDo what) {
        adviceForNo.add(what);
    }

    /** Records the outages of a drain that their databases accept, as clauses. */
    void downtimes(List<String> outages) {
        downtimes.addAll(outages);
    }

    List<String> downtimes() {
        return List.copyOf(downtimes);
    }

    /** Records whether the evictions of a drain are allowed. */
    void evictions(Verdict verdict) {
        evictions = Optional.of(verdict);
    }

    /** Whether there is a drain, and its evictions are allowed. */
    boolean evictionsAllowed() {
        return evictions.equals(Optional.of(Verdict.YES));
    }

    /** Whether the evictions of a drain are refused. */
    boolean isRefused() {
        return evictions.equals(Optional.of(Verdict.NO));
    }

    /** Adds a remark that does not change the verdict. */
    void note(String sentences) {
        if (notes.size() < MOST_NOTES) {
            notes.add(sentences);
        }
    }

    /**
     * Records a feature of a pod that may exclude nodes and is not checked. It makes a yes unknown.
     */
    void notModelled(String what) {
        notModelled.add(what);
    }

    /** Records a sentence about what the answer assumes. */
    void assume(String sentence) {
        assumed.add(sentence);
    }

    /** Whether a goal or a member makes the answer no. */
    boolean isNo() {
        return !certainCauses.isEmpty() || !failingAlready.isEmpty();
    }

    /** Returns the first sign that a pod may not start, which a no about data must not hide. */
    Optional<String> startDoubt() {
        return Stream.concat(
                        uncertainCauses.stream().filter(aboutPods::contains),
                        notModelled.stream()
                                .filter(what -> !HARMLESS_TO_START.contains(what))
                                .map("not checked: "::concat))
                .findFirst();
    }

    /** Records a goal that fails in the same way without the change. */
    void failsAlready(String cause) {
        failingAlready.add(cause);
    }

    /** Returns the clauses that make the answer no. What the change would break comes first. */
    List<String> reasonsForNo() {
        return Stream.concat(
                        certainCauses.stream().sorted(Comparator.comparing(asBefore::contains)),
                        failingAlready.stream())
                .distinct()
                .toList();
    }

    /** Returns whether a cause makes the answer unknown, not counting what is not modelled. */
    boolean hasDoubts() {
        return !uncertainCauses.isEmpty();
    }

    /**
     * Returns the clauses that make the answer unknown. The manifest's own come first, and among
     * them those about the start of pods.
     */
    List<String> doubts() {
        Map<String, Boolean> concernsPods = new LinkedHashMap<>();
        uncertainCauses.forEach(cause -> concernsPods.put(cause, aboutPods.contains(cause)));
        if (!notModelled.isEmpty()) {
            concernsPods.put(
                    "not checked: " + String.join(", ", notModelled),
                    !HARMLESS_TO_START.containsAll(notModelled));
        }
        return concernsPods.keySet().stream()
                .sorted(
                        Comparator.<String, Boolean>comparing(asBefore::contains)
                                .thenComparing(cause -> !concernsPods.getOrDefault(cause, false)))
                .toList();
    }

    /** Returns whether the only objection is that no policy is enforced. */
    boolean isProbable() {
        return !isNo() && doubts().isEmpty() && enforce.isPresent();
    }

    /**
     * Returns the first doubt about the manifest, if the answer is no only for what the cluster has
     * without it.
     */
    Optional<String> ownDoubtBehindNo() {
        return uncertainCauses.stream()
                .filter(cause -> !asBefore.contains(cause))
                .findFirst()
                .filter(_ -> isNo() && asBefore.containsAll(certainCauses));
    }

    /** Returns the advice for the first reason, or else that for the whole answer. */
    Optional<ToDo> toDo(Optional<String> first) {
        return isProbable()
                ? enforce
                : first.flatMap(this::adviceFor)
                        .or(() ->
                                (isNo() ? adviceForNo : adviceForUnknown)
                                        .stream()
                                                .filter(what -> !causeOf.containsKey(what))
                                                .findFirst());
    }

    /** Returns the advice that is for one reason. */
    Optional<ToDo> adviceFor(String cause) {
        return Stream.concat(adviceForNo.stream(), adviceForUnknown.stream())
                .filter(what -> cause.equals(causeOf.get(what)))
                .findFirst();
    }

    List<String> notModelled() {
        return List.copyOf(notModelled);
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    List<String> assumptions() {
        return List.copyOf(assumed);
    }

    Optional<Verdict> evictions() {
        return evictions;
    }
}
