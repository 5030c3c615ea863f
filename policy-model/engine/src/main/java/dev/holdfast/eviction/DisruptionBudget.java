package dev.holdfast.eviction;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.check.LabelSyntax;
import dev.holdfast.reason.BudgetRemedy;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A <a
 * href="https://kubernetes.io/docs/concepts/workloads/pods/disruptions/">PodDisruptionBudget</a>,
 * with Kubernetes' arithmetic for it. Holdfast uses this to predict that the API server will refuse
 * an eviction, and to tell the user what to do then.
 *
 * @param letsUnreadyGo whether {@code unhealthyPodEvictionPolicy} is AlwaysAllow
 * @param status absent unless Kubernetes has computed it for the newest spec
 * @param owned whether the budget has an owner reference
 */
public record DisruptionBudget(
        String namespace,
        String name,
        LabelSelector selector,
        Optional<Limit> minAvailable,
        Optional<Limit> maxUnavailable,
        boolean letsUnreadyGo,
        Optional<Count> status,
        boolean owned) {

    private static final Set<String> OF_KUBERNETES =
            Set.of("StatefulSet", "ReplicaSet", "ReplicationController", "Job");

    /** A number of pods, or a percentage of those that are expected. */
    public record Limit(int value, boolean percent) {
        /** Kubernetes rounds up, for both limits. */
        int of(int expected) {
            return percent ? (int) Math.ceilDiv((long) value * expected, 100) : value;
        }
    }

    /**
     * The numbers in a budget's status.
     *
     * @param expected how many there should be
     * @param desired how many must be Ready
     * @param healthy how many are Ready
     * @param allowed how many Ready ones may be evicted now
     */
    public record Count(int expected, int desired, int healthy, int allowed) {
        /** How many may be down at once. With 0, no Ready pod is ever evicted. */
        public int mayBeDown() {
            return Math.max(0, expected - desired);
        }
    }

    /** Returns {@code namespace/name}. */
    public String key() {
        return namespace + "/" + name;
    }

    /** Whether the budget covers a pod. */
    public boolean selects(PodState pod) {
        return pod.namespace().equals(namespace) && selector.matches(pod.labels());
    }

    /**
     * Whether an operator manages the budget, so that a person should not edit it. Not all
     * operators set an owner reference. Further signs are a selector on a label that a failover
     * changes, and pods that the operator creates itself.
     */
    public boolean isOfOperator(PodState pod) {
        return owned
                || selector.keys().stream().anyMatch(LabelSyntax::changes)
                || isMadeByOperator(pod);
    }

    private static boolean isMadeByOperator(PodState pod) {
        return pod.owner().filter(owner -> !OF_KUBERNETES.contains(owner.kind())).isPresent();
    }

    /** Returns the budget's status, or computes it from the view as Kubernetes would. */
    public Count count(ClusterView view) {
        return status.orElseGet(() -> counted(view));
    }

    /** Returns this budget with the pods that have turned Ready since its status was written. */
    DisruptionBudget caughtUpWith(ClusterView view) {
        return new DisruptionBudget(
                namespace,
                name,
                selector,
                minAvailable,
                maxUnavailable,
                letsUnreadyGo,
                status.map(said -> {
                    int healthy = said.expected == 0 ? 0 : counted(view).healthy;
                    return healthy > said.healthy
                            ? new Count(
                                    Math.max(said.expected, healthy),
                                    said.desired,
                                    healthy,
                                    Math.max(0, healthy - said.desired))
                            : said;
                }),
                owned);
    }

    /** Computes the status from the view's pods, as Kubernetes' disruption controller does. */
    private Count counted(ClusterView view) {
        List<PodState> pods = view.pods(namespace, selector);
        boolean byOwners =
                maxUnavailable.isPresent() || minAvailable.filter(Limit::percent).isPresent();
        int expected = byOwners ? replicas(view, pods) : pods.size();
        // A budget without a limit allows nothing.
        int desired =
                maxUnavailable
                        .map(limit -> Math.max(0, expected - limit.of(expected)))
                        .or(() -> minAvailable.map(limit -> limit.of(expected)))
                        .orElse(expected);
        int healthy = (int) pods.stream().filter(pod -> pod.ready() && !pod.terminating()).count();
        return new Count(expected, desired, healthy, Math.max(0, healthy - desired));
    }

    /** The view has the replicas of StatefulSets only, so other owners' pods are counted. */
    private static int replicas(ClusterView view, List<PodState> pods) {
        Set<String> seen = new HashSet<>();
        int replicas = 0;
        for (PodState pod : pods) {
            @Nullable StatefulSetState set =
                    pod.owner()
                            .filter(owner -> owner.kind().equals("StatefulSet"))
                            .map(owner -> view.owner(pod.namespace(), owner.name()))
                            .orElse(null);
            if (set == null) {
                replicas += pod.finished() || pod.terminating() ? 0 : 1;
            } else if (seen.add(set.name())) {
                replicas += set.replicas();
            }
        }
        return replicas;
    }

    /**
     * Why the API server would refuse to evict a Ready pod; empty if it would not. This follows
     * {@code checkAndDecrement} in Kubernetes' pkg/registry/core/pod/storage/eviction.go.
     *
     * @param all the budgets of the pod's namespace
     */
    public static Optional<Reason> against(PodState pod, List<DisruptionBudget> all) {
        List<DisruptionBudget> budgets =
                all.stream().filter(budget -> budget.selects(pod)).toList();
        if (budgets.size() > 1) {
            return refusal(budgets, new BudgetRemedy.KeepOneBudget(pod.namespace()));
        }
        return budgets.stream()
                .filter(budget -> budget.status.filter(count -> count.allowed > 0).isEmpty())
                .findFirst()
                .flatMap(spent -> refusal(budgets, spent.remedy(pod)));
    }

    private Remedy remedy(PodState pod) {
        if (status.isEmpty()) {
            return new Remedy.InWords("try again when Kubernetes has updated its status");
        }
        // Just after an eviction, the status has spent it and still counts the pod.
        if (status.get().healthy < status.get().expected || status.get().mayBeDown() > 0) {
            return new BudgetRemedy.WaitForBudget(namespace, name);
        }
        return isOfOperator(pod)
                ? new BudgetRemedy.LeaveToOperator()
                : new BudgetRemedy.EditBudget(namespace, name);
    }

    private static Optional<Reason> refusal(List<DisruptionBudget> budgets, Remedy remedy) {
        String names =
                budgets.stream()
                        .map(DisruptionBudget::name)
                        .collect(Collectors.joining(" together with "));
        return Optional.of(
                Reason.of(
                        ReasonCode.BUDGET,
                        "PodDisruptionBudget " + names + " allows no eviction now",
                        List.of(remedy)));
    }
}
