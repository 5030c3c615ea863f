package dev.holdfast.guard.room;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.fit.AssumedPods;
import dev.holdfast.fit.Occupant;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.pod.PodMounts;
import dev.holdfast.view.pod.PodResources;
import dev.holdfast.view.pod.PodScheduled;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Forced orders of two schedulers on one node of 16 cores. Pods whose names begin with db are ours.
 */
final class SharedNodesTest implements SharedNodes.Pods {
    private static final NodeState NODE =
            new NodeState("n", Map.of(), true, 0, true, List.of(), Map.of("cpu", 16L), List.of());

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final List<Occupant> bound = new ArrayList<>();
    private final Map<String, Occupant> stored = new HashMap<>();
    private final ReservedRoom reservedRoom = new ReservedRoom(() -> now, () -> {});
    private final UnboundPods unbound =
            new UnboundPods(Schedulers.of("ours"), reservedRoom, () -> now);
    private final SharedNodes nodes =
            new SharedNodes(unbound, reservedRoom, new AssumedPods(), this, () -> now, this::sleep);
    private Runnable meanwhile = () -> {};
    private Runnable duringList = () -> {};
    private Duration slept = Duration.ZERO;
    private ClusterView view = ClusterView.EMPTY;
    private boolean away;
    private int lists;

    @Override
    public Optional<Occupant> named(String namespace, String name) throws IOException {
        if (away && !stored.containsKey(name)) {
            throw new IOException("connection refused");
        }
        return Optional.ofNullable(stored.get(name));
    }

    @Override
    public List<Occupant> on(String node, boolean cached) throws IOException {
        lists++;
        if (away) {
            throw new IOException("connection refused");
        }
        List<Occupant> listed = List.copyOf(bound);
        duringList.run();
        return listed;
    }

    private void sleep(Duration time) {
        slept = slept.plus(time);
        now = now.plus(time);
        meanwhile.run();
    }

    private Occupant pod(String name, long cores, int priority, String... ports) {
        PodState pod =
                PodState.pending("ns", name)
                        .with(its -> {
                            its.uid = name;
                            its.created = now.getEpochSecond();
                            its.scheduler = name.startsWith("db") ? "ours" : "theirs";
                            its.needs =
                                    new PodNeeds(
                                            cores == 0 ? Map.of() : Map.of("cpu", cores),
                                            List.of(),
                                            List.of(),
                                            true,
                                            List.of(),
                                            List.of(),
                                            false,
                                            PodMounts.NONE,
                                            new PodNeeds.Priority(priority, true),
                                            List.of(),
                                            Set.of(ports),
                                            PodResources.NONE);
                        });
        return new Occupant(pod, false, 0, 0, Occupant.Attempt.NONE);
    }

    private Occupant victim() {
        return new Occupant(
                pod("victim", 8, 0).pod(), true, now.getEpochSecond(), 0, Occupant.Attempt.NONE);
    }

    private Occupant unschedulable(Occupant pod, String... nominated) {
        unbound.put(
                new Occupant(
                        pod.pod()
                                .reservedOn(Stream.of(nominated).findFirst())
                                .with(its ->
                                        its.scheduled =
                                                new PodScheduled(
                                                        true,
                                                        false,
                                                        "0/1 nodes are available",
                                                        "")),
                        false,
                        0,
                        0,
                        Occupant.Attempt.NO_ROOM));
        return pod;
    }

    private Occupant created(Occupant pod) {
        unbound.put(pod);
        return pod;
    }

    private Occupant preempting(Occupant pod) {
        return unschedulable(created(pod), "n");
    }

    private void bind(Occupant pod) {
        meanwhile = () -> {};
        bound.add(new Occupant(pod.pod(), false, 0, now.getEpochSecond(), Occupant.Attempt.NONE));
        unbound.remove(pod.pod().key());
    }

    private Optional<ReasonCode> ask(Occupant pod) {
        stored.put(pod.pod().name(), pod);
        var binding =
                new SharedNodes.Binding(
                        "ns", pod.pod().name(), pod.uid(), NODE, unbound.isOurs(pod));
        return nodes.concerns(binding) ? nodes.refusal(binding, view) : Optional.empty();
    }

    private void pass(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            now = now.plusSeconds(1);
            reservedRoom.nextToRead().ifPresent(node -> reservedRoom.saw(node, List.copyOf(bound)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "db, web, 7, 4, true",
        "db, web, 6, 4, false",
        "db, web, 7, 5, false",
        "db, web, 7, 6, false",
        "web, db, 7, 4, true",
        "web, db, 6, 4, false",
        "web, db, 7, 5, true",
        "web, db, 7, 6, false"
    })
    void refusesOnlyALowerPriorityPodThatWouldTakeReservedRoom(
            String preemptor, String other, long cores, int priority, boolean refused) {
        bound.add(victim());
        preempting(pod(preemptor, 10, 5));

        assertThat(ask(pod(other, cores, priority)))
                .isEqualTo(refused ? Optional.of(ReasonCode.ROOM_CLEARED) : Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({
        "/TCP/80, /TCP/80, true",
        "/TCP/80, 127.0.0.1/TCP/80, true",
        "127.0.0.1/TCP/80, /TCP/80, true",
        "/TCP/80, /UDP/80, false",
        "127.0.0.2/TCP/80, 127.0.0.1/TCP/80, false"
    })
    void aReservationIncludesHostPorts(String held, String asked, boolean refused) {
        preempting(pod("db", 1, 5, held));

        assertThat(ask(pod("web", 1, 0, asked)).isPresent()).isEqualTo(refused);
    }

    @Test
    void bindingsThatAreUnderWayCountTogether() {
        preempting(pod("db", 10, 5));

        assertThat(ask(pod("web-1", 4, 0))).isEmpty();
        assertThat(ask(pod("web-1", 4, 0))).isEmpty();
        assertThat(ask(pod("web-2", 4, 0))).contains(ReasonCode.ROOM_CLEARED);
        pass(AssumedPods.Stage.ADMITTED.lifetime().plusSeconds(1));
        assertThat(ask(pod("web-2", 4, 0))).isEmpty();
    }

    @Test
    void allowsAPodThatRequestsNoneOfTheScarceResource() {
        bound.add(pod("other", 10, 9));
        preempting(pod("db", 10, 5));

        assertThat(ask(pod("agent", 0, 0))).isEmpty();
    }

    @Test
    void aNominationWithoutVictimsReservesNoNode() {
        unschedulable(unschedulable(pod("db", 10, 5)), "n");
        pass(ReservedRoom.READ);

        assertThat(reservedRoom.nodesOfOurs()).isEmpty();
        assertThat(ask(pod("web", 10, 0))).isEmpty();
    }

    @Test
    void aNewInstanceFindsTheVictimsAndHoldsUntilAMinuteAfterThem() {
        bound.add(victim());
        unschedulable(pod("db", 10, 5), "n");
        pass(Duration.ofMinutes(3));
        bound.clear();

        pass(ReservedRoom.AFTER_VICTIMS.minus(ReservedRoom.READ));
        assertThat(reservedRoom.nodesOfOurs()).containsExactly("n");
        pass(ReservedRoom.READ);
        assertThat(reservedRoom.nodesOfOurs()).isEmpty();
    }

    @Test
    void aVictimThatNeverGoesDoesNotHoldItsNodeForEver() {
        bound.add(victim());
        preempting(pod("db", 10, 5));

        pass(ReservedRoom.STUCK.plus(ReservedRoom.AFTER_VICTIMS));

        assertThat(ask(pod("web", 8, 0))).isEmpty();
    }

    @Test
    void aLateBindingIsRefusedIfThePreemptorWasBoundButNotIfItWasDeleted() {
        bind(preempting(pod("db", 10, 5)));
        assertThat(ask(pod("web", 10, 0))).contains(ReasonCode.ROOM_CLEARED);

        bound.clear();
        assertThat(ask(pod("web", 10, 0))).isEmpty();
        pass(ReservedRoom.SEEN);
        assertThat(reservedRoom.nodesOfOurs()).isEmpty();
    }

    @Test
    void filterClosesTheNodeOnlyToThoseWhoWouldBeRefused() {
        view = ClusterView.EMPTY.apply(new Change.NodePut(NODE));
        bound.addAll(List.of(victim(), pod("other", 2, 9)));
        preempting(pod("web", 10, 5));
        pass(Duration.ofSeconds(1));

        assertThat(nodes.reservedAgainst(created(pod("db", 5, 0)).pod(), view, Set.of()))
                .containsExactly("n");
        assertThat(nodes.reservedAgainst(created(pod("db", 4, 0)).pod(), view, Set.of())).isEmpty();
    }

    @Test
    void theOtherSchedulerGoesFirstAndOursIsRefusedOnce() {
        Occupant web = unschedulable(pod("web", 10, 0));
        Occupant db = unschedulable(pod("db", 10, 0));
        meanwhile = () -> bind(web);

        assertThat(ask(db)).contains(ReasonCode.ROOM_TAKEN);
        assertThat(slept).isPositive().isLessThan(Competition.MAX_YIELD);
        assertThat(ask(db)).isEmpty();
    }

    @Test
    void aPodThatWasBoundJustBeforeCountsAlthoughNobodyWaitsAnyMore() {
        Occupant db = unschedulable(pod("db", 10, 0));
        bind(unschedulable(pod("web", 10, 0)));

        assertThat(ask(db)).contains(ReasonCode.ROOM_TAKEN);
        assertThat(slept).isZero();
    }

    @Test
    void aNewPodOfOursGivesWayToOneThatHasWaited() {
        Occupant web = unschedulable(pod("web", 10, 0));
        Occupant db = created(pod("db", 10, 0));
        meanwhile = () -> bind(web);

        assertThat(ask(db)).contains(ReasonCode.ROOM_TAKEN);
        assertThat(ask(db)).isEmpty();
    }

    @Test
    void aNewPodOfOursIsNotBoundToRoomThatAWaitingOneHasJustGot() {
        Occupant web = unschedulable(pod("web", 10, 0));
        Occupant db = created(pod("db", 10, 0));
        bind(web);

        assertThat(ask(db)).contains(ReasonCode.ROOM_TAKEN);
        assertThat(slept).isZero();
    }

    @ParameterizedTest
    @CsvSource({"6, 0", "8, 300", "15, 1500", "17, 0"})
    void waitsOnlyForAPodThatNeedsTheSameRoom(long cores, long millis) {
        unschedulable(pod("web", cores, 0));

        assertThat(ask(created(pod("db", 2, 0)))).isEmpty();
        assertThat(slept).hasMillis(millis);
    }

    @Test
    void refusesANewPodWhoseRoomAnotherNewPodHasTaken() {
        Occupant web = created(pod("web", 10, 0));
        meanwhile = () -> bind(web);

        assertThat(ask(created(pod("db", 10, 0)))).contains(ReasonCode.ROOM_TAKEN);
    }

    @Test
    void yieldsToSeveralLaterPodsThatFillTheNodeTogether() {
        bound.add(pod("old", 3, 0));
        meanwhile = () -> IntStream.range(0, 4).forEach(i -> bind(created(pod("web-" + i, 3, 0))));

        assertThat(ask(created(pod("db", 3, 0)))).contains(ReasonCode.ROOM_TAKEN);
    }

    @Test
    void countsThePodsThatAreCreatedWhileTheNodeIsListed() {
        duringList =
                () -> {
                    duringList = () -> {};
                    now = now.plusMillis(100);
                    IntStream.range(0, 8).forEach(i -> bind(created(pod("web-" + i, 2, 0))));
                };

        assertThat(ask(created(pod("db", 2, 0)))).contains(ReasonCode.ROOM_TAKEN);
    }

    @Test
    void yieldsTheLastRoomToAPodThatIsCreatedAMomentLater() {
        meanwhile =
                () -> {
                    if (slept.toMillis() >= 250) {
                        bind(created(pod("web", 10, 0)));
                    }
                };

        assertThat(ask(created(pod("db", 10, 0)))).contains(ReasonCode.ROOM_TAKEN);
        assertThat(slept).isEqualTo(Competition.QUIET.plusMillis(250));
    }

    @ParameterizedTest
    @CsvSource({"2, 0, 1", "10, 1500, 2"})
    void aStreamOfNewPodsDelaysOnlyABindingThatLeavesLittleRoom(
            long cores, long millis, int reads) {
        meanwhile = () -> unbound.remove(created(pod("web", 1, 0)).pod().key());
        meanwhile.run();

        assertThat(ask(created(pod("db", cores, 0)))).isEmpty();
        assertThat(slept).hasMillis(millis);
        assertThat(lists).isEqualTo(reads);
    }

    private static Occupant after(Occupant.Attempt attempt, Occupant pod) {
        return new Occupant(pod.pod(), false, 0, 0, attempt);
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, 5, NONE, true",
        "NONE, 70, NONE, false",
        "GATED, 5, NONE, false",
        "NO_ROOM, 9000, NONE, true",
        "NO_NODE, 5, NONE, false",
        "NO_NODE, 9000, NO_NODE, true",
        "REJECTED, 5, NONE, false",
        "REJECTED, 5, REJECTED, true",
        "REJECTED, 70, NO_ROOM, false"
    })
    void waitsOnlyForAPodThatItsSchedulerMayBindNow(
            Occupant.Attempt theirs, long age, Occupant.Attempt ours, boolean waits) {
        created(after(theirs, pod("web", 15, 0)));
        now = now.plusSeconds(age);

        assertThat(ask(created(after(ours, pod("db", 2, 0))))).isEmpty();
        assertThat(slept.isPositive()).isEqualTo(waits);
    }

    @ParameterizedTest
    @CsvSource({"5, NONE, true", "86400, NONE, false", "86400, NO_ROOM, true"})
    void waitsForNoPodThatHasLongHadRoomOnTheNode(long age, Occupant.Attempt ours, boolean waits) {
        IntStream.range(0, 4)
                .forEach(i -> created(after(Occupant.Attempt.NO_ROOM, pod("web-" + i, 4, 0))));
        now = now.plusSeconds(age);

        assertThat(ask(created(after(ours, pod("db", 1, 0))))).isEmpty();
        assertThat(slept.isPositive()).isEqualTo(waits);
    }

    @ParameterizedTest
    @CsvSource({"dedicated, false", "node.kubernetes.io/unschedulable, true"})
    void waitsForNoPodThatATaintKeepsAwayForGood(String taint, boolean waits) {
        NodeState tainted =
                new NodeState(
                        "n",
                        Map.of(),
                        true,
                        0,
                        true,
                        List.of(new NodeState.Taint(taint, "", "NoSchedule")),
                        NODE.allocatable(),
                        List.of());
        unschedulable(pod("web", 15, 0));
        created(pod("db", 2, 0));

        assertThat(nodes.refusal(new SharedNodes.Binding("ns", "db", "", tainted, true), view))
                .isEmpty();
        assertThat(slept.isPositive()).isEqualTo(waits);
    }

    @Test
    void anOlderPodWhoseBindingIsAtAnotherInstanceGoesFirst() {
        Occupant older = created(pod("db-0", 8, 0));
        bind(pod("web", 8, 0));
        meanwhile =
                () -> {
                    if (slept.toSeconds() >= 2) {
                        bind(older);
                    }
                };

        assertThat(ask(created(pod("db-1", 8, 0)))).contains(ReasonCode.ROOM_TAKEN);
        assertThat(slept).hasSeconds(2);
    }

    @Test
    void theOlderPodDoesNotWaitForTheYounger() {
        created(pod("db-1", 8, 0));
        bind(pod("web", 8, 0));

        assertThat(ask(created(pod("db-0", 8, 0)))).isEmpty();
        assertThat(slept).isEqualTo(Competition.QUIET);
    }

    @Test
    void anOlderPodThatIsNeverBoundCostsOneRetry() {
        unschedulable(pod("db-0", 8, 0));
        Occupant younger = created(pod("db-1", 8, 0));
        bind(pod("web-1", 1, 0));
        assertThat(ask(younger)).contains(ReasonCode.ROOM_TAKEN);

        bind(pod("web-2", 1, 0));
        assertThat(ask(created(after(Occupant.Attempt.FAILED, younger)))).isEmpty();
    }

    @Test
    void refusesAgainIfAFurtherPodHasTakenTheRoom() {
        Occupant db = created(pod("db", 10, 0));
        bind(pod("web-1", 10, 0));
        assertThat(ask(db)).contains(ReasonCode.ROOM_TAKEN);

        bound.clear();
        bind(pod("web-2", 10, 0));
        assertThat(ask(db)).contains(ReasonCode.ROOM_TAKEN);
    }

    @Test
    void trustsTheSchedulersCountOfPodsThatWereBoundEarlier() {
        bind(pod("web", 10, 0));
        now = now.plusSeconds(5);

        assertThat(ask(created(pod("db", 10, 0)))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, 5, 599, true",
        "NONE, 5, 600, false",
        "NONE, 6, 1, false",
        "GATED, 5, 1, false"
    })
    void aNominatedPodOfAnotherSchedulerCountsOnItsNode(
            Occupant.Attempt attempt, int priority, long seconds, boolean reserved) {
        created(
                new Occupant(
                        pod("web", 10, 5).pod().reservedOn(Optional.of("n")),
                        false,
                        0,
                        0,
                        attempt));
        pass(Duration.ofSeconds(seconds));
        Occupant db = pod("db", 10, priority);

        view = ClusterView.EMPTY.apply(new Change.NodePut(NODE));
        assertThat(nodes.reservedAgainst(created(db).pod(), view, Set.of()).contains("n"))
                .isEqualTo(reserved);
        assertThat(ask(db))
                .isEqualTo(reserved ? Optional.of(ReasonCode.ROOM_CLEARED) : Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"1", "20000", "40000"})
    void aTenantsBacklogIsBoundedAndDisplacesNoPodOfAnotherNamespace(int length) {
        created(pod("web", 1, 0));
        Map<String, String> labels = Map.of("text", "x".repeat(length));

        for (int i = 0; i < 5000; i++) {
            PodState pod = PodState.pending("tenant", "p" + i).with(its -> its.labels = labels);
            created(new Occupant(pod, false, 0, 0, Occupant.Attempt.NONE));
        }

        assertThat(unbound.all()).hasSizeLessThan(UnboundPods.MAX_TOTAL_SIZE / (length + 500));
        assertThat(unbound.find("ns/web", "")).isPresent();
        assertThat(unbound.find("tenant/p4999", "").isPresent())
                .isEqualTo(length < UnboundPods.MAX_POD_SIZE);
    }

    @Test
    void aBindingOfAnotherSchedulerToAnUnreservedNodeCostsNoRequest() {
        assertThat(ask(created(pod("web", 1, 0)))).isEmpty();

        assertThat(lists).isZero();
    }

    @Test
    void allowsTheBindingIfTheApiServerCannotBeRead() {
        preempting(pod("db", 10, 5));
        away = true;

        assertThat(ask(pod("web", 10, 0))).isEmpty();
        assertThat(ask(pod("db", 10, 5))).isEmpty();
        assertThat(lists).isEqualTo(2);
    }

    @Test
    void aPodThatTheWatchLacksIsKeptFromAReservedNodeWithoutTheApiServer() {
        view = ClusterView.EMPTY.apply(new Change.NodePut(NODE));
        preempting(pod("web", 10, 5));
        away = true;

        assertThat(nodes.reservedAgainst(pod("db", 10, 0).pod(), view, Set.of("victim")))
                .containsExactly("n");
    }

    /** Has the node listed, and lets the time pass for which that pod is assumed. */
    private void listOnce() {
        Occupant first = created(pod("db-first", 1, 0));
        assertThat(ask(first)).isEmpty();
        bind(first);
        pass(Duration.ofSeconds(5));
        lists = 0;
    }

    /** Small pods keep a binding from waiting for pods that do not exist yet. */
    private void bindSmallPods(String prefix, int count) {
        IntStream.range(0, count).forEach(i -> bind(created(pod(prefix + i, 1, 0))));
    }

    @ParameterizedTest
    @CsvSource({"web, 10, 0", "web, 11, 1", "db, 10, 0", "db, 11, 1"})
    void aNodeIsListedAgainOnlyIfItMayBeOverThreeQuartersFull(String prefix, int since, int reads) {
        listOnce();
        bindSmallPods(prefix, since);
        pass(Duration.ofSeconds(5));

        assertThat(ask(created(pod("db", 1, 0)))).isEmpty();
        assertThat(lists > 0).isEqualTo(reads > 0);
    }

    @Test
    void aRememberedListDoesNotHideThatAnotherSchedulerHasFilledTheNode() {
        listOnce();
        Occupant db = created(pod("db", 1, 0));
        bindSmallPods("web", 15);

        assertThat(ask(db)).contains(ReasonCode.ROOM_TAKEN);
    }

    @Test
    void bindingsThatNeededNoListCountTogether() {
        listOnce();
        List<Occupant> ours =
                IntStream.range(0, 12).mapToObj(i -> created(pod("db" + i, 1, 0))).toList();

        ours.subList(0, 11).forEach(this::ask);
        assertThat(lists).isZero();
        assertThat(ask(ours.getLast())).isEmpty();
        assertThat(lists).isPositive();
    }

    @Test
    void olderPodsThatTheOtherInstanceMayHaveAdmittedCount() {
        listOnce();
        IntStream.range(0, 10).forEach(i -> created(pod("db" + i, 1, 0)));
        pass(Duration.ofSeconds(1));
        Occupant db = created(pod("db", 1, 0));
        bindSmallPods("web", 5);

        assertThat(ask(db)).contains(ReasonCode.ROOM_TAKEN);
    }

    @Test
    void aPodThatTheViewShowsOnAnotherNodeDoesNotCount() {
        listOnce();
        Occupant large = created(pod("db-large", 14, 0));
        unbound.remove(large.pod().key());
        view = view.apply(new Change.PodPut(large.pod().with(its -> its.node = Optional.of("m"))));

        assertThat(ask(created(pod("db", 1, 0)))).isEmpty();
        assertThat(lists).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"old list", "broken watch", "unknown pod", "reservation", "host port"})
    void anEmptyNodeIsListedAgainWhereMemoryCannotTell(String cause) {
        listOnce();
        switch (cause) {
            case "old list" -> pass(RememberedLists.LIFETIME);
            case "broken watch" -> nodes.tick(false);
            case "unknown pod" -> unbound.remove("ns/too-large-to-be-kept");
            case "reservation" -> preempting(pod("web", 1, 5));
            default -> {}
        }
        Occupant db = cause.equals("host port") ? pod("db", 1, 0, "/TCP/80") : pod("db", 1, 0);

        assertThat(ask(created(db))).isEmpty();
        assertThat(lists).isOne();
    }
}
