package dev.holdfast.app.stories;

import static java.util.Objects.requireNonNull;

import dev.holdfast.app.oneanswer.ServiceFacts;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.Verdict;
import dev.holdfast.harness.longhorn.LonghornModel;
import dev.holdfast.placement.PinnedMembers;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.Role;
import dev.holdfast.presets.facts.HealthSigns;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.generate.Generation;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.HostPathVolume;
import dev.holdfast.view.pod.Software;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A cluster with one database in an enforced namespace. The presets, the leader's policies, the pod
 * webhook, placement and the guard are real. Kubernetes' controller, scheduler and disks are small
 * models.
 */
final class World {
    static final String NAMESPACE = "db";

    /** The default, in seconds. */
    static final int MAX_WAIT = 10 * 60;

    enum Disks {
        ZONAL,
        LOCAL,
        /** Local, in a story that destroys disks and checks only {@link LastWrites}. */
        ENDANGERED,
        /** The same with the data in a hostPath, beside a claim on a filer. */
        ENDANGERED_HOST_PATH,
        NETWORK,
        /** With copies on nodes. */
        REPLICATED,
        /** With one copy, which follows its pod. */
        FOLLOWING,
        /** With copies on nodes, and {@code dataLocality: Required}. */
        BESIDE_REPLICATED;

        boolean areEndangered() {
            return this == ENDANGERED || this == ENDANGERED_HOST_PATH;
        }
    }

    /**
     * What a story does not change.
     *
     * @param copies of each replicated volume; 0 for other disks
     */
    record Setting(
            Database database,
            Disks disks,
            int copies,
            boolean ordered,
            List<String> nodes,
            long seed) {
        @Override
        public String toString() {
            return "%s on %s disks, %s, nodes %s"
                    .formatted(
                            database,
                            copies == 0 ? disks : copies + " " + disks,
                            ordered ? "OrderedReady" : "Parallel",
                            nodes);
        }
    }

    final Setting setting;
    final Scheduler scheduler = new Scheduler(this);
    final ApiServer api = new ApiServer(this::view, this::refreshed);
    final Troubles troubles;
    final Optional<ReplicatedDisks> storage;

    /** The promises that were checked. */
    final Set<Harm.Promise> reached = EnumSet.noneOf(Harm.Promise.class);

    final Set<KnownFault> met = EnumSet.noneOf(KnownFault.class);

    /** Whether a yes has lost a write, which {@link LastWrites} excuses. */
    boolean excused;

    /** Whether that has happened although the database was queried. */
    boolean excusedWithReport;

    final Guard guard = new Guard(api, UnaryOperator.identity(), this::now, Runnable::run);

    /** The pods that have been Ready and were not scaled away, with the last node of each. */
    final Map<String, PodState> members = new TreeMap<>();

    /** The members whose pods do not turn Ready. */
    final Set<String> hanging = new HashSet<>();

    /** The controllers of pods that no StatefulSet makes. Each run takes one step. */
    final List<Runnable> controllers = new ArrayList<>();

    private ClusterView view = ClusterView.EMPTY;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private int objects;
    private int changes;
    private boolean leaderIsDue;

    World(Setting setting) {
        this.setting = setting;
        this.storage =
                setting.copies == 0
                        ? Optional.empty()
                        : Optional.of(new ReplicatedDisks(this, this::apply));
        this.troubles = new Troubles(this, setting.database.troubles());
        put(new Change.ProtectionPut(NAMESPACE, Optional.of(Enforcement.Enforce)));
        put(
                new Change.StorageClassPut(
                        SmallCluster.plainClass(
                                "disk",
                                NodeAffinity.ANYWHERE,
                                false,
                                true,
                                "",
                                storage.isPresent() ? LonghornModel.DRIVER : "")));
        setting.nodes.forEach(this::heal);
    }

    ClusterView view() {
        return view;
    }

    /** Returns all that the steps of a story change, except for the time. */
    Set<Object> objects() {
        Set<Object> all = new HashSet<>(nodes());
        view.forEachPod(all::add);
        view.forEachVolume(all::add);
        all.addAll(view.claims(NAMESPACE));
        all.addAll(view.statefulSets(NAMESPACE));
        all.addAll(view.storageSystems());
        return all;
    }

    Instant now() {
        return now;
    }

    void pass(int seconds) {
        now = now.plusSeconds(seconds);
    }

    void check(boolean kept, Harm.Promise promise, String format, Object... facts) {
        reached.add(promise);
        if (!kept) {
            throw new Harm(promise, format.formatted(facts));
        }
    }

    /** Returns whether a promise that is not kept has a known cause, and notes that. */
    boolean excuses(KnownFault fault, boolean applies) {
        if (applies) {
            met.add(fault);
        }
        return applies;
    }

    void put(Change change) {
        switch (change) {
            case Change.NodePut(NodeState node) when storage.isPresent() -> storage.get().put(node);
            case Change.NodeGone(String node) when storage.isPresent() ->
                    storage.get().remove(node);
            default -> apply(change);
        }
    }

    private void apply(Change change) {
        view = view.apply(change);
        changes++;
        leaderIsDue |=
                !(change instanceof Change.PodPut
                        || change instanceof Change.NodePut
                        || change instanceof Change.ClaimPut
                        || change instanceof Change.VolumePut);
    }

    /** The operator's resource is deleted with its StatefulSets. */
    private PresetResources resources() {
        return view.statefulSets(NAMESPACE).isEmpty()
                ? (_, _) -> Optional.of(Map.of())
                : setting.database.resources();
    }

    /** The command line's answers. */
    Questions questions(ClusterView state) {
        return new Questions(
                new Situation(state, troubles.presets(), resources(), now, true, List.of()), 200);
    }

    // --- nodes

    List<NodeState> nodes() {
        return IntStream.range(0, view.nodeBound())
                .mapToObj(view::node)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Makes a node Ready and open, with room. Its first letter is its zone. */
    void heal(String node) {
        NodeState old = view.node(node);
        long created = old == null ? now.getEpochSecond() : old.created();
        put(
                new Change.NodePut(
                        withRoom(
                                NodeState.ready(node, SmallCluster.labels(node)).createdAt(created),
                                100_000)));
    }

    /** Other pods take all room that is there, or that comes free. */
    void fill(NodeState node) {
        put(new Change.NodePut(withRoom(node, 0)));
    }

    void uncordon(NodeState node) {
        put(
                new Change.NodePut(
                        new NodeState(
                                        node.name(),
                                        node.labels(),
                                        node.ready(),
                                        node.notReadySince(),
                                        true,
                                        node.taints(),
                                        node.allocatable(),
                                        List.of())
                                .createdAt(node.created())));
    }

    /** Gives a node a deletion timestamp. Its pods run on, and it takes no others. */
    void beginToDelete(NodeState node) {
        putNode(
                node.schedulable() ? node.cordonedAt(now.getEpochSecond()) : node,
                node.taints(),
                true);
    }

    void declareOutOfService(NodeState node) {
        putNode(
                node,
                List.of(new NodeState.Taint(NodeState.Taint.OUT_OF_SERVICE, "", "NoExecute")),
                node.terminating());
    }

    void taint(NodeState node, String key) {
        putNode(node, List.of(new NodeState.Taint(key, "", "NoSchedule")), node.terminating());
    }

    private void putNode(NodeState like, List<NodeState.Taint> taints, boolean terminating) {
        put(
                new Change.NodePut(
                        new NodeState(
                                like.name(),
                                like.labels(),
                                like.ready(),
                                like.notReadySince(),
                                like.schedulable(),
                                taints,
                                like.allocatable(),
                                like.storageDown(),
                                like.drained(),
                                like.missing(),
                                like.withoutCopies(),
                                terminating,
                                like.created(),
                                like.cordonedSince())));
    }

    private static NodeState withRoom(NodeState node, long cpu) {
        return new NodeState(
                        node.name(),
                        node.labels(),
                        node.ready(),
                        node.notReadySince(),
                        node.schedulable(),
                        node.taints(),
                        Map.of("cpu", cpu, "pods", 110_000L),
                        List.of())
                .createdAt(node.created());
    }

    static boolean isOpen(NodeState node) {
        return node.ready()
                && node.schedulable()
                && !node.isChosenByAutoscaler()
                && node.allocatable().getOrDefault("cpu", 0L) > 0;
    }

    // --- the StatefulSet controller

    void create(Database.Part part, int replicas) {
        String claim = "data-" + StatefulSetState.POD;
        PodState template =
                PodState.pending(NAMESPACE, StatefulSetState.POD)
                        .with(pod -> {
                            pod.labels = part.labels();
                            pod.claims = List.of(new PodState.Mount("data", claim));

                            pod.needs =
                                    new PodNeeds(Map.of("cpu", 100L), List.of(), List.of(), false)
                                            .withHostVolumes(
                                                    setting.disks == Disks.ENDANGERED_HOST_PATH
                                                            ? List.of(
                                                                    new HostPathVolume(
                                                                            "/srv/db", "data", true,
                                                                            List.of()))
                                                            : List.of());
                            pod.software =
                                    new Software(
                                            List.of(
                                                    new Software.Container(
                                                            setting.database.image(),
                                                            List.of(),
                                                            troubles.env(),
                                                            List.of())),
                                            List.of(),
                                            Map.of());
                        });
        ClaimState disk =
                new ClaimState(
                        NAMESPACE,
                        claim,
                        part.labels(),
                        Optional.empty(),
                        Optional.of("disk"),
                        false);
        put(
                new Change.StatefulSetPut(
                        new StatefulSetState(
                                NAMESPACE,
                                part.name(),
                                replicas,
                                0,
                                template,
                                List.of(disk),
                                Optional.empty(),
                                false,
                                Optional.empty(),
                                !setting.ordered,
                                Optional.ofNullable(view.owner(NAMESPACE, part.name()))
                                        .map(StatefulSetState::created)
                                        .orElse(now.getEpochSecond()))));
    }

    StatefulSetState set(String name) {
        return requireNonNull(view.owner(NAMESPACE, name));
    }

    /** Whether no other member can take over from a pod. */
    boolean isOnlyPrimary(PodState pod) {
        return setting.database.parts().stream()
                .anyMatch(part ->
                        part.standalone()
                                && set(part.name()).replicas() == 1
                                && set(part.name()).owns(pod));
    }

    List<PodState> pods() {
        return view.pods(NAMESPACE).stream().sorted(Comparator.comparing(PodState::name)).toList();
    }

    List<PodState> podsOn(NodeState node) {
        return pods().stream().filter(pod -> pod.node().equals(Optional.of(node.name()))).toList();
    }

    void delete(PodState pod) {
        put(new Change.PodGone(NAMESPACE, pod.name()));
        storage.ifPresent(disks -> disks.volume(pod).ifPresent(disks.model::detach));
        // A claim that is being deleted has waited for its pod. Its reclaim policy is Delete.
        for (PodState.Mount mount : pod.claims()) {
            ClaimState claim = view.claim(NAMESPACE, mount.claim());
            if (claim != null && claim.deleted()) {
                put(new Change.ClaimGone(NAMESPACE, claim.name()));
                claim.volume().ifPresent(volume -> put(new Change.VolumeGone(volume)));
            }
        }
    }

    private void createPods(StatefulSetState set) {
        for (int i = 0; i < set.replicas(); i++) {
            PodState pod = view.pod(NAMESPACE, set.name() + "-" + i);
            if (pod == null) {
                pod = set.pod(i);
                createClaims(set.claimsOf(pod));
                create(pod);
            }
            if (setting.ordered && !pod.ready()) {
                return;
            }
        }
    }

    /** Creates a pod through the pod webhook. */
    void create(PodState like) {
        PodState pod =
                like.with(fields -> {
                    fields.uid = "pod" + objects++;
                    fields.created = now.getEpochSecond();
                    fields.past = PodState.Past.NEVER_READY;
                });
        put(new Change.PodPut(Admission.of(view, pod)));
    }

    private void createClaims(List<ClaimState> claims) {
        for (ClaimState claim : claims) {
            if (view.claim(NAMESPACE, claim.name()) == null) {
                createClaim(claim);
            }
        }
    }

    /** Creates a claim with the name and the volume of another. */
    void createClaim(ClaimState like) {
        putClaim(like, "claim" + objects++, now.getEpochSecond(), false);
    }

    /** Gives a claim a deletion timestamp. */
    void beginToDelete(ClaimState claim) {
        putClaim(claim, claim.uid(), claim.created(), true);
    }

    private void putClaim(ClaimState like, String uid, long created, boolean deleted) {
        put(
                new Change.ClaimPut(
                        new ClaimState(
                                NAMESPACE,
                                like.name(),
                                uid,
                                like.labels(),
                                like.volume(),
                                Optional.empty(),
                                like.storageClass(),
                                deleted,
                                created,
                                like.access(),
                                false,
                                ClaimState.Request.UNKNOWN)));
    }

    // --- every instance

    /** Lets the service find the facts of the world as it is. */
    void findFacts() {
        troubles.runNeeded();
        view = ServiceFacts.added(view, NAMESPACE, troubles.presets(), resources());
    }

    private DatabaseFacts refreshed(ClusterView latest, PolicyMembers policy) {
        return HealthSigns.refreshed(latest, policy, troubles.presets(), resources());
    }

    // --- the leader

    /** The view with the policies that the leader ends up with. */
    ClusterView withPolicies(ClusterView state) {
        ClusterView with = state;
        for (Generation.Outcome outcome :
                Generation.of(
                                state,
                                NAMESPACE,
                                List.of(setting.database.preset()),
                                resources(),
                                List.of())
                        .policies()) {
            with =
                    with.apply(
                            outcome.later()
                                    .<Change>map(
                                            it -> new Change.PolicyPut(withLocality(it.policy())))
                                    .orElse(new Change.PolicyGone(NAMESPACE, outcome.name())));
        }
        return with;
    }

    private DataPlacementPolicy withLocality(DataPlacementPolicy policy) {
        return setting.disks != Disks.BESIDE_REPLICATED
                ? policy
                : policy.withRoles(policy.spec().roles().stream().map(World::besideData).toList());
    }

    private static Role besideData(Role role) {
        return new Role(
                role.name(),
                role.selector(),
                role.members(),
                role.initializers(),
                role.replication(),
                role.quorum(),
                role.survive(),
                role.spread(),
                role.volume(),
                new DataLocality(DataLocality.Mode.Required, role.dataLocality().weight()),
                role.disruption(),
                role.overrides(),
                role.uncertain(),
                role.reports(),
                role.enforcement(),
                role.converge());
    }

    /**
     * Lets the leader, the controller, the scheduler and the kubelets work until all stand still.
     */
    void settle() throws IOException {
        for (int before = -1; before != changes; ) {
            before = changes;
            pass(10);
            List<StatefulSetState> sets = view.statefulSets(NAMESPACE);
            pods().stream()
                    .filter(pod -> sets.stream().anyMatch(set -> set.scalesAway(pod)))
                    .forEach(this::delete);
            storage.ifPresent(ReplicatedDisks::reconcile);
            pods().stream()
                    .filter(pod -> PinnedMembers.mustFollowData(view, pod))
                    .forEach(this::delete);
            pods().forEach(this::start);
            if (leaderIsDue) {
                view = withPolicies(view);
            }
            sets.forEach(this::createPods);
            controllers.forEach(Runnable::run);
            for (PodState pod : pods()) {
                if (pod.isPending()) {
                    scheduler.schedule(pod);
                }
            }
            leaderIsDue = false;
        }
    }

    private void start(PodState pod) {
        if (storage.filter(disks -> disks.volume(pod).filter(disks.model::works).isEmpty())
                .isPresent()) {
            if (pod.ready()) {
                put(new Change.PodPut(pod.with(fields -> fields.ready = false)));
            }
        } else if (!pod.ready()
                && !hanging.contains(pod.name())
                && pod.node().map(view::node).filter(NodeState::ready).isPresent()) {
            PodState running =
                    pod.with(fields -> {
                        fields.ready = true;
                        fields.readySince = now.getEpochSecond();
                        fields.unreadySince = 0;
                    });
            put(new Change.PodPut(running));
            members.put(pod.name(), running);
        }
    }

    /**
     * The guard's verdict. Nothing keeps it busy in a story, and a busy guard has not consented.
     */
    static Verdict decided(CompletableFuture<Verdict> call) throws IOException {
        Verdict verdict = Guard.await(call);
        if (verdict instanceof Verdict.Busy) {
            throw new IllegalStateException("the guard is busy");
        }
        return verdict;
    }
}
