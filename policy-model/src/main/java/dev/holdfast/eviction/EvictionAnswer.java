package dev.holdfast.eviction;

import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Unread;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Whether pods may go, and why not.
 *
 * @param reasons why not; empty when allowed
 * @param outages the databases that stop until the pods are back
 * @param losses what else goes with the pods, and the databases can do without
 */
public record EvictionAnswer(
        EvictionResult result, List<Reason> reasons, List<String> outages, List<String> losses) {
    public static final EvictionAnswer ALLOWED =
            new EvictionAnswer(EvictionResult.ALLOWED, List.of(), List.of());

    public EvictionAnswer {
        reasons = List.copyOf(reasons);
        outages = List.copyOf(outages);
        losses = List.copyOf(losses);
    }

    /** Without losses. */
    public EvictionAnswer(EvictionResult result, List<Reason> reasons, List<String> outages) {
        this(result, reasons, outages, List.of());
    }

    /** Returns a yes that names what is lost with the pods. */
    public static EvictionAnswer warning(List<String> losses) {
        return new EvictionAnswer(EvictionResult.ALLOWED, List.of(), List.of(), losses);
    }

    static EvictionAnswer unknown(String message, List<Remedy> remedies) {
        return new EvictionAnswer(
                EvictionResult.UNKNOWN,
                List.of(Reason.of(ReasonCode.EVICTION_UNKNOWN, message, remedies)),
                List.of());
    }

    /** Unknown, unless the list is empty. */
    public static EvictionAnswer ofUnread(Collection<Unread> unread) {
        return ofAll(
                unread.stream()
                        .map(one ->
                                unknown(
                                        one.text(),
                                        one.passing()
                                                ? List.of(new Remedy.ReadAgain())
                                                : List.of()))
                        .toList());
    }

    /** Whether a policy covers the pods and lets them go. */
    public boolean allowed() {
        return result == EvictionResult.ALLOWED;
    }

    /** What to know although it is allowed. */
    public List<String> warnings() {
        return union(outages, losses);
    }

    /** This answer with each reason changed. */
    EvictionAnswer withReasons(UnaryOperator<Reason> change) {
        return new EvictionAnswer(result, reasons.stream().map(change).toList(), outages, losses);
    }

    /** The same as {@link #under} the policies of these pods. */
    EvictionAnswer about(ClusterView view, Collection<PodState> pods) {
        return under(pods.stream().flatMap(pod -> view.policiesOf(pod).stream()));
    }

    /** Where this answer offers to edit a generated policy, it says what follows from that. */
    EvictionAnswer under(Stream<PolicyMembers> policies) {
        if (reasons.isEmpty() || policies.allMatch(members -> members.policy().kept().isEmpty())) {
            return this;
        }
        return withReasons(reason ->
                new Reason(
                        reason.code(),
                        reason.message(),
                        reason.field(),
                        reason.remedies().stream()
                                .map(remedy ->
                                        remedy instanceof PolicyRemedy edit
                                                ? new PolicyRemedy.OfGenerated(edit)
                                                : remedy)
                                .toList()));
    }

    /** The worse result of both, with the reasons for it, and all warnings. */
    public EvictionAnswer and(EvictionAnswer other) {
        return ofAll(List.of(this, other));
    }

    /** The same for many, in one pass. */
    public static EvictionAnswer ofAll(List<EvictionAnswer> all) {
        EvictionAnswer worst =
                all.stream().max(Comparator.comparingInt(EvictionAnswer::weight)).orElse(ALLOWED);
        return new EvictionAnswer(
                worst.result,
                all.stream()
                        .filter(one -> one.weight() == worst.weight())
                        .flatMap(one -> one.reasons.stream())
                        .distinct()
                        .toList(),
                all.stream().flatMap(one -> one.outages.stream()).distinct().toList(),
                all.stream().flatMap(one -> one.losses.stream()).distinct().toList());
    }

    private int weight() {
        return switch (result) {
            case ALLOWED -> 0;
            case UNKNOWN, NO_POLICY -> 1;
            case REFUSED -> 2;
        };
    }

    private static <T> List<T> union(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
