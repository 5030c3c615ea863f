package dev.holdfast.dryrun.plan;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Limits the time and the memory of one plan. It counts steps and not seconds, so that a busy
 * machine gives the same answer. A step is about one look at one node for one pod. What a plan
 * keeps in memory costs more. Reading the cluster once is free. For one thread.
 *
 * <p>A plan may take 8,000,000 steps plus 2,000 per node, plus what {@link #allowForMembers} adds.
 * Placing a pod takes about 5 steps per node, and as many again for each PVC or spread constraint.
 * Adding a policy from the manifest takes 1 more step per pod in its namespace. Each pod of a
 * DaemonSet counts as a pod that the plan adds. The constants below give the other costs.
 */
final class StepLimit {
    private static final long BASE = 8_000_000;
    private static final long PER_NODE = 2_000;

    /** For an object of the manifest that changes the cluster or makes pods. */
    static final int OBJECT = 2_000;

    /** For a pod or a claim that the plan adds to the cluster. */
    private static final int KEPT = 400;

    /** For a pod that a policy of the manifest selects. Each policy keeps its members. */
    private static final int SELECTED = 40;

    /** How many names of refused nodes an answer lists. A reason counts as ten. */
    private static final int NAMES = 300_000;

    /** How many nodes are checked, for all pods together, only to list the refused ones. */
    private static final int CHECKS = 1_000_000;

    /** Looks at a member, in the search for a worst failure, that count as one step. */
    private static final int MEMBERS = 8;

    /** Comparisons of labels, tolerations or pods that count as one step. */
    private static final int COMPARISONS = 16;

    private long all;
    private final BooleanSupplier abandoned;
    private long left;
    private long names = NAMES;
    private long checks = CHECKS;

    /** Ends a plan that has used its steps, or whose caller is gone. */
    static final class Spent extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Spent() {
            super(null, null, false, false);
        }
    }

    /**
     * @param abandoned tells whether nobody waits for the answer any more
     */
    StepLimit(int nodes, BooleanSupplier abandoned) {
        this.all = BASE + PER_NODE * nodes;
        this.left = all;
        this.abandoned = abandoned;
    }

    long limit() {
        return all;
    }

    /** Returns how many steps were counted. */
    long spent() {
        return all - left;
    }

    /**
     * Raises the limit by what it takes to place each running member once more. The loss of a zone
     * places many members, and is no sign of a costly request.
     */
    void allowForMembers(ClusterView view) {
        long[] size = {0};
        view.forEachPolicy(policy ->
                policy.members()
                        .forEach(pod -> size[0] += pod.node().isPresent() ? sizeOf(pod) : 0));
        long more = 2L * view.nodeCount() * size[0];
        all += more;
        left += more;
    }

    /** Counts the search for a worst failure, which has looked at so many members. */
    void countSearch(long members) {
        spend(members / MEMBERS);
    }

    /** Counts steps before they are taken. */
    void spend(long steps) {
        left -= steps;
        if (left < 0 || abandoned.getAsBoolean()) {
            throw new Spent();
        }
    }

    /**
     * Whether to go on with a search that the verdict can do without. Half of the steps are kept.
     */
    boolean hasPlenty() {
        return left > all / 2;
    }

    /** Counts the refusals of one pod, and returns false if the answer has too many already. */
    boolean mayList(List<PlacementReview.Refusal> refused) {
        names -= refused.stream().mapToLong(one -> 10 + one.nodes().size()).sum();
        return names >= 0;
    }

    /** Counts nodes that are checked only to list the refused ones; false if that is too much. */
    boolean mayCheckToList(int nodes) {
        checks -= nodes;
        return checks >= 0 && names >= 0;
    }

    /**
     * Counts the test of some nodes for one pod, and of the pods that its affinity and spread rules
     * are about.
     */
    void countNodeTests(ClusterView view, PodState pod, int nodes) {
        PodNeeds needs = pod.needs();
        long rules = 1;
        for (List<PodNeeds.AffinityTerm> terms : List.of(needs.affinity(), needs.antiAffinity())) {
            rules += terms.stream().mapToLong(term -> 1 + term.namespaces().size()).sum();
        }
        rules += needs.spread().size();
        spend(nodes * sizeOf(pod) + rules * view.podCount(pod.namespace()) / COMPARISONS);
    }

    /** Counts the members of a policy that the plan adds. */
    void countMembers(int members) {
        spend((long) SELECTED * members);
    }

    /** Counts one search for the databases of a cluster. */
    void countDiscovery(ClusterView view) {
        spend(view.nodeCount() + view.namespaces().stream().mapToLong(view::podCount).sum());
    }

    /** Counts a pod that the plan adds, with its claims. */
    void countNewPods(PodState pod, int copies) {
        spend((long) copies * KEPT * sizeOf(pod));
    }

    /** Returns how many steps it takes to test one node for a pod. It is 1 for a usual pod. */
    private static long sizeOf(PodState pod) {
        PodNeeds needs = pod.needs();
        int compared =
                pod.labels().size()
                        + pod.constraints().tolerations().size()
                        + needs.resources().containers().size()
                        + needs.requests().size()
                        + needs.hostPorts().size();
        return 1L
                + pod.claims().size()
                + needs.spread().size()
                + needs.affinity().size()
                + compared / (2 * COMPARISONS)
                + sizeOf(pod.constraints().affinity());
    }

    /** Returns the further steps that it takes to test a node. It is 0 for a usual affinity. */
    static long sizeOf(NodeAffinity affinity) {
        return affinity.terms().stream()
                        .flatMap(term ->
                                Stream.concat(term.labels().stream(), term.fields().stream()))
                        .mapToLong(requirement -> 1 + requirement.values().size() / COMPARISONS)
                        .sum()
                / COMPARISONS;
    }
}
