package dev.holdfast.dryrun;

import dev.holdfast.dryrun.Unanswerable.Cause;
import dev.holdfast.dryrun.advice.Advice;
import dev.holdfast.dryrun.advice.LocalityAdvice;
import dev.holdfast.dryrun.advice.SearchBudget;
import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.drain.DrainTable;
import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.dryrun.locality.Locality;
import dev.holdfast.dryrun.overview.Overview;
import dev.holdfast.dryrun.plan.InClusterPools;
import dev.holdfast.dryrun.plan.Manifests;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.survive.Survive;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.dryrun.waves.Waves;
import dev.holdfast.dryrun.why.Why;
import dev.holdfast.eviction.volume.StorageNode;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.move.check.MoveCheck;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.move.check.ParkCheck;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.facts.DrainConsent;
import dev.holdfast.presets.generate.Init;
import dev.holdfast.presets.recognition.EmbeddedEtcd;
import dev.holdfast.status.StartTrouble;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.Unread;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for all read-only questions about a cluster: what its databases survive, where a
 * pod may run, whether a node may be drained, and what a manifest would do. The command line, the
 * web page and the HTTP API all ask here, so they give the same answer.
 *
 * <p>An instance is about one {@link Situation}, a snapshot of the cluster. No answer is yes while
 * an object that it depends on could not be read. Safe for concurrent use.
 */
public final class Questions {

    private final Situation situation;
    private final long adviceSteps;

    private @Nullable Databases databases;
    private final Map<Evidence, Questions> stricter = new EnumMap<>(Evidence.class);

    /** Creates questions with the usual limit on the search for advice. */
    public Questions(Situation situation) {
        this(situation, SearchBudget.stepsFor(situation.view()));
    }

    /** Creates questions whose answers each try at most so many changes for their advice. */
    public Questions(Situation situation, long adviceSteps) {
        this.adviceSteps = adviceSteps;
        this.situation = situation;
    }

    /**
     * Creates questions about a cluster whose databases the caller has already found, which saves
     * that search.
     *
     * @param databases what {@link Situation#databases} returns for the situation's view
     */
    public static Questions knowing(Situation situation, Databases databases) {
        Questions questions = new Questions(situation);
        questions.databases = databases;
        return questions;
    }

    /** Returns questions whose answers give this cause if not all namespaces were read. */
    public Questions missingPodsBecause(String cause) {
        return about(situation.with(situation.coverage().lackingPodsBecause(cause)));
    }

    /** Returns questions about another snapshot, with the same limit on the search for advice. */
    public Questions about(Situation other) {
        return new Questions(other, adviceSteps);
    }

    /**
     * Returns questions about the cluster after some nodes, pods or copies have changed. The
     * databases are not searched for again.
     */
    public Questions supposing(List<Change> changes) {
        return knowing(situation.with(changes), databases().with(changes));
    }

    public Situation situation() {
        return situation;
    }

    /**
     * Returns questions that answer unknown where a yes would rest on weaker evidence than this.
     */
    public synchronized Questions requiring(Evidence required) {
        return required.compareTo(situation.judging().required()) <= 0
                ? this
                : stricter.computeIfAbsent(required, _ -> about(situation.requiring(required)));
    }

    /** Returns questions for a drain whose user accepts the given risks. */
    public Questions accepting(DrainConsent consent) {
        return consent.equals(situation.judging().consent())
                ? this
                : about(situation.accepting(consent));
    }

    /**
     * Returns the cluster's databases. Each one without a policy gets a policy from its preset, for
     * these answers only.
     */
    public synchronized Databases databases() {
        if (databases == null) {
            databases = situation.databases(situation.view());
        }
        return databases;
    }

    /**
     * Returns which failures the databases survive.
     *
     * @param namespace empty for all namespaces that were read
     * @throws Unanswerable if there is no database
     */
    public Survive survive(String namespace) throws Unanswerable {
        Predicate<String> shown =
                namespace.isEmpty() ? this::shows : key -> key.startsWith(namespace + "/");
        Survive answer =
                Survive.of(shown, databases(), situation.budgets(), situation.now(), budget());
        List<Unread> unread =
                namespace.isEmpty()
                        ? situation.unread()
                        : Unread.about(namespace + "/", situation.unread());
        if (answer.roles().isEmpty() && answer.undescribedWorkloads().isEmpty()) {
            requireComplete(unread);
            throw new Unanswerable(
                    Cause.NOT_FOUND,
                    "there is no database"
                            + (namespace.isEmpty()
                                    ? situation.coverage().where()
                                    : " in namespace " + namespace));
        }
        return answer;
    }

    /**
     * Returns which failures the database of one policy survives. The answer has no roles if there
     * is no such policy.
     *
     * @param policy {@code namespace/name}
     */
    public Survive surviveBy(String policy) {
        return Survive.of(
                policy::equals, databases(), situation.budgets(), situation.now(), budget());
    }

    /** What becomes of every database without each zone and each node. */
    public Overview overview() {
        return Overview.of(databases()).only(this::shows);
    }

    /**
     * Returns, by node name, whether each node may be drained alone. Where lists are missing, the
     * answers are unknown.
     */
    public Map<String, DrainCheck> drainOfEachNode() {
        return DrainCheck.ofNodes(situation, databases(), false);
    }

    /** On which nodes a pod may run, and why not on the others. */
    public Why why(PodName pod) throws Unanswerable {
        return why(pod, Schedulers.State.UNWATCHED);
    }

    /** Returns on which nodes a pod may run, for a caller that knows the state of the scheduler. */
    public Why why(PodName pod, Schedulers.State scheduler) throws Unanswerable {
        requireComplete(Unread.about(pod.toString(), situation.unread()));
        PodState asked = pod(pod);
        Optional<StartTrouble> seen = StartTrouble.of(databases().view(), asked, situation.now());
        return Why.of(
                databases(),
                asked,
                scheduler,
                situation.now(),
                InClusterPools.explain(situation, seen));
    }

    /** What would make failing goals hold, and which members the data can do without. */
    public Advice advise() throws Unanswerable {
        requireComplete(situation.unreadLists());
        return Advice.of(
                        databases().view(),
                        shown().stream().filter(each -> isReadable(each.policy().key())).toList(),
                        situation.now(),
                        budget())
                .about(databases(), this::objections)
                .with(LocalityAdvice.of(locality(_ -> true, _ -> true)));
    }

    /**
     * Returns which pods run on a node with a copy of their volumes.
     *
     * @param namespace empty for all namespaces that were read
     */
    public Locality locality(String namespace) throws Unanswerable {
        return locality(namespace, Integer.MAX_VALUE);
    }

    /** Returns the same list, but searches what helps only for its first rows. */
    public Locality locality(String namespace, int rows) throws Unanswerable {
        return locality(
                key -> namespace.isEmpty() || key.startsWith(namespace + "/"), _ -> true, rows);
    }

    /**
     * Returns which of some pods run on a node with a copy of their volumes.
     *
     * @param chosen tests a pod's {@code namespace/name}
     * @param restarts tests whether a pod would be restarted if that brings it to its data
     */
    public Locality locality(Predicate<String> chosen, Predicate<PodState> restarts)
            throws Unanswerable {
        return locality(chosen, restarts, Integer.MAX_VALUE);
    }

    private Locality locality(Predicate<String> chosen, Predicate<PodState> restarts, int examined)
            throws Unanswerable {
        requireComplete(situation.unreadLists());
        return Locality.of(
                situation.view(),
                this::databases,
                key -> chosen.test(key) && shows(key) && isReadable(key),
                restarts,
                examined,
                situation.now());
    }

    /**
     * Returns a clause for each goal of a role that fails only because of another database, or
     * because of the API server.
     */
    private List<String> objections(PolicyMembers policy, int role) {
        List<Survival.GoalReport> own = Survival.ownGoals(databases().view(), policy, role);
        return Survival.goals(databases().view(), policy, role).stream()
                .filter(goal ->
                        (goal.needed().isPresent() || own.get(goal.index()).result() == Result.HOLD)
                                && goal.result() != Result.HOLD)
                .map(goal -> "`%s`: %s".formatted(goal.goal().text(), Wording.because(false, goal)))
                .toList();
    }

    /** What is doubtful about the policies that people wrote. */
    public Lint findings() {
        return Lint.of(databases(), shown());
    }

    /** Policies for the databases for which nobody wrote one, as YAML. */
    public Init init(Enforcement enforcement) throws Unanswerable {
        requireComplete(situation.unreadLists());
        // A policy lasts for years, and a report for seconds.
        return Init.of(
                situation.withoutReports().view(),
                situation.presets(),
                situation.resources(),
                situation.judging(),
                key -> situation.coverage().shows(key) && isReadable(key),
                enforcement);
    }

    /** Decides whether {@code holdfast move} may restart a member on a better node. */
    public MoveDecision move(PodName pod, MoveDecision.Aim aim) throws Unanswerable {
        requireComplete(unreadAbout(pod));
        ClusterView view = databases().view();
        return new MoveCheck(
                        view,
                        new NodeFit(view),
                        situation.budgets(),
                        situation.now(),
                        situation.everyPod())
                .of(pod(pod), aim);
    }

    /** Decides whether a member may be parked, that is, kept Pending on purpose. */
    public MoveDecision park(PodName pod) throws Unanswerable {
        requireComplete(unreadAbout(pod));
        return ParkCheck.of(databases().view(), situation.budgets(), pod(pod), situation.now());
    }

    /** Whether a pod may be evicted now. */
    public DrainCheck evict(PodName pod) throws Unanswerable {
        PodState asked = pod(pod);
        return checked(
                asked.node().stream().toList(),
                state -> DrainCheck.of(state.situation, state.databases(), asked));
    }

    /** Whether a move may evict a pod of the view of {@link #databases} now. */
    public DrainCheck evictToMove(PodState pod) {
        return checked(
                pod.node().stream().toList(),
                state -> DrainCheck.asAssumed(state.situation, state.databases(), pod));
    }

    /**
     * Returns whether a storage system's pod may be evicted now, which takes the volume copies on
     * its node offline.
     *
     * @param pod the name to use in the answer; the pod need not exist
     */
    public DrainCheck evictStorage(String pod, StorageNode node) throws Unanswerable {
        requireNode(node.name());
        return checked(
                List.of(node.name()),
                state -> DrainCheck.ofStorage(state.situation, state.databases(), pod, node));
    }

    /** Whether a node may be drained now. */
    public DrainCheck drain(String node) throws Unanswerable {
        return drain(List.of(node), false);
    }

    /**
     * Whether some nodes may be drained together now.
     *
     * @param replace whether they never come back, so that the data on their disks is lost
     */
    public DrainCheck drain(List<String> nodes, boolean replace) throws Unanswerable {
        requireNodes(nodes);
        return checked(
                nodes,
                state -> DrainCheck.together(state.situation, state.databases(), nodes, replace));
    }

    private DrainCheck checked(List<String> nodes, Function<Questions, DrainCheck> ask) {
        return new SilentNodeRule(this).applied(ask.apply(this), nodes, ask);
    }

    /** Returns for each node whether it may be drained while all others stay. */
    public DrainTable drainEach(boolean replace) {
        Map<String, DrainCheck> checks =
                new SilentNodeRule(this)
                        .appliedToEach(state ->
                                DrainCheck.ofNodes(state.situation, state.databases(), replace));

        return DrainTable.of(situation.view(), checks, replace);
    }

    /**
     * Splits nodes into as few sets as it can find, so that the nodes of each set may be drained
     * together.
     */
    public Waves waves(WaveOptions options) throws Unanswerable {
        requireNodes(options.nodes());
        List<String> unread = Unread.causes(situation.unreadOfAllNodes());
        return new SilentNodeRule(this)
                .waves(
                        options.nodes(),
                        (state, nodes) ->
                                Waves.of(
                                        state.situation,
                                        state.databases(),
                                        options.of(nodes),
                                        unread));
    }

    /**
     * Where members would run after a change, and what the data would then survive. Equal questions
     * about equal clusters get equal answers.
     *
     * @param applied the objects of {@code spec.apply}, read by the caller, as is {@code
     *     spec.state}
     */
    public PlacementReview.Conclusion plan(Manifests applied, PlacementReview.Spec spec) {
        return PlacementReview.answer(situation, applied, spec);
    }

    private List<PolicyMembers> shown() {
        return Advice.policies(databases().view()).stream()
                .filter(each -> shows(each.policy().key()))
                .toList();
    }

    /**
     * Returns whether answers list a database. The assumed etcd of the control plane is left out
     * unless all namespaces were read, since its pods may be in the others.
     */
    private boolean shows(String key) {
        return situation.coverage().shows(key)
                && (situation.everyPod() || !key.equals(EmbeddedEtcd.ASSUMED));
    }

    /**
     * Advice and policies cannot say "unknown", so they leave out the namespace of an unreadable
     * object.
     */
    private boolean isReadable(String key) {
        return situation.unreadableAbout(key).isEmpty();
    }

    private SearchBudget budget() {
        return SearchBudget.of(adviceSteps);
    }

    /** What could not be read of a pod's namespace, and of the databases that its own needs. */
    private List<Unread> unreadAbout(PodName name) {
        ClusterView view = databases().view();
        @Nullable PodState pod = view.pod(name.namespace(), name.name());
        return pod == null ? Unread.about(name.toString(), view.unread()) : Unread.about(view, pod);
    }

    private PodState pod(PodName name) throws Unanswerable {
        @Nullable PodState pod = databases().view().pod(name.namespace(), name.name());
        if (pod == null) {
            throw new Unanswerable(Cause.NOT_FOUND, "there is no pod " + name + whyNoPod(name));
        }
        return pod;
    }

    /** An OrderedReady StatefulSet creates a pod only while all earlier ones are Ready. */
    private String whyNoPod(PodName name) {
        ClusterView view = situation.view();
        return view.statefulSets(name.namespace()).stream()
                .flatMap(set -> set.awaitedBefore(view, name.name()).stream())
                .findFirst()
                .map(
                        ", because its StatefulSet creates it only once %s is Ready. Repair that pod first: if it waits for the missing member, force a failover as the database's manual says"
                                ::formatted)
                .orElse("");
    }

    private void requireNodes(List<String> nodes) throws Unanswerable {
        if (nodes.isEmpty()) {
            throw new Unanswerable(Cause.NOT_FOUND, "no node is selected");
        }
        for (String node : nodes) {
            requireNode(node);
        }
    }

    private void requireNode(String node) throws Unanswerable {
        if (situation.view().nodeId(node) < 0) {
            throw new Unanswerable(
                    Cause.NOT_FOUND,
                    NodeChoice.noSuch(
                            List.of(node), situation.view(), "a pod is named NAMESPACE/POD"));
        }
    }

    /** Throws if needed objects were not read. For answers that have no way to say "unknown". */
    private static void requireComplete(List<Unread> unread) throws Unanswerable {
        List<String> missing = Unread.causes(unread.stream().filter(Unread::needed).toList());
        if (!missing.isEmpty()) {
            throw new Unanswerable(
                    Cause.UNREAD, String.join(", ", missing) + ", so the result could be wrong");
        }
    }
}
