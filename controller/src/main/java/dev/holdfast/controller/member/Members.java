package dev.holdfast.controller.member;

import dev.holdfast.controller.Agenda;
import dev.holdfast.controller.LeaderTask;
import dev.holdfast.eviction.Parking;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DomainLabels;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sets right what the pod hook could not: members that it did not see get the label of their policy
 * and those of their domains, pods that are members no more lose it, and pods that wait for nodes
 * that their data has left are made anew. Members that somebody parked are evicted, and let back
 * when they are wanted.
 */
public final class Members implements LeaderTask {
    /** Between two looks at one namespace. */
    static final Duration GAP = Duration.ofSeconds(2);

    /** Writes in one round. */
    static final int ROUND = 20;

    /** A pod that was just made may have been pinned by an instance that saw the change later. */
    static final Duration SETTLED = Duration.ofSeconds(30);

    /** What is written about members. */
    interface Writes {
        /**
         * Gives a pod the label of its policy, or takes it away, if the pod is still as the view
         * had it.
         */
        void label(PodState pod, Optional<String> policy);

        /**
         * Gives a pod those of these labels, and of the same annotations, that it lacks; if the pod
         * is still as the view had it.
         */
        void locate(PodState pod, Map<String, String> domains);

        /**
         * Takes the label away however the pod has changed: the view will not show this pod again.
         */
        void forget(PodState pod);

        /**
         * Deletes a pod that waits for nodes that its pod template does not name, so that it is
         * made anew; if it is still as the view had it.
         */
        void replace(PodState pod);

        /** Evicts a pod, if nothing is against it; the pod hook holds the one that is made anew. */
        void park(PodState pod);

        /** Deletes a pod that the pod hook holds, so that it is made anew and starts. */
        void unpark(PodState pod);
    }

    private final Writes pods;
    private final Predicate<String> hooked;
    private final InstantSource clock;
    private final Agenda namespaces;
    private final Queue<Runnable> due = new ArrayDeque<>();
    private boolean fresh = true;

    Members(Writes pods, Predicate<String> hooked, LongSupplier nanos, InstantSource clock) {
        this.pods = pods;
        this.hooked = hooked;
        this.clock = clock;
        this.namespaces = new Agenda(GAP, nanos);
    }

    /**
     * In a cluster; the client stays the caller's.
     *
     * @param hooked whether the API server asks about new pods of a policy, by its key. Where it
     *     does not, nobody would hold a parked member, and it would be evicted again and again
     */
    public static Members of(KubernetesClient client, Predicate<String> hooked) {
        return new Members(
                new MemberPods(client), hooked, System::nanoTime, InstantSource.system());
    }

    @Override
    public void changed(Changed change) {
        namespaces.add(change.objects());
        namespaces.add(change.busy());
        for (String namespace : change.objects()) {
            // With its last policy the pods of a namespace leave the view.
            if (change.now().policies(namespace).isEmpty()
                    && !change.before().policies(namespace).isEmpty()) {
                change.before()
                        .pods(namespace)
                        .forEach(pod -> {
                            if (pod.labels().containsKey(WellKnown.POLICY)) {
                                due.add(() -> pods.forget(pod));
                            }
                        });
            }
        }
    }

    @Override
    public void follow(ClusterView view) {
        fresh = true;
        namespaces.clear();
        due.clear();
    }

    @Override
    public void lead(ClusterView view) {
        if (fresh) {
            Set<String> all = new HashSet<>();
            view.forEachPolicy(members -> all.add(members.policy().namespace()));
            namespaces.add(all);
            fresh = false;
        }
        @Nullable String namespace = due.isEmpty() ? namespaces.next() : null;
        while (namespace != null) {
            look(view, namespace);
            namespace = due.size() < ROUND ? namespaces.next() : null;
        }
        for (int written = 0; written < ROUND && !due.isEmpty(); written++) {
            due.remove().run();
        }
    }

    private void look(ClusterView view, String namespace) {
        List<PodState> going = new ArrayList<>();
        view.pods(namespace)
                .forEach(pod -> {
                    Optional<String> has = Optional.ofNullable(pod.labels().get(WellKnown.POLICY));
                    Optional<String> wanted = wanted(view, pod, has);
                    if (pod.terminating() || pod.finished()) {
                        return;
                    }
                    if (!wanted.equals(has)) {
                        due.add(() -> pods.label(pod, wanted));
                        // The write may fail.
                        namespaces.add(Set.of(namespace));
                    } else if (wanted.isPresent()
                            && StatefulSetState.parks(view, pod) != pod.isParked()) {
                        if (pod.isParked()) {
                            due.add(() -> pods.unpark(pod));
                        } else if (isHooked(view, pod, wanted.get()) && mayJoin(going, view, pod)) {
                            due.add(() -> pods.park(pod));
                        }
                        // Others may have to be back first.
                        namespaces.add(Set.of(namespace));
                    } else if (StalePins.has(view, pod)) {
                        if (clock.instant().getEpochSecond() - pod.created()
                                < SETTLED.toSeconds()) {
                            namespaces.add(Set.of(namespace));
                        } else {
                            due.add(() -> pods.replace(pod));
                        }
                    } else {
                        locate(view, pod);
                    }
                });
    }

    private boolean isHooked(ClusterView view, PodState pod, String label) {
        return view.policiesOf(pod).stream()
                .map(PolicyMembers::policy)
                .anyMatch(policy -> policy.label().equals(label) && hooked.test(policy.key()));
    }

    /**
     * Adds what the binding did not bring along: before Kubernetes 1.35 its labels are dropped, and
     * a binding may have passed no hook at all.
     */
    private void locate(ClusterView view, PodState pod) {
        if (pod.node().isEmpty() || !pod.labels().containsKey(WellKnown.POLICY)) {
            return;
        }
        List<PolicyMembers> policies = view.policiesOf(pod);
        boolean exposed = policies.stream().anyMatch(each -> each.policy().spec().expose());
        if (!exposed && policies.stream().noneMatch(PolicyMembers::isEnforced)) {
            return;
        }
        Map<String, String> domains = DomainLabels.of(view, pod, pod.node().get());
        if (!pod.labels().keySet().containsAll(domains.keySet())
                || (exposed && !pod.located() && !domains.isEmpty())) {
            due.add(() -> pods.locate(pod, domains));
            // The write may fail.
            namespaces.add(Set.of(pod.namespace()));
        }
    }

    /**
     * Adds a member to those that go, if the others can do without all of them. The eviction hook
     * is asked as well, but where its failure policy is Ignore, one call that fails lets a member
     * go.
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
        if (policies.size() > 1 || pending) {
            return has;
        }
        return policies.stream().findFirst();
    }
}
