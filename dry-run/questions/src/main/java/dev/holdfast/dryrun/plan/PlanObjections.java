package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.drain.DrainOutcomes;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.PodNeeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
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
 * answer reports these two questions apart. {@link PlanVerdict} decides, and {@link PlanSummary}
 * words the result.
 */
final class PlanObjections {
    /** What is reported as not checked if the pods of some namespaces were not read. */
    static final String ROOM = "how much free CPU and memory the nodes have";

    /** The answer's schema allows no more. */
    static final int MOST_NOTES = 100;

    private final List<Objection> all = new ArrayList<>();

    /** The goals of workloads without a policy. */
    private final UncoveredData uncovered = new UncoveredData();

    /** The pods that have no node in the plan, and may yet get one. */
    private final Set<String> mayYetStart = new HashSet<>();

    /** The first cause for which pods were not planned, or were only assumed to find nodes. */
    private Optional<String> podsLeftOut = Optional.empty();

    private boolean dataLeftOut;

    /** Advice for the whole answer, and not for one objection. */
    private Optional<ToDo> helpForNo = Optional.empty();

    private Optional<ToDo> helpForUnknown = Optional.empty();

    /** The collector of the whole plan, if this one is for a part. */
    private Optional<PlanObjections> whole = Optional.empty();

    private final Set<String> notModelled = new TreeSet<>();
    private Optional<ToDo> enforce = Optional.empty();
    private boolean fieldHelps;
    private Optional<Verdict> evictions = Optional.empty();

    private DrainOutcomes drained = DrainOutcomes.NONE;
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<String> stopped = new TreeSet<>();
    private final Set<String> downtimes = new LinkedHashSet<>();

    private final Set<String> assumed = new TreeSet<>();

    void add(Objection objection) {
        all.add(objection);
    }

    /**
     * Adds an objection about data.
     *
     * @param certain whether it makes the answer no, and not only unknown
     * @param cause a clause
     * @param help what to do about it
     */
    void add(boolean certain, String cause, Optional<ToDo> help) {
        add(new Objection(certain, Objection.About.DATA, false, cause, help));
    }

    /** Adds a cause by which a pod does not start, or may not. */
    void addForPods(boolean certain, String cause, Optional<ToDo> help) {
        add(new Objection(certain, Objection.About.PODS, false, cause, help));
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
     * Returns whether there is advice already for a no, or for an unknown, so that no more is
     * searched for.
     */
    boolean hasToDo(boolean certain) {
        return (certain ? helpForNo : helpForUnknown).isPresent()
                || all.stream()
                        .anyMatch(one ->
                                one.certain() == certain
                                        && !one.asBefore()
                                        && one.toDo().isPresent())
                || whole.filter(plan -> plan.hasToDo(certain)).isPresent();
    }

    /**
     * Returns an empty collector for one pod or workload, to be merged with {@link #addAll} or
     * {@link #adopt}.
     */
    PlanObjections forPart() {
        PlanObjections part = new PlanObjections();
        part.whole = Optional.of(this);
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
        helpForUnknown = helpForUnknown.or(() -> Optional.of(what));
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

    boolean hasPodThatCannotStart() {
        return all.stream().anyMatch(one -> one.certain() && one.isAboutPods());
    }

    /**
     * Turns each certain objection about pods into an uncertain one, because another order of
     * scheduling or a smaller pod may avoid it.
     */
    void weaken() {
        all.replaceAll(one -> one.isAboutPods() ? one.asDoubt() : one);
    }

    /**
     * Merges what was found about a part.
     *
     * @param asBefore whether the cluster has those objections without the manifest, too
     */
    void addAll(PlanObjections part, boolean asBefore) {
        part.all.forEach(one -> add(one.asBeforeIf(asBefore)));
        notModelled.addAll(part.notModelled);
        assumed.addAll(part.assumed);
        part.notes.forEach(this::note);
        mayYetStart.addAll(part.mayYetStart);
        part.helpForUnknown.ifPresent(this::helpIfUnknown);
    }

    /** Merges what was found about a workload that is no database. */
    void adopt(PlanObjections part) {
        addAll(part, false);
        podsLeftOut = podsLeftOut.or(() -> part.verdict().podsDoubt(List.of()));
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
        helpForNo = helpForNo.or(() -> Optional.of(what));
    }

    /** Records the outages of a drain that their databases accept, as clauses. */
    void downtimes(List<String> outages) {
        downtimes.addAll(outages);
    }

    List<String> downtimes() {
        return List.copyOf(downtimes);
    }

    /** Records what becomes of the pods of a drain. One that waits for its node is no objection. */
    void drained(DrainOutcomes outcomes) {
        drained = outcomes;
    }

    DrainOutcomes drained() {
        return drained;
    }

    /** Records whether the evictions of a drain are allowed. */
    void evictions(Verdict verdict) {
        evictions = Optional.of(verdict);
    }

    /** Whether there is a drain, and its evictions are allowed. */
    boolean evictionsAllowed() {
        return evictions.equals(Optional.of(Verdict.YES));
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
        return all.stream().anyMatch(Objection::certain);
    }

    /** Returns the verdict on what was found so far. */
    PlanVerdict verdict() {
        return new PlanVerdict(
                List.copyOf(all),
                notModelled(),
                podsLeftOut,
                dataLeftOut || !uncovered.isEmpty(),
                !uncovered.isEmpty(),
                enforce,
                isNo() ? helpForNo : helpForUnknown);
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
