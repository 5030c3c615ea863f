package dev.holdfast.controller.member;

import dev.holdfast.controller.Reconciler;
import dev.holdfast.eviction.scaledown.Parking;
import dev.holdfast.placement.PinnedMembers;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.PodTrait;
import dev.holdfast.view.rules.DomainLabels;
import dev.holdfast.view.rules.PolicyWait;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The controller that repairs what the pod webhook could not do at admission. It adds the labels of
 * the policy and of the domains to members that lack them, and removes the policy's label from pods
 * that are no longer members. It recreates pending pods whose pins keep them from a copy of their
 * data. It evicts a member that a user has parked, and lets it start again when it is unparked.
 */
public final class MemberReconciler extends Reconciler {
    /** Between two reconciles of one namespace. */
    static final Duration GAP = Duration.ofSeconds(2);

    /** Writes for one namespace. Then others have their turn. */
    static final int ROUND = 20;

    /** What is written about members. */
    interface Writes {
        /**
         * Gives a pod the label of its policy, or takes it away, if the pod is still as the view
         * had it.
         *
         * @param domains it gets those of these labels, and of the same annotations, that it lacks
         */
        void label(PodState pod, Optional<String> policy, Map<String, String> domains);

        /**
         * Takes the label away however the pod has changed: the view will not show this pod again.
         */
        void forget(PodState pod);

        /**
         * Deletes a pod that waits for nodes that its pod template does not name, so that it is
         * recreated; if it is still as the view had it.
         */
        void replace(PodState pod);

        /**
         * Evicts a pod, if nothing is against it; the pod webhook holds the one that is recreated.
         */
        void park(PodState pod);

        /** Deletes a pod that the pod webhook holds, so that it is recreated and starts. */
        void unpark(PodState pod);
    }

    private final Repinning repinning = new Repinning();
    private final Writes pods;
    private final Predicate<String> hooked;
    private final InstantSource clock;

    /** The writes that are decided and not yet made, by namespace. */
    private final Map<String, Queue<Runnable>> pending = new HashMap<>();

    MemberReconciler(
            Writes pods,
            Predicate<String> hooked,
            BooleanSupplier leads,
            LongSupplier nanos,
            InstantSource clock) {
        super("reconcile the members", GAP, leads, nanos);
        this.pods = pods;
        this.hooked = hooked;
        this.clock = clock;
    }

    /**
     * In a cluster; the caller closes the client.
     *
     * @param hooked whether the API server asks about new pods of a policy, by its key. Where it
     *     does not, nobody would hold a parked member, and it would be evicted again and again
     */
    public static MemberReconciler of(
            KubernetesClient client, Predicate<String> hooked, BooleanSupplier leads) {
        return new MemberReconciler(
                new MemberPods(client), hooked, leads, System::nanoTime, InstantSource.system());
    }

    @Override
    protected Collection<String> allKeys(ClusterView view) {
        return namespaces(view);
    }

    @Override
    protected Collection<String> keysOf(Changed change) {
        for (String namespace : change.objects()) {
            // With its last policy the pods of a namespace leave the view.
            if (!change.now().hasPolicies(namespace) && change.before().hasPolicies(namespace)) {
                change.before()
                        .pods(namespace)
                        .forEach(pod -> {
                            if (pod.labels().containsKey(WellKnown.POLICY)
                                    && !waitsIn(change.now(), pod)) {
                                pending.computeIfAbsent(namespace, _ -> new ArrayDeque<>())
                                        .add(() -> pods.forget(pod));
                            }
                        });
            }
        }
        return change.namespaces();
    }

    private static boolean waitsIn(ClusterView view, PodState pod) {
        return PolicyWait.isOpen(pod) && view.pod(pod.namespace(), pod.name()) != null;
    }

    @Override
    protected void reset() {
        pending.clear();
    }

    @Override
    protected Optional<Duration> reconcile(ClusterView view, String namespace) {
        Queue<Runnable> due = pending.computeIfAbsent(namespace, _ -> new ArrayDeque<>());
        boolean waits = due.isEmpty() && decide(view, namespace, due);
        boolean writes = !due.isEmpty();
        for (int written = 0; written < ROUND && !due.isEmpty() && leads(); written++) {
            due.remove().run();
        }
        if (due.isEmpty()) {
            pending.remove(namespace);
        } else {
            resume(namespace);
        }
        // A write may fail.
        return waits || writes ? Optional.of(GAP) : Optional.empty();
    }

    /** Adds the writes. True if a pod waits for something that no event tells. */
    private boolean decide(ClusterView view, String namespace, Queue<Runnable> due) {
        boolean waits = false;
        List<PodState> going = new ArrayList<>();
        for (PodState pod : view.pods(namespace)) {
            Optional<String> has = Optional.ofNullable(pod.labels().get(WellKnown.POLICY));
            Optional<String> wanted = wanted(view, pod, has);
            if (pod.terminating() || pod.finished()) {
                continue;
            }
            if (pod.node().isPresent()) {
                repinning.bound(pod);
            }
            if (!wanted.equals(has)) {
                Map<String, String> domains =
                        wanted.isPresent() ? lackedDomains(view, pod) : Map.of();
                due.add(() -> pods.label(pod, wanted, domains));
            } else if (wanted.isPresent() && StatefulSetState.parks(view, pod) != pod.isParked()) {
                if (pod.isParked()) {
                    due.add(() -> pods.unpark(pod));
                } else if (isHooked(view, pod, wanted.get()) && mayJoin(going, view, pod)) {
                    due.add(() -> pods.park(pod));
                }
                // Others may have to be back first.
                waits = true;
            } else if (PinnedMembers.mustFollowData(view, pod)) {
                if (!Repinning.isDue(pod, clock.instant())) {
                    waits = true;
                } else if (repinning.mayDelete(view, pod)) {
                    due.add(() -> pods.replace(pod));
                }
            } else if (has.isPresent()) {
                Map<String, String> domains = lackedDomains(view, pod);
                if (!domains.isEmpty()) {
                    due.add(() -> pods.label(pod, has, domains));
                }
            }
        }
        return waits;
    }

    private boolean isHooked(ClusterView view, PodState pod, String label) {
        return view.policiesOf(pod).stream()
                .map(PolicyMembers::policy)
                .anyMatch(policy -> policy.label().equals(label) && hooked.test(policy.key()));
    }

    /**
     * What the binding did not bring along: before Kubernetes 1.35 its labels are dropped, and a
     * binding may have passed no webhook at all.
     */
    private static Map<String, String> lackedDomains(ClusterView view, PodState pod) {
        if (pod.node().isEmpty()) {
            return Map.of();
        }
        List<PolicyMembers> policies = view.policiesOf(pod);
        boolean exposed = policies.stream().anyMatch(each -> each.policy().spec().expose());
        if (!exposed && policies.stream().noneMatch(PolicyMembers::isEnforced)) {
            return Map.of();
        }
        Map<String, String> domains = DomainLabels.of(view, pod, pod.node().get());
        return !pod.labels().keySet().containsAll(domains.keySet())
                        || (exposed && !pod.has(PodTrait.DOMAIN_ANNOTATION))
                ? domains
                : Map.of();
    }

    /**
     * Adds a member to those that go, if the others can do without all of them. The eviction
     * webhook is asked as well, but where its failure policy is Ignore, one call that fails lets a
     * member go.
     */
    private boolean mayJoin(List<PodState> going, ClusterView view, PodState pod) {
        going.add(pod);
        boolean may = Parking.of(view, going, clock.instant()).allowed();
        if (!may) {
            going.removeLast();
        }
        return may;
    }

    /** Of a pod with two policies, and of one whose policy is pending, nobody knows better. */
    private static Optional<String> wanted(ClusterView view, PodState pod, Optional<String> has) {
        List<String> policies =
                view.policiesOf(pod).stream()
                        .filter(members -> !members.rolesOf(pod).isEmpty())
                        .map(members -> members.policy().label())
                        .toList();
        boolean pending =
                has.isPresent()
                        && view.pending(pod.namespace()).stream()
                                .anyMatch(policy ->
                                        DataPlacementPolicy.labelOf(policy.name())
                                                .equals(has.get()));
        // On a pod that waits without a policy or an owner, the label tells that it was restored.
        boolean waits = PolicyWait.isOpen(pod) && (policies.isEmpty() || pod.owner().isEmpty());
        if (policies.size() > 1 || pending || waits) {
            return has;
        }
        return policies.stream().findFirst();
    }
}
