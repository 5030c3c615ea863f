package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.Harm.Promise.ADVICE_ADDS_COPIES;
import static dev.holdfast.app.stories.Harm.Promise.ADVICE_HELPS;
import static dev.holdfast.app.stories.Harm.Promise.ADVICE_WARNS;
import static dev.holdfast.app.stories.Harm.Promise.MAY_STOP;
import static dev.holdfast.app.stories.Harm.Promise.POLICY_GOES;
import static dev.holdfast.app.stories.World.NAMESPACE;
import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.advice.AdviceStep;
import dev.holdfast.dryrun.advice.Suggestion;
import dev.holdfast.dryrun.survive.Survive;
import dev.holdfast.dryrun.waves.DrainPlan;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.dryrun.waves.Waves;
import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.guard.Restarts;
import dev.holdfast.guard.ScaleDowns;
import dev.holdfast.guard.Verdict;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.Survival;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Does the steps of a story to a world, as people and failures would. */
final class Life {
    private static final EvictionCaller OPERATOR =
            new EvictionCaller("operator", Set.of("operator"));
    private static final EvictionCaller CONTROLLER =
            new EvictionCaller(EvictionCaller.STATEFULSET_CONTROLLER, Set.of());

    enum Kind {
        SCALE,
        ROLL,
        CORDON,
        CORDON_ZONE,
        FILL_ZONE,
        DRAIN,
        DRAIN_ZONE,
        LOSE,
        LOSE_ZONE,
        /** The pods of the lost nodes are deleted, so that they can start elsewhere. */
        FENCE,
        /** A node goes for good with its disks, and a new one comes. */
        REPLACE,
        HEAL,
        HEAL_ALL,
        /** Longer than {@code maxWait}. */
        WAIT,
        STOP,
        START,
        /** The database is deleted, and made again. */
        DELETE,
        FOLLOW_ADVICE,

        /** Only for a database that has {@link Troubles}. */
        TROUBLE,
        /** This one and the next three are only for replicated disks. */
        KILL_COPIES,
        LOSE_DISK,
        /** Longhorn is asked to move all copies from a node. */
        MOVE_COPIES,
        /** Rebuilds begin, or end. */
        REBUILD,

        /** This one and the rest are only for endangered disks. Volumes are no longer new. */
        WAIT_A_DAY,
        /** Some members get new pods, which do not turn Ready until all is healed. */
        HANG,
        /** The nodes of some members die. */
        LOSE_NODES,
        /** The lost nodes get the taint out-of-service, which deletes their pods. */
        DECLARE_DEAD,
        /** The nodes of some members are being deleted. They are gone when all is healed. */
        DELETE_NODES,
        /** The claims of some members are being deleted. Each goes with its pod. */
        DELETE_CLAIMS,
        /** Some members lose their claims and pods, and start on new volumes. */
        EMPTY,
        /** Each StatefulSet runs with one pod for a while. The others return, and hang. */
        SHRINK_AND_GROW,
        /** The database is deleted with its claims, and installed again on its retained disks. */
        REINSTALL,
        /** Another tool wipes the nodes of some members, and they join again under their names. */
        INSTALL_NODES,
        /** Only for {@link Changes}: cluster-autoscaler tries to remove one or two nodes. */
        AUTOSCALE
    }

    /** Its number picks the node, the size and so on, so that it fits into any story. */
    record Step(Kind kind, int number) {}

    private final World world;
    private final Promises promises;
    private final LastWrites lastWrites;
    private final List<Database.Part> parts;

    /** The sizes of the StatefulSets while they are stopped. */
    private final Map<String, Integer> stopped = new TreeMap<>();

    /** The objects of the last check, and its time. */
    private Set<Object> checked = Set.of();

    private Instant checkedAt = Instant.EPOCH;

    /** What has happened, for people. */
    final List<String> log = new ArrayList<>();

    Life(World.Setting setting) {
        this.world = new World(setting);
        this.promises = new Promises(world);
        this.lastWrites = new LastWrites(world);
        this.parts = setting.database().parts();
    }

    World world() {
        return world;
    }

    private static <T> T pick(List<T> all, int number) {
        return all.get(number % all.size());
    }

    void create(int number) throws IOException, Unanswerable {
        Random random = new Random(number);
        for (Database.Part part : parts) {
            world.create(part, pick(part.sizes(), random.nextInt(1000)));
            log.add("create " + part.name() + " with " + world.set(part.name()).replicas());
        }
        settleAndCheck(Optional.of(new Laws(world, random)));
    }

    void returnToSafety() throws IOException {
        new ReturnToSafety(world, log).check();
    }

    private void settleAndCheck(Optional<Laws> laws) throws IOException, Unanswerable {
        world.settle();
        world.findFacts();
        if (world.setting.disks().areEndangered()) {
            lastWrites.writeAndCheck();
            return;
        }
        // A third of the steps change nothing, and the checks are most of a story's work.
        Set<Object> objects = world.objects();
        if (!objects.equals(checked)
                || world.now().isAfter(checkedAt.plusSeconds(World.MAX_WAIT))) {
            promises.afterStep();
            checked = objects;
            checkedAt = world.now();
        }
        if (laws.isPresent()) {
            laws.get().check();
        }
    }

    void take(Step step) throws IOException, Unanswerable {
        world.pass(40);
        NodeState node = pick(world.nodes(), step.number);
        List<NodeState> nodes =
                step.kind.name().endsWith("_ZONE")
                        ? world.nodes().stream()
                                .filter(other -> other.name().charAt(0) == node.name().charAt(0))
                                .toList()
                        : List.of(node);
        Optional<ReplicatedDisks> disks =
                world.storage.filter(_ -> !node.name().equals(ReplicatedDisks.BARE));
        log.add(
                step.kind
                        + switch (step.kind) {
                            case CORDON,
                                    CORDON_ZONE,
                                    FILL_ZONE,
                                    DRAIN,
                                    DRAIN_ZONE,
                                    LOSE,
                                    LOSE_ZONE,
                                    REPLACE,
                                    KILL_COPIES,
                                    LOSE_DISK,
                                    MOVE_COPIES,
                                    HEAL ->
                                    " " + nodes.stream().map(NodeState::name).toList();
                            default -> "";
                        });
        switch (step.kind) {
            case SCALE -> scale(pick(parts, step.number), step.number / parts.size());
            case ROLL -> roll(world.set(pick(parts, step.number).name()));
            case CORDON, CORDON_ZONE -> nodes.forEach(this::cordon);
            case FILL_ZONE -> nodes.forEach(world::fill);
            case DRAIN, DRAIN_ZONE -> drain(nodes);
            case LOSE, LOSE_ZONE -> nodes.forEach(this::lose);
            case FENCE -> fence();
            case REPLACE -> replace(node);
            case HEAL -> world.heal(node.name());
            case HEAL_ALL -> {
                world.nodes().stream().filter(NodeState::terminating).forEach(this::replace);
                world.hanging.clear();
                world.nodes().forEach(it -> world.heal(it.name()));
                world.troubles.end();
                if (world.storage.isPresent()) {
                    rebuildAll(world.storage.get());
                }
            }
            case TROUBLE -> {
                world.troubles.begin(step.number);
                world.findFacts();
            }
            case WAIT -> world.pass(World.MAX_WAIT + 60);
            case KILL_COPIES ->
                    disks.ifPresent(on ->
                            on.model
                                    .volumes()
                                    .forEach(volume -> on.model.kill(volume, node.name())));
            case LOSE_DISK -> disks.ifPresent(on -> on.model.loseDisk(node.name()));
            case MOVE_COPIES -> disks.ifPresent(on -> on.empty(node.name()));
            case REBUILD -> world.storage.orElseThrow().model.rebuild();
            case STOP -> stop();
            case START -> start();
            case DELETE -> delete(step.number);
            case FOLLOW_ADVICE -> followAdvice(step.number);
            case WAIT_A_DAY -> world.pass(25 * 60 * 60);
            case HANG -> some(step.number).forEach(this::hang);
            case LOSE_NODES -> nodesOf(some(step.number)).forEach(this::lose);
            case DECLARE_DEAD -> {
                lostNodes().forEach(world::declareOutOfService);
                fence();
            }
            case DELETE_NODES -> nodesOf(some(step.number)).forEach(world::beginToDelete);
            case DELETE_CLAIMS -> some(step.number).forEach(this::deleteClaim);
            case EMPTY -> some(step.number).forEach(this::empty);
            case SHRINK_AND_GROW -> shrinkAndGrow();
            case REINSTALL -> reinstall(step.number);
            case INSTALL_NODES -> nodesOf(some(step.number)).forEach(this::install);
            case AUTOSCALE -> new Autoscaler(world, log).removeNodes(step.number);
        }
        settleAndCheck(
                Optional.of(new Laws(world, new Random(step.number)))
                        .filter(_ -> step.number % 6 == 1));
    }

    /** The bits of a step's number pick the pods. */
    private List<PodState> some(int number) {
        List<PodState> pods = world.pods();
        List<PodState> some =
                IntStream.range(0, pods.size())
                        .filter(i -> ((number >> i) & 1) == 1)
                        .mapToObj(pods::get)
                        .toList();
        log.add("  " + some.stream().map(PodState::name).toList());
        return some;
    }

    // --- nodes

    private void cordon(NodeState node) {
        world.put(
                new Change.NodePut(
                        node.schedulable() ? node.cordonedAt(world.now().getEpochSecond()) : node));
    }

    private void drain(List<NodeState> nodes) throws IOException {
        nodes.forEach(this::cordon);
        for (NodeState node : nodes) {
            for (PodState pod : node.ready() ? world.podsOn(node) : List.<PodState>of()) {
                evict(pod);
            }
            if (node.ready() && world.storage.isPresent()) {
                evictManager(world.storage.get(), node);
            }
        }
    }

    /**
     * As kubectl drain does, with every database judged as enforced: each pod is tried again until
     * it goes.
     */
    void emptyFullestNode() throws IOException, Unanswerable {
        world.pass(40);
        NodeState node =
                Collections.max(
                        world.nodes(), Comparator.comparingInt(each -> world.podsOn(each).size()));
        log.add("kubectl drain " + node.name());
        if (!node.ready() || !world.pods().stream().allMatch(PodState::ready)) {
            return;
        }
        Questions before = world.questions(world.view());
        Waves waves = before.waves(new WaveOptions(List.of(node.name()), 1, false));
        if (!waves.waves().isEmpty()) {
            return;
        }
        DrainPlan plan =
                DrainPlan.of(before.situation(), before.databases(), waves.options(), true);
        cordon(node);
        for (int round = world.podsOn(node).size(); round > 0; round--) {
            for (PodState pod : world.podsOn(node)) {
                if (world.questions(world.view())
                                .evict(new PodName(NAMESPACE, pod.name()))
                                .answer()
                                .allowed()
                        && evict(pod)) {
                    world.settle();
                    world.pass(40);
                    world.findFacts();
                }
            }
        }
        // kubectl leaves evicted members down, while holdfast drain waits until they are back.
        if (world.podsOn(node).isEmpty()
                && world.pods().stream().allMatch(PodState::ready)
                && promises.allWorks()
                && world.questions(world.view()).drain(node.name()).answer().allowed()) {
            world.check(
                    !plan.waves().waves().isEmpty(),
                    Harm.Promise.EMPTIED,
                    "kubectl has emptied %s safely, and holdfast drain would not: %s",
                    node.name(),
                    waves.blocked());
        }
    }

    /** Holdfast sees what that does only after the step, as when two nodes are drained at once. */
    private void evictManager(ReplicatedDisks disks, NodeState node) throws IOException {
        PodState manager = disks.manager(node.name()).orElse(null);
        if (manager == null || disks.model.keepsBudget(node.name())) {
            return;
        }
        Verdict verdict =
                World.decided(
                        world.guard.evict(
                                world.view(), manager.namespace(), manager.name(), "", false));
        log.add(
                "  "
                        + manager.name()
                        + (verdict instanceof Verdict.Refused ? " may not go" : " goes"));
        if (!(verdict instanceof Verdict.Refused)) {
            new StoragePromises(world, disks).beforeManagerGoes(node.name());
            disks.stopManager(node.name());
        }
    }

    private void rebuildAll(ReplicatedDisks disks) throws IOException {
        disks.repair();
        world.settle();
        for (int i = 0; i < 2 * world.setting.copies(); i++) {
            disks.model.rebuild();
        }
    }

    private boolean evict(PodState pod) throws IOException {
        if (GuardedRoles.enforcing(world.view(), pod).isEmpty()) {
            // A warning reads no ledger, so it knows only what Longhorn has said.
            world.storage.ifPresent(ReplicatedDisks::reconcile);
        }
        return goes(
                pod,
                World.decided(world.guard.evict(world.view(), NAMESPACE, pod.name(), "", false)),
                false);
    }

    private boolean goes(PodState pod, Verdict verdict, boolean restarts) {
        boolean goes = !(verdict instanceof Verdict.Refused);
        log.add("  " + pod.name() + (goes ? " goes" : " may not go"));
        if (goes) {
            promises.safeWithout(pod, verdict, restarts);
            world.delete(pod);
        }
        return goes;
    }

    private void lose(NodeState node) {
        if (node.ready()) {
            world.put(new Change.NodePut(node.notReady(world.now().getEpochSecond())));
            world.podsOn(node)
                    .forEach(pod ->
                            world.put(
                                    new Change.PodPut(
                                            pod.with(fields -> {
                                                fields.unreadySince =
                                                        fields.ready
                                                                ? world.now().getEpochSecond()
                                                                : fields.unreadySince;
                                                fields.ready = false;
                                            }))));
        }
    }

    private List<NodeState> lostNodes() {
        return world.nodes().stream().filter(node -> !node.ready()).toList();
    }

    private void fence() {
        lostNodes().forEach(node -> world.podsOn(node).forEach(world::delete));
    }

    private List<NodeState> nodesOf(List<PodState> pods) {
        Set<String> names = PodState.nodesOf(pods);
        return world.nodes().stream().filter(node -> names.contains(node.name())).toList();
    }

    private void replace(NodeState node) {
        world.podsOn(node).forEach(world::delete);
        world.put(new Change.NodeGone(node.name()));
        world.heal(node.name() + "n");
    }

    /** The claims and volumes of its members stay, and now name empty directories. */
    private void install(NodeState node) {
        world.podsOn(node).forEach(world::delete);
        world.put(new Change.NodeGone(node.name()));
        world.heal(node.name());
    }

    // --- the database

    private void scale(Database.Part part, int number) throws IOException {
        if (stopped.isEmpty()) {
            scale(part.name(), pick(part.sizes(), number));
        }
    }

    private void scale(String name, int replicas) throws IOException {
        StatefulSetState scaled = world.set(name).withReplicas(replicas);
        Verdict verdict = judge(scaled, EvictionCaller.PERSON);
        log.add(
                "  %s to %d%s"
                        .formatted(
                                name,
                                replicas,
                                verdict instanceof Verdict.Refused ? " is refused" : ""));
        if (verdict instanceof Verdict.Refused) {
            return;
        }
        promises.safeAfter(scaled);
        world.put(new Change.StatefulSetPut(scaled));
        world.members.values().removeIf(scaled::scalesAway);
    }

    private Verdict judge(StatefulSetState scaled, EvictionCaller caller) throws IOException {
        return new ScaleDowns(world.api, world.api)
                .judge(world.view(), NAMESPACE, scaled.name(), _ -> scaled, caller, world.now());
    }

    private void roll(StatefulSetState set) throws IOException {
        Restarts restarts = new Restarts(world.guard, world.api, world.api, _ -> {});
        for (int i = set.replicas() - 1; i >= 0; i--) {
            PodState pod = world.view().pod(NAMESPACE, set.pod(i).name());
            if (pod == null
                    || !pod.ready()
                    || !goes(
                            pod,
                            World.decided(
                                    restarts.judge(
                                            world.view(),
                                            NAMESPACE,
                                            pod.name(),
                                            CONTROLLER,
                                            false)),
                            true)) {
                return;
            }
            world.settle();
            if (!world.pods().stream().filter(set::owns).allMatch(PodState::ready)) {
                return;
            }
        }
    }

    private void stop() throws IOException {
        for (Database.Part part : parts) {
            StatefulSetState set = world.set(part.name());
            stopped.putIfAbsent(set.name(), set.replicas());
            Verdict verdict = judge(set.withReplicas(0), OPERATOR);
            world.check(
                    !(verdict instanceof Verdict.Refused),
                    MAY_STOP,
                    "%s may not stop: %s",
                    set.name(),
                    verdict);
            world.put(new Change.StatefulSetPut(set.withReplicas(0)));
        }
    }

    private void start() {
        stopped.forEach((name, replicas) ->
                world.put(new Change.StatefulSetPut(world.set(name).withReplicas(replicas))));
        stopped.clear();
    }

    /** Half of the time its claims stay, as after {@code helm uninstall}. */
    private void delete(int number) throws IOException, Unanswerable {
        parts.forEach(part -> world.put(new Change.StatefulSetGone(NAMESPACE, part.name())));
        world.pods().forEach(world::delete);
        if (number % 2 == 0) {
            log.add("  with its PVCs");
            world.view()
                    .claims(NAMESPACE)
                    .forEach(claim -> world.put(new Change.ClaimGone(NAMESPACE, claim.name())));
        }
        world.members.clear();
        stopped.clear();
        world.settle();
        world.check(
                world.view().generatedPolicies(NAMESPACE).isEmpty(),
                POLICY_GOES,
                "the policy outlives its database");
        create(number);
    }

    private void hang(PodState pod) {
        world.hanging.add(pod.name());
        world.delete(pod);
    }

    private void deleteClaim(PodState pod) {
        world.beginToDelete(world.scheduler.claim(pod));
    }

    private void empty(PodState pod) {
        deleteClaim(pod);
        world.delete(pod);
    }

    private void shrinkAndGrow() throws IOException {
        if (!world.pods().stream().allMatch(PodState::ready)) {
            return;
        }
        for (Database.Part part : parts) {
            StatefulSetState set = world.set(part.name());
            StatefulSetState small = set.withReplicas(Math.min(1, set.replicas()));
            List<PodState> away = world.pods().stream().filter(small::scalesAway).toList();
            world.put(new Change.StatefulSetPut(small));
            world.settle();
            away.forEach(lastWrites::miss);
            away.forEach(pod -> world.hanging.add(pod.name()));
            world.put(new Change.StatefulSetPut(set));
        }
    }

    /** New claims name the old volumes. Half of the time the new pods hang. */
    private void reinstall(int number) throws IOException {
        List<StatefulSetState> sets = parts.stream().map(part -> world.set(part.name())).toList();
        sets.forEach(set -> world.put(new Change.StatefulSetGone(NAMESPACE, set.name())));
        world.pods().forEach(number % 2 == 0 ? this::hang : world::delete);
        log.add(number % 2 == 0 ? "  and hangs" : "  and starts");
        List<ClaimState> claims = List.copyOf(world.view().claims(NAMESPACE));
        claims.forEach(claim -> world.put(new Change.ClaimGone(NAMESPACE, claim.name())));
        world.settle();
        claims.forEach(world::createClaim);
        sets.forEach(set -> world.put(new Change.StatefulSetPut(set)));
    }

    // --- advice

    private void followAdvice(int number) throws IOException, Unanswerable {
        // Else all volumes are too new for a move.
        world.pass(number % 2 * 24 * 60 * 60);
        world.settle();
        Survive answer =
                world.questions(world.view())
                        .surviveBy(
                                world.view().policies(NAMESPACE).stream()
                                        .findFirst()
                                        .map(it -> it.policy().key())
                                        .orElse(""));
        List<Suggestion> all =
                answer.roles().stream()
                        .flatMap(role -> role.advice().goals().stream())
                        .flatMap(goal -> goal.suggestions().stream())
                        .filter(one -> !one.commands().isEmpty())
                        .toList();
        if (all.isEmpty()) {
            return;
        }
        Suggestion advice = pick(all, number);
        Map<String, Result> before = answers();
        boolean waiting = world.pods().stream().anyMatch(PodState::isPending);
        Set<KnownFault> excuses =
                world.storage.map(disks -> disks.faultsOf(advice)).orElse(Set.of());
        for (String command : advice.commands()) {
            log.add("  $ " + command);
            type(command.split(" ", -1), advice);
        }
        world.settle();
        if (world.setting.disks() == World.Disks.FOLLOWING
                && !advice.commands().stream()
                        .allMatch(command -> command.startsWith("kubectl patch"))) {
            // Longhorn makes the new copy, and then removes the old one. Nobody has to ask for
            // that.
            world.storage.orElseThrow().model.rebuild();
            world.storage.orElseThrow().model.rebuild();
            world.settle();
        }
        if (advice.steps().stream().allMatch(Life::needsNoPerson)
                && world.pods().stream().allMatch(PodState::ready)) {
            for (Survive.OfRole role : answer.roles()) {
                if (role.advice().goals().stream()
                        .anyMatch(goal -> goal.suggestions().contains(advice))) {
                    advice.holds().stream()
                            .map(goal ->
                                    role.report().name()
                                            + " "
                                            + role.report().goals().get(goal).goal().text())
                            .forEach(goal ->
                                    world.check(
                                            answers().get(goal) != Result.FAIL
                                                    || excuses.stream()
                                                            .anyMatch(fault ->
                                                                    world.excuses(fault, true)),
                                            Harm.Promise.ADVICE_HOLDS,
                                            "%s still fails after: %s",
                                            goal,
                                            advice.text()));
                }
            }
        }
        // An answer may have been unknown only because members had not started yet.
        before.values().removeIf(result -> result == Result.UNKNOWN && waiting);
        List<Result> worstFirst = List.of(Result.FAIL, Result.UNKNOWN, Result.HOLD);
        answers()
                .forEach((goal, after) ->
                        world.check(
                                worstFirst.indexOf(after)
                                        >= worstFirst.indexOf(before.getOrDefault(goal, after)),
                                ADVICE_HELPS,
                                "%s went from %s to %s by: %s",
                                goal,
                                before.get(goal),
                                after,
                                advice.text()));
    }

    /** The leader raises the factor, and kube-scheduler starts a pod that waits. */
    private static boolean needsNoPerson(AdviceStep step) {
        return step.isDoneByCommand()
                || step.action() == AdviceStep.Action.RaiseFactor
                || (step.action() == AdviceStep.Action.Move && step.from().isEmpty());
    }

    private Map<String, Result> answers() {
        Map<String, Result> answers = new TreeMap<>();
        for (PolicyMembers policy : world.view().policies(NAMESPACE)) {
            for (Survival.RoleReport role : Survival.of(world.view(), policy)) {
                role.goals()
                        .forEach(goal ->
                                answers.put(role.name() + " " + goal.goal().text(), goal.result()));
            }
        }
        return answers;
    }

    private void type(String[] words, Suggestion advice) throws IOException, Unanswerable {
        switch (words[1]) {
            // The commands that add a disk anew begin with: disk=$(kubectl get nodes.longhorn.io
            // NODE
            case "get" -> world.storage.orElseThrow().model.addDiskAnew(words[3]);
            case "patch" -> world.storage.orElseThrow().patch(words[3], words[words.length - 1]);
            case "uncordon" -> world.uncordon(requireNonNull(world.view().node(words[2])));
            case "scale" -> {
                world.check(
                        parts.stream()
                                .noneMatch(
                                        part -> part.name().equals(words[3]) && part.standalone()),
                        ADVICE_ADDS_COPIES,
                        "the new pods of %s are empty databases of their own",
                        words[3]);
                scale(words[3], Integer.parseInt(words[6].substring("--replicas=".length())));
            }
            case "move" ->
                    move(
                            new PodName(NAMESPACE, words[2].substring(NAMESPACE.length() + 1)),
                            advice);
            default -> throw new AssertionError("stories cannot type " + List.of(words));
        }
    }

    private void move(PodName name, Suggestion advice) throws IOException, Unanswerable {
        if (world.questions(world.view()).move(name, MoveDecision.Aim.BETTER_PLACE)
                        instanceof MoveDecision.Go go
                && go.way() != MoveDecision.Way.WAIT) {
            if (go.deletesData()) {
                world.check(
                        advice.cautions().toString().contains("cannot be undone"),
                        ADVICE_WARNS,
                        "it deletes data, and says only %s",
                        advice.cautions());
            }
            if (evict(go.pod())) {
                go.claims()
                        .forEach(claim -> world.put(new Change.ClaimGone(NAMESPACE, claim.name())));
            }
        }
    }
}
