package dev.holdfast.operations.move;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.kube.PodRef;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.storage.AccessModes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The member db-0, with two zonal disks in a zone that it shares. {@link #tick} does what Holdfast
 * and the controllers of Kubernetes would do next.
 */
final class SimulatedMember implements MemberApi {
    static final List<String> CLAIMS = List.of("data-db-0", "log-db-0");

    /** The end of the process. */
    static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    final SmallCluster cluster =
            new SmallCluster("db")
                    .nodes("a1", "a2", "b1", "c1")
                    .db("db-0@a1", "db-1@a2", "db-2@b1")
                    .zonal("db-0", "a")
                    .zonal("db-1", "a")
                    .zonal("db-2", "b")
                    .enforce("replication: {factor: 3}, survive: [{lose: {zone: 1}}]");

    /** The uids of the claims that were deleted. */
    final List<String> deleted = new ArrayList<>();

    Notes notes = Notes.NONE;
    boolean hasLeader = true;
    int writesUntilCrash = Integer.MAX_VALUE;
    Runnable whenStopped = () -> {};
    Optional<ContainerCrash> crashWhenEmpty = Optional.empty();
    private int made;

    SimulatedMember(boolean parallel) {
        CLAIMS.forEach(name -> put(name, "old-" + name, Optional.of("pv-data-db-0")));
        cluster.change("db-0", pod -> pod.claims = mounts("db-0"));
        PodState template =
                PodState.pending("db", StatefulSetState.POD)
                        .with(pod -> pod.labels = SmallCluster.DB);
        List<ClaimState> claims =
                mounts(StatefulSetState.POD).stream()
                        .map(it ->
                                new ClaimState(
                                        "db",
                                        it.claim(),
                                        Map.of(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        false))
                        .toList();
        cluster.put(
                new Change.StatefulSetPut(
                        new StatefulSetState(
                                "db",
                                "db",
                                3,
                                0,
                                template,
                                claims,
                                Optional.empty(),
                                false,
                                Optional.empty(),
                                parallel,
                                0)));
    }

    private static List<PodState.Mount> mounts(String pod) {
        return List.of(
                new PodState.Mount("data", "data-" + pod), new PodState.Mount("log", "log-" + pod));
    }

    private void put(String claim, String uid, Optional<String> volume) {
        cluster.put(
                new Change.ClaimPut(
                        new ClaimState(
                                "db",
                                claim,
                                uid,
                                Map.of(),
                                volume,
                                Optional.empty(),
                                Optional.empty(),
                                false,
                                0,
                                AccessModes.ONE_NODE,
                                false,
                                ClaimState.Request.UNKNOWN)));
    }

    private PodState state() {
        return cluster.pod("db-0");
    }

    void tick() {
        for (String claim : CLAIMS) {
            if (claim(claim).isEmpty()) {
                put(claim, "new-" + ++made, Optional.empty());
            }
        }
        if (hasLeader && notes.parked() != state().isParked()) {
            makeAnew();
        } else if (state().isPending() && !state().isParked()) {
            boolean old =
                    CLAIMS.stream().anyMatch(it -> claim(it).orElseThrow().uid().startsWith("old"));
            if (!old || requireNonNull(cluster.view().node("a1")).schedulable()) {
                cluster.put(new Change.PodPut(state().runningOn(old ? "a1" : "c1")));
            }
        }
    }

    private void makeAnew() {
        boolean ran = state().ready();
        cluster.put(new Change.PodPut(state().madeAnew()))
                .change(
                        "db-0",
                        pod -> {
                            pod.uid = "pod-" + ++made;
                            pod.labels =
                                    notes.parked()
                                            ? Map.of("app", "db", WellKnown.PARKED, "true")
                                            : SmallCluster.DB;
                        });
        if (ran) {
            whenStopped.run();
        }
    }

    private void written() {
        if (--writesUntilCrash == 0) {
            throw new Crash();
        }
    }

    @Override
    public PodName name() {
        return new PodName("db", "db-0");
    }

    @Override
    public Optional<Pod> pod() {
        PodState pod = state();
        Optional<ContainerCrash> crash =
                crashWhenEmpty.filter(_ -> pod.node().equals(Optional.of("c1")));
        return Optional.of(
                new Pod(
                        pod.uid(),
                        pod.node(),
                        pod.ready() && crash.isEmpty(),
                        pod.isParked(),
                        false,
                        "",
                        crash));
    }

    @Override
    public Optional<Claim> claim(String name) {
        return Optional.ofNullable(cluster.view().claim("db", name))
                .map(it -> new Claim(it.uid(), false));
    }

    @Override
    public Optional<Notes> notes() {
        return Optional.of(notes);
    }

    @Override
    public void write(Notes next) {
        notes =
                new Notes(
                        next.parked(),
                        next.progress().map(MoveProgress::text).flatMap(MoveProgress::of));
        cluster.put(
                new Change.StatefulSetPut(
                        requireNonNull(cluster.view().owner("db", "db"))
                                .parking(Role.Members.of(next.parked() ? "0" : ""))));
        written();
    }

    @Override
    public Optional<String> evict(PodRef pod) {
        return delete(pod.uid());
    }

    private Optional<String> delete(String uid) {
        if (state().uid().equals(uid)) {
            makeAnew();
        }
        written();
        return Optional.empty();
    }

    @Override
    public void deleteGated(String uid) {
        var _ = delete(uid);
    }

    @Override
    public void deleteClaim(String name, String uid) {
        deleted.add(uid);
        cluster.put(new Change.ClaimGone("db", name));
        written();
    }
}
