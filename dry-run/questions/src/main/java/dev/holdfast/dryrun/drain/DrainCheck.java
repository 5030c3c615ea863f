package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.eviction.volume.StorageNode;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.discovery.ReportUse;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Unread;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code holdfast drain-check}: whether a pod may be evicted, or some nodes drained,
 * without endangering data.
 *
 * @param subject what was asked about
 * @param answer the verdict, with its reasons and warnings
 * @param outcomes what becomes of the evicted pods; absent for a pod, or if this was not checked.
 *     They do not change the answer, because the data is safe without them
 * @param budgets the PodDisruptionBudgets that would hold up the evictions. For nodes, one that
 *     would do so for ever is among the reasons of the answer
 * @param notes what to know besides: assumptions, and which pods a node has
 * @param findings the warnings about the policies that were used
 * @param evidence how well Holdfast knows what the databases need, for the least known of them:
 *     assumed from a preset, declared in a policy, or reported by the database. Absent if no
 *     database is concerned
 * @param annotations commands with which a user can tell Holdfast what an unrecognized workload
 *     needs
 * @param reports the DataReports about the databases concerned
 * @param unasked what the answer assumes because no reporter asks a database, and how to set one up
 * @param replaced the copies of volumes that go with the nodes; absent unless they are replaced
 * @param asides the notes about databases that allow the drain, which only {@code --verbose} prints
 */
public record DrainCheck(
        Subject subject,
        EvictionAnswer answer,
        Optional<DrainOutcomes> outcomes,
        List<BudgetHold> budgets,
        List<String> notes,
        Lint findings,
        Optional<Evidence> evidence,
        List<String> annotations,
        List<ReportUse> reports,
        Optional<String> unasked,
        Optional<ReplacedCopies> replaced,
        Set<String> asides) {
    /** The most nodes for which a warning spells out a whole command. */
    private static final int MOST_IN_COMMAND = 5;

    /** Creates an answer without evidence, which {@link DrainEvidence} adds. */
    public DrainCheck(
            Subject subject,
            EvictionAnswer answer,
            Optional<DrainOutcomes> outcomes,
            List<BudgetHold> budgets,
            List<String> notes,
            Lint findings) {
        this(
                subject,
                answer,
                outcomes,
                budgets,
                notes,
                findings,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Set.of());
    }

    /** Returns this answer with the copies that go with its nodes. */
    DrainCheck with(Optional<ReplacedCopies> copies) {
        return new DrainCheck(
                subject,
                answer,
                outcomes,
                budgets,
                notes,
                findings,
                evidence,
                annotations,
                reports,
                unasked,
                copies,
                asides);
    }

    /** Returns this answer with a further objection. */
    public DrainCheck and(EvictionAnswer other) {
        return new DrainCheck(
                subject,
                answer.and(other),
                outcomes,
                budgets,
                notes,
                findings,
                evidence,
                annotations,
                reports,
                unasked,
                replaced,
                asides);
    }

    public DrainCheck {

        budgets = List.copyOf(budgets);
        notes = List.copyOf(notes);
    }

    /**
     * A pod, or nodes that go together.
     *
     * @param names sorted; of a pod {@code namespace/name}
     */
    public record Subject(Kind kind, List<String> names) {

        public Subject {
            names = List.copyOf(names);
        }

        /** Creates the subject for one pod or node. */
        public Subject(Kind kind, String name) {
            this(kind, List.of(name));
        }

        /** Returns the names in short form, for a sentence. */
        public String name() {
            return NodeNames.of(names);
        }
    }

    /** What the question asks to take away. */
    public enum Kind {
        /** May be evicted. */
        POD("evicted"),
        /** May be drained. */
        NODE("drained"),

        /** May be drained, and never come back. */
        REPLACED_NODE("replaced");

        final String verb;

        Kind(String verb) {
            this.verb = verb;
        }
    }

    /**
     * Returns whether a pod may be evicted now. An emergency annotation on the pod counts, as it
     * does for the eviction webhook.
     *
     * @param databases the databases of the situation's view
     */
    public static DrainCheck of(Situation situation, Databases databases, PodState pod) {
        return asAssumed(situation, databases, pod)
                .unless(
                        new UnreadMembers(databases.view(), situation.now())
                                .of(List.of(pod), List.of(), false));
    }

    /** A no needs no further doubt. */
    private DrainCheck unless(EvictionAnswer doubt) {
        return answer.allowed() ? and(doubt) : this;
    }

    /**
     * Works like {@link #of}, but trusts the assumed values of settings that were not read, as
     * moves do.
     */
    public static DrainCheck asAssumed(Situation situation, Databases databases, PodState pod) {
        ClusterView view = databases.view();

        DrainCheck check =
                new DrainCheck(
                        new Subject(Kind.POD, pod.key()),
                        withExemption(view, pod, situation.now()),
                        Optional.empty(),
                        new BudgetHolds(situation, databases).of(List.of(pod)),
                        Stream.of(
                                        KeptNodes.note(view, pod, situation.now()).stream(),
                                        databases.assumed(pod).stream(),
                                        DataVolume.assumptions(view, List.of(pod)).stream(),
                                        unreadBudgets(situation).stream())
                                .flatMap(notes -> notes)
                                .toList(),
                        Lint.of(databases, pod));
        return new DrainEvidence(databases, situation.now()).of(check, List.of(pod), List.of());
    }

    /** Judges an eviction in a drain. The pod's {@link Exemption} overrules what was read. */
    private static EvictionAnswer withExemption(ClusterView view, PodState pod, Instant now) {
        EvictionAnswer answer = Eviction.of(view, pod, PodAction.EVICT, now);
        return Exemption.holdsFor(pod, now) && Unread.about(view, pod).isEmpty()
                ? Exemption.overruling(answer)
                : answer;
    }

    /**
     * Whether a node may be drained now: all its members of databases at the same time, and the
     * copies of all volumes there. Pods with volumes that nobody knows make it unknown.
     */
    public static DrainCheck ofNode(Situation situation, Databases databases, String node) {
        return together(situation, databases, List.of(node), false);
    }

    /**
     * Returns whether some nodes may be drained at the same time.
     *
     * @param replace whether they never come back, so that the data on their disks is lost
     */
    public static DrainCheck together(
            Situation situation, Databases databases, List<String> nodes, boolean replace) {
        return new NodeChecks(situation, databases, replace)
                .together(nodes.stream().distinct().sorted().toList());
    }

    /** Returns, by node name, whether each node may be drained while all others stay. */
    public static Map<String, DrainCheck> ofNodes(
            Situation situation, Databases databases, boolean replace) {
        return new NodeChecks(situation, databases, replace).all();
    }

    /**
     * Returns whether a storage system's pod may be evicted now, which takes the volume copies on
     * its node offline.
     *
     * @param pod the name to use in the answer; the pod need not exist
     */
    public static DrainCheck ofStorage(
            Situation situation, Databases databases, String pod, StorageNode node) {
        ClusterView view = databases.view();
        int slash = pod.indexOf('/');
        @Nullable PodState known =
                slash < 0 ? null : view.pod(pod.substring(0, slash), pod.substring(slash + 1));
        StorageDrain copies = StorageDrain.ofEverything(view);
        DrainCheck check =
                new DrainCheck(
                        new Subject(Kind.POD, pod),
                        copies.ofPod(node, situation.now())
                                .and(
                                        new UnknownNodes(situation, databases)
                                                .of(List.of(node.name()))),
                        Optional.empty(),
                        new BudgetHolds(situation, databases)
                                .of(known == null ? List.of() : List.of(known)),
                        unreadBudgets(situation).stream().toList(),
                        Lint.of(databases));
        return new DrainEvidence(databases, situation.now())
                .of(check, List.of(), copies.neededBy(node.name()))
                .unless(
                        new UnreadMembers(view, situation.now())
                                .of(List.of(), copies.neededBy(node.name()), false));
    }

    /** Returns a note if PodDisruptionBudgets could not be read. */
    public static Optional<String> unreadBudgets(Situation situation) {
        return situation
                .budgets()
                .unread()
                .map(
                        "A PodDisruptionBudget that was not read may block an eviction: %s."
                                ::formatted);
    }

    /**
     * Returns the answer in the type that all commands share, where {@code HOLD} is yes and {@code
     * FAIL} is no.
     */
    public PolicyStatus.Result verdict() {
        return switch (answer.result()) {
            case ALLOWED -> PolicyStatus.Result.HOLD;
            case REFUSED -> PolicyStatus.Result.FAIL;
            case UNKNOWN, NO_POLICY -> PolicyStatus.Result.UNKNOWN;
        };
    }

    /**
     * What to know besides a yes: what stops or is lost, who stays down, and what a budget holds
     * up.
     */
    public List<String> warnings() {
        return Stream.concat(
                        warningsAboutData().stream(),
                        inTheWay().stream().map(BudgetHold::textWithRemedy))
                .toList();
    }

    /**
     * Returns the budgets to warn about. A budget that an operator removes after a cordon is no
     * obstacle to a drain, but is to a single eviction. One that refuses a drain is a reason.
     */
    List<BudgetHold> inTheWay() {
        return budgets.stream()
                .filter(hold ->
                        subject.kind() == Kind.POD || !(hold.isLifted() || hold.isEndless()))
                .toList();
    }

    /** Returns the members that would find no other node, unless that was not checked. */
    public Optional<List<String>> stranded() {
        return outcomes.map(DrainOutcomes::stranded);
    }

    /**
     * Returns the warnings about outages and about pods that do not simply start elsewhere, without
     * those about budgets.
     */
    List<String> warningsAboutData() {
        List<String> warnings = new ArrayList<>(answer.warnings());
        if (outcomes.isEmpty() && subject.kind() != Kind.POD) {
            warnings.add(
                    "whether its members get another node was not checked; " + plan() + " says");
        }
        outcomes.map(DrainOutcomes::warnings).ifPresent(warnings::addAll);
        return warnings;
    }

    /** The command that says where the members go. */
    private String plan() {
        if (subject.names().size() > MOST_IN_COMMAND) {
            return "holdfast plan, with --drain for each node,";
        }
        List<String> words = new ArrayList<>(List.of("holdfast", "plan"));
        subject.names().forEach(node -> words.addAll(List.of("--drain", node)));
        return ShellCommand.of(words.toArray(String[]::new));
    }
}
