package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.eviction.members.MemberLag;
import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.replica.DataPins;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.DisksToAdd;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.rules.NamedPlaces;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Waits after a wave until the databases and volumes that it affected are as healthy as before:
 * their pods are Ready and have caught up, and the copies of their volumes are rebuilt. Only then
 * may the next wave begin. If a pod cannot come back by itself, the message says what to do.
 *
 * <p>A database that was deleted during the wave is awaited only for {@link DrainContext#grace}. An
 * evicted member that is not back within that time after the uncordon may start in any zone.
 */
final class WaveRecovery {
    private static final Duration QUIET = Duration.ofSeconds(1);
    private static final int SHOWN = 3;

    private final DrainContext context;
    private final DrainCluster cluster;
    private final List<RoleBaseline> before;
    private final VolumeBaseline volumes;
    private final Predicate<PodState> about;
    private final Set<String> givenUp = new HashSet<>();

    /**
     * @param about the pods whose databases {@code --ask} asks
     */
    WaveRecovery(
            DrainContext context,
            List<RoleBaseline> before,
            VolumeBaseline volumes,
            Predicate<PodState> about) {
        this.context = context;
        this.cluster = context.cluster();
        this.before = before;
        this.volumes = volumes;
        this.about = about;
    }

    /**
     * Why a member will not come back by itself.
     *
     * @param text the cause and what to do, as words that follow the member's name
     * @param limit how long to wait for a person to do that
     */
    private record Stuck(String text, Duration limit) {}

    /** One member that is waited for. */
    private record Awaited(String namespace, MemberLag lag, Optional<Stuck> stuck) {
        boolean isReady(ClusterView view) {
            return AffectedData.serves(view, namespace, lag.member());
        }

        String text() {
            return with(lag.reported().orElse(lag.text()));
        }

        /** Returns the text without a report's words, whose numbers change every few seconds. */
        String steadyText() {
            return with(lag.text());
        }

        private String with(String clause) {
            return namespace + "/" + lag.member() + " " + stuck.map(Stuck::text).orElse(clause);
        }
    }

    /**
     * Waits, and returns the state in which all are back.
     *
     * @param holding the nodes whose annotations hold evicted pods in their zones. These
     *     annotations are removed
     * @throws CommandFailed when they are not back in time
     */
    Questions await(List<String> holding) throws CommandFailed {
        Instant start = cluster.now();
        boolean holds = true;

        while (true) {
            Instant asked = cluster.now();
            Questions state = context.look(about);

            List<Awaited> awaited =
                    awaited(state.databases().view(), context.isOver(start, context.grace()));
            // A zone that has no room for its member must not keep it from running elsewhere.
            if (holds && (awaited.isEmpty() || context.isOver(start, context.grace()))) {
                ParallelRequests.each(holding, node -> context.marks().hold(node, List.of()));
                holds = false;
            }
            if (awaited.isEmpty()) {
                List<String> lacking =
                        volumes.awaited(
                                state.situation().view(),
                                context.isOver(start, context.grace()),
                                context.options().replaces(),
                                mayDegrade());
                if (lacking.isEmpty()) {
                    return withoutHolds(state, holding);
                }
                String text = some(lacking, SHOWN);
                tell("copies of volumes", text, text, start, context.options().timeout());
            } else {
                tell(awaited, start);
            }
            List<Awaited> down =
                    awaited.stream()
                            .filter(each -> !each.isReady(state.situation().view()))
                            .toList();
            if (down.isEmpty()) {
                context.awaitNews(start, asked);
            } else {
                awaitReady(down, context.retry(start).plus(QUIET).plus(context.since(asked)));
            }
        }
    }

    /**
     * Says which databases are whole after a wave. The drain does not wait for what a member lacked
     * before the wave, such as a pod of a dead node, so others may not be.
     */
    static void tellResult(
            DrainProgress progress,
            List<String> nodes,
            List<RoleBaseline> roles,
            ClusterView view) {
        Set<String> whole = new LinkedHashSet<>(roles.stream().map(RoleBaseline::policy).toList());
        Set<String> lacking = new LinkedHashSet<>();
        for (RoleBaseline role : roles) {
            for (MemberLag lag : role.lagsIn(view)) {
                whole.remove(role.policy());
                lacking.add(new Awaited(role.namespace(), lag, Optional.empty()).text());
            }
        }
        if (!whole.isEmpty()) {
            progress.say(Event.recovered, nodes, "Back and current: " + Wording.names(whole));
        }
        if (!lacking.isEmpty()) {
            progress.say(
                    Event.note,
                    nodes,
                    "Going on without waiting for these members: "
                            + some(List.copyOf(lacking), SHOWN));
        }
    }

    private static String some(List<String> texts, int shown) {
        return String.join("; ", texts.stream().limit(shown).toList())
                + (texts.size() > shown ? "; and " + (texts.size() - shown) + " more" : "");
    }

    /** The view tells when members turn Ready, so the cluster is seldom judged for them. */
    private void awaitReady(List<Awaited> down, Duration limit) throws CommandFailed {
        Instant start = cluster.now();
        while (!context.isOver(start, limit)
                && !down.stream().allMatch(each -> each.isReady(cluster.view()))) {
            cluster.awaitChange(DrainContext.TICK);
        }
    }

    private static Questions withoutHolds(Questions state, List<String> nodes) {
        List<Change> changes =
                nodes.stream()
                        .flatMap(name -> Stream.ofNullable(state.situation().view().node(name)))
                        .filter(node -> !node.drained().members().isEmpty())
                        .<Change>map(
                                node -> new Change.NodePut(node.with(NodeState.Drained.NOBODY)))
                        .toList();
        return changes.isEmpty() ? state : state.supposing(changes);
    }

    private void tell(List<Awaited> awaited, Instant start) throws CommandFailed {
        List<Awaited> stuck = awaited.stream().filter(each -> each.stuck.isPresent()).toList();
        Duration limit =
                stuck.stream()
                        .flatMap(each -> each.stuck.stream())
                        .map(Stuck::limit)
                        .max(Duration::compareTo)
                        .orElse(context.options().timeout());
        List<Awaited> named = stuck.isEmpty() ? awaited : stuck;
        // Each member that is stuck needs a command of its own.
        int shown = stuck.isEmpty() ? SHOWN : stuck.size();
        tell(
                "members",
                some(named.stream().map(Awaited::text).distinct().toList(), shown),
                some(named.stream().map(Awaited::steadyText).distinct().toList(), shown),
                start,
                limit);
    }

    /**
     * Prints what is waited for, or throws once the limit is over.
     *
     * @param subject stays the same as long as the text is no news
     */
    private void tell(String what, String text, String subject, Instant start, Duration limit)
            throws CommandFailed {
        if (context.isOver(start, limit)) {
            throw CommandFailed.ofLines(
                    ExitCode.NO,
                    List.of(
                            "%s are not back after %s: %s"
                                    .formatted(what, DrainProgress.text(limit), text),
                            mayDegrade()
                                    ? "Run the drain again to wait longer, or to go on as far as their databases allow it."
                                    : "With --skip-recovery the drain goes on without them, as far as their databases allow it."));
        }
        if (context.isOver(start, QUIET)) {
            context.progress()
                    .waitingFor(subject, "Waiting for " + what + ": " + text, start.plus(limit));
        }
    }

    /**
     * @param late whether a database that has no pod by now was deleted
     */
    private List<Awaited> awaited(ClusterView view, boolean late) {
        List<Awaited> awaited = new ArrayList<>();
        for (RoleBaseline role : before) {
            if (late && role.now(view).isEmpty()) {
                continue;
            }
            for (MemberLag lag : role.awaited(view)) {
                Optional<StorageRemedy.NoRebuild> obstacle = obstacle(view, role, lag);
                // Without --ask, the members' readiness stands in for a query that does not work.
                boolean unqueried =
                        lag.kind() == MemberLag.Kind.UNQUERIED
                                && !context.options().has(DrainOptions.Flag.ASK);
                if (unqueried
                        || isGivenUp(view, role, lag.member())
                        || (obstacle.isPresent() && mayDegrade())) {
                    continue;
                }
                Optional<Stuck> stuck =
                        Optional.ofNullable(view.pod(role.namespace(), lag.member()))
                                .flatMap(pod -> stuck(view, pod, role));
                awaited.add(
                        new Awaited(
                                role.namespace(),
                                new MemberLag(
                                        lag.member(),
                                        lag.kind(),
                                        lag.text() + VolumeBaseline.because(obstacle),
                                        lag.reported()),
                                stuck));
            }
        }
        return awaited;
    }

    private boolean mayDegrade() {
        return context.options().has(DrainOptions.Flag.SKIP_RECOVERY);
    }

    private static Optional<StorageRemedy.NoRebuild> obstacle(
            ClusterView view, RoleBaseline role, MemberLag lag) {
        return Stream.ofNullable(view.pod(role.namespace(), lag.member()))
                .filter(_ -> lag.kind() == MemberLag.Kind.COPIES)
                .flatMap(pod -> DataVolume.allOf(view, pod).stream())
                .flatMap(data ->
                        VolumeRepair.of(view, data.volume())
                                .flatMap(VolumeRepair::obstacle)
                                .stream())
                .findFirst();
    }

    /**
     * Returns whether a member's data was lost with its node, as the user has accepted. Such a pod
     * does not start by itself, so it is not waited for.
     */
    private boolean isGivenUp(ClusterView view, RoleBaseline role, String member) {
        @Nullable PodState pod = view.pod(role.namespace(), member);
        if (pod == null
                || !(pod.isPending() || hasLostItsLastCopy(view, pod))
                || !context.options().lossOf().contains(AcceptedPauses.nameForLoss(pod))) {
            return false;
        }
        if (givenUp.add(pod.key())) {
            context.progress()
                    .say(
                            Event.note,
                            List.of(),
                            "Not waiting for %s, whose data is lost.".formatted(pod.key())
                                    + DataVolume.allOf(view, pod).stream()
                                            .filter(data ->
                                                    data.hasLostItsNode(view)
                                                            || data.hasNoCopyLeft(view))
                                            .map(data ->
                                                    " To start it empty, run: "
                                                            + Kubectl.deleteWithClaim(
                                                                    pod.namespace(),
                                                                    pod.name(),
                                                                    data.mount().claim()))
                                            .findFirst()
                                            .orElse(""));
        }
        return true;
    }

    /** After a reboot, a storage system may still salvage copies that have all failed. */
    private boolean hasLostItsLastCopy(ClusterView view, PodState pod) {
        return context.options().replaces()
                && DataVolume.allOf(view, pod).stream().anyMatch(data -> data.hasNoCopyLeft(view));
    }

    /** Returns why a member will not start by itself, and what to do. */
    private Optional<Stuck> stuck(ClusterView view, PodState pod, RoleBaseline role) {
        if (hasLostItsLastCopy(view, pod)) {
            List<String> home =
                    Optional.ofNullable(role.places().get(pod.name()))
                            .map(RoleBaseline.Place::node)
                            .stream()
                            .toList();
            String steps =
                    DisksToAdd.forNewVolumes(view, pod, home)
                            .map(first -> "First %s. Then start it empty".formatted(first.action()))
                            .orElse("Start it empty");
            return Optional.of(
                    needsMove(
                            view,
                            pod,
                            "has lost the last copy of a volume. " + steps,
                            /* destroyed= */ true));
        }
        if (!pod.isPending()) {
            return Optional.empty();
        }
        // A zonal disk only waits for the first new node of its zone. A pod starts on a wiped
        // volume whose node is back, which only the watched view shows.
        List<VolumeState> lost =
                DataVolume.allOf(cluster.view(), pod).stream()
                        .flatMap(data -> Stream.ofNullable(data.volume()))
                        .filter(volume ->
                                !volume.affinity().isEmpty()
                                        && view.matching(volume.affinity()).length == 0
                                        && (VolumeState.isOnANode(volume.driver())
                                                || role.hasNodeNear(pod.name(), view)))
                        .toList();
        if (!lost.isEmpty()) {
            return Optional.of(
                    needsMove(
                            view,
                            pod,
                            "has a volume that no node can attach. Add a node that can, or start it empty",
                            lost.stream()
                                    .allMatch(volume -> VolumeState.isOnANode(volume.driver()))));
        }
        NodeAffinity own = DataPins.without(view, pod).constraints().affinity();
        if (NamedPlaces.of(own).kind() == NamedPlaces.Kind.Nodes
                && view.matching(own).length == 0) {
            return Optional.of(
                    new Stuck(
                            "may run only on a node that is gone. Add a node of that name, or change its nodeSelector or node affinity",
                            context.options().patience()));
        }
        return Optional.ofNullable(role.places().get(pod.name()))
                .map(place -> view.node(place.node()))
                .filter(node -> !node.schedulable())
                .map(node ->
                        new Stuck(
                                "has no node, and somebody else has cordoned %s, where it ran. If that is over, run: %s"
                                        .formatted(node.name(), Kubectl.uncordon(node.name())),
                                context.options().patience()));
    }

    /** A move is an ordinary step of a replacement, so it gets the time of any other step. */
    private Stuck needsMove(ClusterView view, PodState pod, String text, boolean destroyed) {
        DrainOptions options = context.options();
        return new Stuck(
                text + ": " + options.move(view, pod, destroyed),
                options.replaces() ? options.timeout() : options.patience());
    }
}
