package dev.holdfast.dryrun.drain;

import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.placement.member.JoiningMember;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.vendor.all.StorageOperators;
import dev.holdfast.reason.BudgetRemedy;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.MemberHistory;
import dev.holdfast.replica.RoleHealth;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.database.BudgetCondition;
import dev.holdfast.view.storage.StorageHabit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts whether an operator will remove or relax its own PodDisruptionBudget during a drain.
 * CloudNativePG, for example, keeps a budget that never allows the eviction of the primary. Once
 * the primary's node is cordoned, it switches over to a standby, and the budget no longer selects
 * the old pod. So such a budget blocks a drain only if there is no standby.
 *
 * <p>The conditions come from presets and storage profiles. Not thread-safe.
 */
public final class OperatorBudgets {
    private final Databases databases;
    private final ClusterView view;

    private final StorageBudgets storage;

    /**
     * The conditions under which an operator lets one pod go that its budget protects.
     *
     * @param system the name of the database or storage system, for messages
     * @param needs what must hold first
     * @param wholeNode whether all pods of one node may then go at once
     * @param others the other members of the pod's database
     */
    public record Rule(
            String system, List<BudgetCondition> needs, boolean wholeNode, List<PodState> others) {}

    /**
     * What an operator will do about a budget that allows no eviction.
     *
     * @param unless why it does not lift the budget after a cordon, as a clause; absent if it does
     * @param further the other causes that keep the budget, where they need another remedy
     */
    public record Outlook(Optional<String> unless, Remedy remedy, List<Outlook> further) {
        private static final Outlook LIFTS =
                new Outlook(Optional.empty(), new BudgetRemedy.AwaitOperator(), List.of());

        Outlook(String unless, Remedy remedy) {
            this(Optional.of(unless), remedy, List.of());
        }

        /** Joins causes of which each keeps the budget by itself. */
        static Optional<Outlook> ofAll(Stream<Outlook> causes) {
            Set<Remedy> remedies = new HashSet<>();
            List<Outlook> all = causes.filter(cause -> remedies.add(cause.remedy)).toList();
            return all.stream()
                    .findFirst()
                    .map(first ->
                            new Outlook(first.unless, first.remedy, all.subList(1, all.size())));
        }
    }

    public OperatorBudgets(Databases databases) {
        this.databases = databases;
        this.view = databases.view();
        this.storage = new StorageBudgets(view);
    }

    /**
     * Returns the conditions for a pod and its budget, or empty if no operator is known to remove
     * that budget.
     */
    public Optional<Rule> rule(PodState pod, DisruptionBudget budget) {
        for (StorageSystemState system : view.storageSystems()) {
            if (system.budgets()
                    .filter(kept ->
                            pod.key().startsWith(kept.prefix()) && isOfStorage(budget, kept))
                    .isPresent()) {
                return Optional.of(
                        new Rule(system.name(), system.budgets().get().needs(), false, List.of()));
            }
        }
        Optional<String> keeper = keeperOfNodeBudget(pod, budget);
        if (keeper.isPresent()) {
            return Optional.of(new Rule(keeper.get(), List.of(), false, List.of()));
        }
        if (DrainedPods.migrates(view, pod) && budget.name().startsWith("kubevirt-")) {
            return Optional.of(new Rule("KubeVirt", List.of(), false, List.of()));
        }
        return databases
                .operators()
                .lift(pod, budget)
                .map(lift -> {
                    RecognisedDatabase database =
                            databases.operators().databaseOf(pod).orElseThrow();
                    return new Rule(
                            database.preset().database(),
                            lift.needs(),
                            lift.wholeNode(),
                            database.pods().stream()
                                    .filter(other -> !other.name().equals(pod.name()))
                                    .toList());
                });
    }

    private boolean isOfStorage(DisruptionBudget budget, StorageSystemState.Budgets kept) {
        return budget.key().startsWith(kept.prefix())
                || (budget.owned() && budget.count(view).expected() == 1);
    }

    private static Optional<String> keeperOfNodeBudget(PodState pod, DisruptionBudget budget) {
        return StorageOperators.first(it -> it.keeperOfNodeBudget(pod, budget));
    }

    /**
     * Returns whether such budgets may be removed for only one node at a time. If all copies must
     * move away from a node, they may need any other node.
     */
    public boolean takesTurns(PodState pod, DisruptionBudget budget) {
        return keeperOfNodeBudget(pod, budget).isPresent()
                || view.storageSystems().stream()
                        .flatMap(system -> system.hosts().stream())
                        .anyMatch(hosts ->
                                hosts.has(pod) && hosts.habits().contains(StorageHabit.MOVES_ALL));
    }

    /**
     * Returns what to do about a budget that an operator owns. An edit would be undone, so it must
     * be changed in the operator's resource.
     */
    Remedy insteadOfEdit(PodState pod, DisruptionBudget budget) {
        return databases
                .operators()
                .off(pod)
                .filter(_ -> rule(pod, budget).isEmpty())
                .<Remedy>map(off ->
                        new Remedy.InWords(
                                (budget.owned()
                                                ? "its operator does not lift this PDB; if the database can do without it, "
                                                : "if you wrote this PDB, let it allow an eviction; otherwise ")
                                        + off))
                .orElse(new BudgetRemedy.LeaveToOperator());
    }

    public StorageBudgets storage() {
        return storage;
    }

    /**
     * Predicts what the operator does once the nodes of a drain are cordoned.
     *
     * @param going tests the names of these nodes
     * @param waits tests whether a pod stays down until its node is back
     */
    Outlook outlook(Rule rule, PodState pod, Predicate<String> going, Predicate<PodState> waits) {
        if (DrainedPods.migrates(view, pod) && waits.test(pod)) {
            return new Outlook(
                    "no other node can take its machine",
                    new Remedy.InWords(
                            "add a node that "
                                    + pod.key()
                                    + " can run on, or free up CPU and memory on one"));
        }
        return rule.needs.stream()
                .flatMap(condition ->
                        (switch (condition) {
                                    case Standby -> withoutStandby(rule, pod, going);
                                    case AllMembers -> withMembersDown(rule, going, waits);
                                    case OtherCopies ->
                                            storage.blockedByCopies(
                                                    rule.system, pod.node().orElseThrow(), going);
                                    case Recovery ->
                                            Optional.of(
                                                    new Outlook(
                                                            rule.system + " has not recovered",
                                                            new BudgetRemedy.AwaitRecovery(
                                                                    rule.system)));
                                })
                                .stream())
                .findFirst()
                .or(() -> storage.blockedByDeadNode(pod))
                .or(() -> storage.blockedByAttachment(pod))
                .orElse(Outlook.LIFTS);
    }

    /**
     * Checks that a primary has a Ready standby on a node that stays, to which its operator can
     * switch over.
     */
    private Optional<Outlook> withoutStandby(Rule rule, PodState pod, Predicate<String> going) {
        if (rule.others.isEmpty()) {
            List<PodState> ended = MemberHistory.endedSiblings(view, pod);
            if (!ended.isEmpty()) {
                return Optional.of(down(ended));
            }
            List<String> joining =
                    view.policiesOf(pod).stream()
                            .flatMap(policy -> JoiningMember.of(view, policy).stream())
                            .map(JoiningMember::name)
                            .toList();
            if (!joining.isEmpty()) {
                return Optional.of(
                        new Outlook(
                                "its only standby is still joining",
                                new Remedy.WaitForMembers(joining)));
            }
            return Optional.of(
                    new Outlook(
                            "it has no standby to switch over to",
                            new Remedy.InWords(
                                    "add a standby"
                                            + databases
                                                    .operators()
                                                    .off(pod)
                                                    .map(", or "::concat)
                                                    .orElse(""))));
        }
        List<PodState> serving = rule.others.stream().filter(this::serves).toList();
        if (serving.isEmpty()) {
            return Optional.of(down(rule.others));
        }
        List<String> nodes =
                serving.stream().flatMap(other -> other.node().stream()).distinct().toList();
        if (nodes.stream().anyMatch(node -> storage.isSchedulable(node) && !going.test(node))) {
            return Optional.empty();
        }
        // A standby on the same node is evicted, and takes over once it runs elsewhere.
        if (nodes.contains(pod.node().orElseThrow())) {
            return Optional.empty();
        }
        return Optional.of(
                new Outlook(
                        "its standbys are on "
                                + Wording.names(nodes)
                                + ", and none takes over on a cordoned node",
                        nodes.stream()
                                .filter(going.negate())
                                .findFirst()
                                .<Remedy>map(Remedy.Uncordon::new)
                                .orElse(
                                        new Remedy.InWords(
                                                "drain these nodes one after the other"))));
    }

    /**
     * Checks that all other members are up, and stay up during the drain. Some operators switch
     * over only then.
     */
    private Optional<Outlook> withMembersDown(
            Rule rule, Predicate<String> going, Predicate<PodState> waits) {
        List<PodState> down = rule.others.stream().filter(other -> !serves(other)).toList();
        if (!down.isEmpty()) {
            return Optional.of(down(down));
        }
        return rule.others.stream()
                .filter(other -> other.node().filter(going).isPresent() && waits.test(other))
                .findFirst()
                .map(other ->
                        new Outlook(
                                other.name() + " would be down, too",
                                new Remedy.InWords(
                                        "move " + other.name() + " to another node first")));
    }

    private static Outlook down(List<PodState> members) {
        List<String> names = members.stream().map(PodState::name).toList();
        return new Outlook(
                Wording.names(names)
                        + (names.size() == 1 ? " is" : " are")
                        + " down, so it does not switch over",
                new Remedy.WaitForMembers(names));
    }

    private boolean serves(PodState member) {
        @Nullable PodState pod = view.pod(member.namespace(), member.name());
        return pod != null
                && pod.ready()
                && !pod.terminating()
                && RoleHealth.isHealthy(view, pod)
                && pod.node().map(view::node).filter(NodeState::ready).isPresent();
    }
}
