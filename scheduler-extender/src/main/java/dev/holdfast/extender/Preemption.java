package dev.holdfast.extender;

import dev.holdfast.extender.PreemptionArgs.Candidate;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Which nodes stay candidates for preemption, as extender/v1 ExtenderPreemptionResult. The answer
 * is in the form {@code NodeNameToMetaVictims} whichever form was asked in; a dropped node is no
 * candidate any more.
 */
final class Preemption {
    /** What the tally calls a node whose victims must not be lost. */
    static final String VICTIMS = ReasonCode.VICTIMS.code();

    /** kube-scheduler proposes a tenth of all nodes, and few of them with members as victims. */
    private static final int MOST_CHECKS = 1000;

    private final VictimCheck check;
    private final FailurePolicy failurePolicy;
    private final RecentVictims recent = new RecentVictims(InstantSource.system());

    Preemption(VictimCheck check, FailurePolicy failurePolicy) {
        this.check = check;
        this.failurePolicy = failurePolicy;
    }

    /** No node stays a candidate. */
    static ExtenderAnswer none(PreemptionArgs args, ReasonCode reason) {
        return ExtenderAnswer.refusedAll(
                new GrowingBytes(32).append("{\"NodeNameToMetaVictims\":{}}").toArray(),
                args.pod().key(),
                args.candidates().size(),
                reason);
    }

    /** One call after the other: none may miss whom another one lets die. */
    synchronized ExtenderAnswer answer(
            PreemptionArgs args, ClusterView view, PlacementDecision decision, Set<String> closed) {
        Map<String, PodState> members = membersAmongVictims(args, view);
        Map<String, Integer> dropped = new HashMap<>();
        GrowingBytes out = new GrowingBytes(1024).append("{\"NodeNameToMetaVictims\":{");
        List<Optional<ReasonCode>> refusals = refusals(args.candidates(), view, decision);
        ClusterView now = recent.without(view, args.pod());
        Set<PodState> offered = new HashSet<>();
        int checks = 0;
        for (int i = 0; i < refusals.size(); i++) {
            Candidate candidate = args.candidates().get(i);
            Set<PodState> lost = new LinkedHashSet<>();
            for (String uid : candidate.victims()) {
                @Nullable PodState member = members.get(uid);
                if (member != null) {
                    lost.add(member);
                }
            }
            @Nullable String reason = null;
            if (refusals.get(i).isPresent()) {
                reason = refusals.get(i).get().code();
            } else if (closed.contains(candidate.node())) {
                reason = ReasonCode.ROOM_CLEARED.code();
            } else if (!lost.isEmpty() && (++checks > MOST_CHECKS || !mayLose(now, lost))) {
                reason = VICTIMS;
            }
            if (reason == null) {
                write(candidate, out);
                offered.addAll(lost);
            } else {
                dropped.merge(reason, 1, Integer::sum);
            }
        }
        offered.removeIf(pod -> view.policiesOf(pod).isEmpty());
        recent.offered(args.pod(), offered);
        int left = args.candidates().size() - dropped.values().stream().mapToInt(n -> n).sum();
        return new ExtenderAnswer(
                200,
                out.close('}').append('}').toArray(),
                outcome(args, decision, left),
                "",
                args.pod().key(),
                args.candidates().size(),
                dropped);
    }

    private static ExtenderOutcome outcome(
            PreemptionArgs args, PlacementDecision decision, int left) {
        if (left == 0 && !args.candidates().isEmpty()) {
            return ExtenderOutcome.REFUSED_ALL;
        }
        return decision.applies() ? ExtenderOutcome.OK : ExtenderOutcome.NO_POLICY;
    }

    /** What filter says about the candidates when all of them are offered together. */
    private List<Optional<ReasonCode>> refusals(
            List<Candidate> candidates, ClusterView view, PlacementDecision decision) {
        if (!decision.enforced()) {
            return Collections.nCopies(candidates.size(), Optional.empty());
        }
        int[] ids =
                candidates.stream()
                        .mapToInt(candidate -> view.nodeId(candidate.node()))
                        .filter(id -> id >= 0)
                        .toArray();
        byte[] verdicts = new byte[ids.length];
        decision.verdicts(ids, verdicts);
        List<Optional<ReasonCode>> refusals = new ArrayList<>();
        int known = 0;
        for (Candidate candidate : candidates) {
            if (view.nodeId(candidate.node()) >= 0) {
                byte verdict = verdicts[known++];
                refusals.add(
                        verdict == PlacementDecision.ALLOWED
                                ? Optional.empty()
                                : Optional.of(ReasonCode.of(verdict)));
            } else {
                refusals.add(
                        failurePolicy == FailurePolicy.Fail
                                ? Optional.of(ReasonCode.NODE_UNKNOWN)
                                : Optional.empty());
            }
        }
        return refusals;
    }

    private boolean mayLose(ClusterView view, Set<PodState> lost) {
        return allKnown(view, lost) && check.mayLose(view, List.copyOf(lost));
    }

    /** Whether no policy may object to the loss that cannot be followed yet. */
    private static boolean allKnown(ClusterView view, Set<PodState> lost) {
        return lost.stream()
                .noneMatch(pod -> view.awaitsPolicy(pod) && view.policiesOf(pod).isEmpty());
    }

    /**
     * The victims that the view knows, by UID. A pod that it does not know is not watched, thus
     * under no policy.
     */
    private static Map<String, PodState> membersAmongVictims(
            PreemptionArgs args, ClusterView view) {
        Set<String> wanted = args.victims();
        Map<String, PodState> found = new HashMap<>();
        if (wanted.isEmpty()) {
            return found;
        }
        Set<String> namespaces = new HashSet<>();
        view.forEachPolicy(members -> namespaces.add(members.policy().namespace()));
        view.forEachPending(policy -> namespaces.add(policy.namespace()));
        for (String namespace : namespaces) {
            view.pods(namespace)
                    .forEach(pod -> {
                        if (wanted.contains(pod.uid())) {
                            found.put(pod.uid(), pod);
                        }
                    });
        }
        return found;
    }

    private static void write(Candidate candidate, GrowingBytes out) {
        quoted(candidate.node(), out);
        out.append(":{\"Pods\":[");
        for (String uid : candidate.victims()) {
            out.append("{\"UID\":");
            quoted(uid, out);
            out.append("},");
        }
        out.close(']');
        out.append(",\"NumPDBViolations\":").append(Long.toString(candidate.violations()));
        out.append("},");
    }

    private static void quoted(String text, GrowingBytes out) {
        out.append('"').append(JsonStringEncoder.getInstance().quoteAsUTF8(text)).append('"');
    }
}
