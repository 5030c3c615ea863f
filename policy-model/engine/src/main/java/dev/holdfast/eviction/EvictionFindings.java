package dev.holdfast.eviction;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.PodState;
import dev.holdfast.view.RoleMembers;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Collects the objections and warnings that the rules find about an eviction, and turns them into
 * an {@link EvictionAnswer}.
 *
 * <p>One refusal makes the answer a no. Without a refusal, one unknown makes it unknown. Each
 * replica group (the pods that hold the same data) is judged into findings of its own, which are
 * then added to those of the whole question. For one thread.
 */
public final class EvictionFindings {
    /**
     * Limits the findings of each kind from a database's report, in which one pod may be in
     * hundreds of groups.
     */
    private static final int MOST_OF_REPORTS = 3;

    private final Set<Reason> reasons = new LinkedHashSet<>();
    private final Set<String> outages = new LinkedHashSet<>();
    private final Set<String> losses = new LinkedHashSet<>();
    private boolean refused;
    private boolean mayLoseData;
    private int reportedNoes;
    private int reportedUnknowns;

    /** Adds a reason for a no, with one piece of advice. */
    public void refused(ReasonCode code, String message, Remedy remedy) {
        refused(code, message, List.of(remedy));
    }

    /** Adds a reason for a no. */
    public void refused(ReasonCode code, String message, List<Remedy> remedies) {
        refused = true;
        reasons.add(Reason.of(code, message, remedies));
    }

    /** Adds a reason why the answer is unknown. */
    public void unknown(String message, List<Remedy> remedies) {
        reasons.add(Reason.of(ReasonCode.EVICTION_UNKNOWN, message, remedies));
    }

    /**
     * Adds an unknown for a member that is in no replica group, so that nobody can tell who else
     * holds its data.
     */
    public void groupUnknown(RoleMembers role, PodState pod) {
        unknown(
                "the replica group of pod " + pod.name() + " is unknown",
                List.of(UnknownRemedies.ofGroup(role.role().replication(), pod)));
    }

    /** Adds advice to each reason that has no advice of the same class. */
    public void suggest(Remedy remedy) {
        suggest(remedy, _ -> true);
    }

    /**
     * Offers an {@link Exemption} for a pod that waits for something that may never end, such as a
     * failing health check. It is never offered where data would be lost.
     */
    public void offerExemption(PodState pod) {
        if (!mayLoseData
                && reasons.stream().noneMatch(reason -> reason.code() == ReasonCode.LAST_COPY)) {
            suggest(
                    new Remedy.Exempt(pod.namespace(), pod.name()),
                    reason -> reason.remedies().stream().anyMatch(EvictionFindings::mayLast));
        }
    }

    /** Takes back all offers of exemptions. They do not help when several pods go at once. */
    public void withdrawExemptions() {
        List<Reason> found = List.copyOf(reasons);
        reasons.clear();
        found.forEach(reason ->
                reasons.add(
                        Reason.of(
                                reason.code(),
                                reason.message(),
                                reason.remedies().stream()
                                        .filter(remedy -> !(remedy instanceof Remedy.Exempt))
                                        .toList())));
    }

    private static boolean mayLast(Remedy remedy) {
        return remedy instanceof Remedy.WaitForHealth
                || remedy instanceof StorageRemedy.CheckVolumes;
    }

    /**
     * Runs a rule about the permanent loss of data. If the rule objects, no exemption is offered.
     */
    public void aboutData(Runnable judge) {
        int before = reasons.size();
        judge.run();
        mayLoseData |= reasons.size() > before;
    }

    /** Whether anything speaks against a yes. */
    public boolean hasReasons() {
        return !reasons.isEmpty();
    }

    private void suggest(Remedy remedy, Predicate<Reason> where) {
        List<Reason> found = List.copyOf(reasons);
        reasons.clear();
        for (Reason reason : found) {
            List<Remedy> all = new ArrayList<>(reason.remedies());
            if (where.test(reason) && all.stream().noneMatch(remedy.getClass()::isInstance)) {
                all.add(remedy);
            }
            reasons.add(Reason.of(reason.code(), reason.message(), all));
        }
    }

    /** Adds a warning that a database stops for a while. */
    public void warn(String outage) {
        outages.add(outage);
    }

    /**
     * Drops the warnings about outages. They promise a return, which is wrong once data is lost.
     */
    public void dropOutages() {
        outages.clear();
    }

    /** Adds a warning that data is deleted which the database can do without. */
    public void lose(String loss) {
        losses.add(loss);
    }

    /**
     * Adds the findings for a replica group that a policy declares. If the policy marks its own
     * numbers as uncertain, a yes or a no becomes unknown.
     *
     * @param group the group's name for messages
     */
    public void add(EvictionFindings found, RoleContext context, String group) {
        Role role = context.role();
        Optional<Uncertainty> ofHealth = context.health().doubt();
        if (found.reasons.isEmpty() && ofHealth.isPresent()) {
            unknown(
                    "whether %s keeps working is unknown: %s"
                            .formatted(group, ofHealth.get().because()),
                    List.of(new Remedy.WaitForHealth(List.of(context.policy().policy().key()))));
        }
        Optional<Uncertainty> ofYes = role.doubtOf(Result.HOLD);
        Optional<Uncertainty> ofNo = role.doubtOf(Result.FAIL);
        if (found.reasons.isEmpty() && ofYes.isPresent()) {
            doubt("whether %s keeps working is unknown".formatted(group), ofYes.get());
        } else if (found.refused && ofNo.isPresent()) {
            for (Reason reason : found.reasons) {
                boolean known = reason.code() != ReasonCode.EVICTION_UNKNOWN;
                unknown(
                        known ? perhaps(reason.message(), ofNo.get()) : reason.message(),
                        reason.remedies());
            }
        } else {
            refused |= found.refused;
            reasons.addAll(found.reasons);
        }
        outages.addAll(found.outages);
        losses.addAll(found.losses);
        mayLoseData |= found.mayLoseData;
    }

    /** Adds a finished answer. */
    public void add(EvictionAnswer answer) {
        refused |= answer.result() == EvictionResult.REFUSED;
        reasons.addAll(answer.reasons());
        outages.addAll(answer.outages());
        losses.addAll(answer.losses());
    }

    /**
     * Adds the findings for a group that the database itself has reported. The policy's uncertainty
     * does not apply to such facts.
     */
    public void addReported(EvictionFindings found) {
        refused |= found.refused;
        if (found.refused) {
            reportedNoes++;
            reasons.addAll(found.reasons);
        } else if (!found.reasons.isEmpty() && ++reportedUnknowns <= MOST_OF_REPORTS) {
            reasons.addAll(found.reasons);
        }
        if (outages.size() < MOST_OF_REPORTS) {
            outages.addAll(found.outages);
        }
        losses.addAll(found.losses);
        mayLoseData |= found.mayLoseData;
    }

    /**
     * Whether so many reported groups have refused that judging more would not change the answer.
     */
    public boolean hasEnoughOfReports() {
        return reportedNoes >= MOST_OF_REPORTS;
    }

    /** Returns the text of a refusal with the remark that it is not certain. */
    public static String perhaps(String no, Uncertainty doubt) {
        return "%s. That is not certain: %s".formatted(no, doubt.because());
    }

    private void doubt(String what, Uncertainty doubt) {
        unknown(
                what + ": " + doubt.because(),
                List.of(
                        new PolicyRemedy.Edit(
                                "wait, if that will pass. Otherwise say what the data needs: with the annotation "
                                        + WellKnown.DATA
                                        + ", or in a policy whose role does not set the field uncertain")));
    }

    /** Returns the answer for pods that are all under a policy. */
    public EvictionAnswer answer() {
        return answer(EvictionResult.ALLOWED);
    }

    /** Returns the answer if some of the pods are under no policy. */
    public EvictionAnswer answerWithoutPolicy(String message, Remedy remedy) {
        EvictionResult result = answer(EvictionResult.NO_POLICY).result();
        reasons.add(Reason.of(ReasonCode.NO_POLICY, message, List.of(remedy)));
        return new EvictionAnswer(
                result, List.copyOf(reasons), List.copyOf(outages), List.copyOf(losses));
    }

    private EvictionAnswer answer(EvictionResult withoutReasons) {
        EvictionResult result = refused ? EvictionResult.REFUSED : EvictionResult.UNKNOWN;
        return new EvictionAnswer(
                reasons.isEmpty() ? withoutReasons : result,
                List.copyOf(reasons),
                List.copyOf(outages),
                List.copyOf(losses));
    }
}
