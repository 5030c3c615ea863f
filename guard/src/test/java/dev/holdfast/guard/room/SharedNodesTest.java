package dev.holdfast.guard.room;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.fit.Occupant;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Forced orders of two schedulers on one node of 16 cores. Pods whose names begin with db are ours.
 */
final class SharedNodesTest implements SharedNodes.Pods {
    private static final NodeState NODE =
            new NodeState("n", Map.of(), true, 0, true, List.of(), Map.of("cpu", 16L), List.of());

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final List<Occupant> bound = new ArrayList<>();
    private final Map<String, Occupant> stored = new HashMap<>();
    private final ClearedRoom cleared = new ClearedRoom(() -> now, () -> {});
    private final UnboundPods unbound = new UnboundPods(Schedulers.of("ours"), cleared);
    private final SharedNodes nodes =
            new SharedNodes(unbound, cleared, this, () -> now, this::sleep);
    private Runnable meanwhile = () -> {};
    private Duration slept = Duration.ZERO;
    private boolean away;
    private int lists;

    @Override
    public Optional<Occupant> named(String namespace, String name) {
        return Optional.ofNullable(stored.get(name));
    }

    @Override
    public List<Occupant> on(String node) throws IOException {
        lists++;
        if (away) {
            throw new IOException("connection refused");
        }
        return List.copyOf(bound);
    }

    private void sleep(Duration time) {
        slept = slept.plus(time);
        meanwhile.run();
    }

    private static Occupant pod(String name, long cores, int priority, String... ports) {
        PodState pod =
                PodState.pending("ns", name)
                        .with(its -> {
                            its.uid = name;
                            its.scheduler = name.startsWith("db") ? "ours" : "theirs";
                            its.needs =
                                    new PodNeeds(
                                            cores == 0 ? Map.of() : Map.of("cpu", cores),
                                            List.of(),
                                            List.of(),
                                            true,
                                            List.of(),
                                            false,
                                            false,
                                            false,
                                            new PodNeeds.Priority(priority, true),
                                            List.of(),
                                            Set.of(ports));
                        });
        return new Occupant(pod, false, 0, Occupant.Attempt.NONE);
    }

    private Occupant victim() {
        return new Occupant(
                pod("victim", 8, 0).pod(), true, now.getEpochSecond(), Occupant.Attempt.NONE);
    }

    private Occupant unschedulable(Occupant pod, String... nominated) {
        unbound.put(
                new Occupant(
                        pod.pod()
                                .reservedOn(Stream.of(nominated).findFirst())
                                .with(its -> its.unschedulable = "0/1 nodes are available"),
                        false,
                        0,
                        Occupant.Attempt.UNSCHEDULABLE));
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
        bound.add(pod);
        unbound.remove(pod.pod().key());
    }

    private Optional<ReasonCode> ask(Occupant pod) {
        stored.put(pod.pod().name(), pod);
        var binding =
                new SharedNodes.Binding(
                        "ns", pod.pod().name(), pod.uid(), NODE, unbound.isOurs(pod));
        return nodes.concerns(binding) ? nodes.refusal(binding) : Optional.empty();
    }

    private void pass(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            now = now.plusSeconds(1);
            cleared.nextToRead().ifPresent(node -> cleared.saw(node, List.copyOf(bound)));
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
    void onlyALesserPodThatWouldTakeTheClearedRoomIsRefused(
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
    void aHostPortIsRoomToo(String held, String asked, boolean refused) {
        preempting(pod("db", 1, 5, held));

        assertThat(ask(pod("web", 1, 0, asked)).isPresent()).isEqualTo(refused);
    }

    @Test
    void bindingsThatAreUnderWayCountTogether() {
        preempting(pod("db", 10, 5));

        assertThat(ask(pod("web-1", 4, 0))).isEmpty();
        assertThat(ask(pod("web-1", 4, 0))).isEmpty();
        assertThat(ask(pod("web-2", 4, 0))).contains(ReasonCode.ROOM_CLEARED);
        pass(SharedNodes.IN_FLIGHT.plusSeconds(1));
        assertThat(ask(pod("web-2", 4, 0))).isEmpty();
    }

    @Test
    void aPodThatTakesNothingOfWhatIsLackingPasses() {
        bound.add(pod("other", 10, 9));
        preempting(pod("db", 10, 5));

        assertThat(ask(pod("agent", 0, 0))).isEmpty();
    }

    @Test
    void aNominationWithoutVictimsHoldsNothing() {
        unschedulable(unschedulable(pod("db", 10, 5)), "n");
        pass(ClearedRoom.READ);

        assertThat(cleared.nodesOfOurs()).isEmpty();
        assertThat(ask(pod("web", 10, 0))).isEmpty();
    }

    @Test
    void aNewInstanceFindsTheVictimsAndHoldsUntilAMinuteAfterThem() {
        bound.add(victim());
        unschedulable(pod("db", 10, 5), "n");
        pass(Duration.ofMinutes(3));
        bound.clear();

        pass(ClearedRoom.AFTER_VICTIMS.minus(ClearedRoom.READ));
        assertThat(cleared.nodesOfOurs()).containsExactly("n");
        pass(ClearedRoom.READ);
        assertThat(cleared.nodesOfOurs()).isEmpty();
    }

    @Test
    void aVictimThatNeverGoesDoesNotHoldItsNodeForEver() {
        bound.add(victim());
        preempting(pod("db", 10, 5));

        pass(ClearedRoom.STUCK.plus(ClearedRoom.AFTER_VICTIMS));

        assertThat(ask(pod("web", 8, 0))).isEmpty();
    }

    @Test
    void aLateBindingIsRefusedIfThePreemptorWasBoundButNotIfItWasDeleted() {
        bind(preempting(pod("db", 10, 5)));
        assertThat(ask(pod("web", 10, 0))).contains(ReasonCode.ROOM_CLEARED);

        bound.clear();
        assertThat(ask(pod("web", 10, 0))).isEmpty();
        pass(ClearedRoom.SEEN);
        assertThat(cleared.nodesOfOurs()).isEmpty();
    }

    @Test
    void filterClosesTheNodeOnlyToThoseWhoWouldBeRefused() {
        ClusterView view = ClusterView.EMPTY.apply(new Change.NodePut(NODE));
        bound.addAll(List.of(victim(), pod("other", 2, 9)));
        preempting(pod("web", 10, 5));
        pass(Duration.ofSeconds(1));

        assertThat(nodes.closedTo(view, () -> Optional.of(pod("db", 5, 0)), Set.of()))
                .containsExactly("n");
        assertThat(nodes.closedTo(view, () -> Optional.of(pod("db", 4, 0)), Set.of())).isEmpty();
    }

    @Test
    void theOtherSchedulerGoesFirstAndOursIsRefusedOnce() {
        Occupant web = unschedulable(pod("web", 10, 0));
        Occupant db = unschedulable(pod("db", 10, 0));
        meanwhile = () -> bind(web);

        assertThat(ask(db)).contains(ReasonCode.ROOM_TAKEN);
        assertThat(slept).isPositive().isLessThan(SharedNodes.YIELD);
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
    @CsvSource({"6, 0", "7, 1", "17, 0"})
    void oursWaitsASecondAndOnlyForAPodThatWantsItsRoom(long cores, long seconds) {
        unschedulable(pod("web", cores, 0));

        assertThat(ask(unschedulable(pod("db", 10, 0)))).isEmpty();
        assertThat(slept).hasSeconds(seconds);
    }

    @Test
    void otherBindingsCostNoRequest() {
        assertThat(ask(unschedulable(pod("db-alone", 10, 0)))).isEmpty();
        Occupant web = unschedulable(unschedulable(created(pod("web", 1, 0))));
        assertThat(ask(web)).isEmpty();
        bind(web);
        Occupant db = created(pod("db-new", 10, 0));
        bind(created(pod("web-bound", 1, 0)));
        created(pod("web-new", 1, 0));
        assertThat(ask(db)).isEmpty();

        assertThat(lists).isZero();
    }

    @Test
    void whatCannotBeReadRefusesNothing() {
        preempting(pod("db", 10, 5));
        away = true;

        assertThat(ask(pod("web", 10, 0))).isEmpty();
        assertThat(lists).isOne();
    }
}
