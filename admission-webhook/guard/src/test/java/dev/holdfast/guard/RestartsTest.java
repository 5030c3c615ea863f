package dev.holdfast.guard;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.scaledown.OperatorKind;
import dev.holdfast.reason.Reason;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.HostPathVolume;
import dev.holdfast.view.pod.PodMounts;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Who is refused the deletion of db-2 while db-0 is down. The view has seen no owner change. */
class RestartsTest {
    private static final String NAMED = "system:serviceaccount:ns:operator";
    private static final String INSTALLED = "system:serviceaccount:operators:all";
    private static final String OF_ANOTHER_POLICY = "system:serviceaccount:ns:other";
    private static final String OF_THE_SYSTEM = "system:serviceaccount:kube-system:node-controller";

    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "b1", "c1")
                    .policy(
                            "p",
                            policy(
                                    "db",
                                    "{name: operator}, {namespace: kube-system, name: node-controller}"))
                    .policy("q", policy("other", "{name: other}"))
                    .owner("db", 3, SmallCluster.DB)
                    .db("db-0@a1", "db-1@b1", "db-2@c1")
                    .change("db-0", pod -> pod.ready = false);
    private final StoredOwners owners = new StoredOwners(cluster.view());
    private final StatefulSetState set = requireNonNull(cluster.view().owner("ns", "db"));

    private static String policy(String app, String operators) {
        return "{enforcement: Enforce, selector: {matchLabels: {app: %s}}, roles: [{name: db, replication: {factor: 3}}], operators: [%s]}"
                .formatted(app, operators);
    }

    private Restarts restarts(Consumer<PodState> recreated) {
        SharedState state = new SharedState(cluster.view());
        Guard guard =
                new Guard(
                        state,
                        UnaryOperator.identity(),
                        InstantSource.fixed(SharedState.NOW),
                        Runnable::run);
        return new Restarts(guard, state, owners, recreated);
    }

    private Verdict deleteAsController(Restarts restarts, String pod) throws IOException {
        EvictionCaller controller =
                new EvictionCaller(EvictionCaller.STATEFULSET_CONTROLLER, Set.of());
        return Guard.await(restarts.judge(cluster.view(), "ns", pod, controller, false));
    }

    private List<String> refused() throws IOException {
        Restarts restarts = restarts(_ -> {});
        List<String> refused = new ArrayList<>();
        for (String user :
                List.of(
                        EvictionCaller.STATEFULSET_CONTROLLER,
                        EvictionCaller.CONTROLLER_MANAGER,
                        NAMED,
                        INSTALLED,
                        OF_ANOTHER_POLICY,
                        OF_THE_SYSTEM)) {
            EvictionCaller caller = new EvictionCaller(user, Set.of(INSTALLED));
            if (Guard.await(restarts.judge(cluster.view(), "ns", "db-2", caller, true))
                    instanceof Verdict.Refused) {
                refused.add(user);
            }
        }
        return refused;
    }

    private void stored(StatefulSetState changed) {
        owners.view = owners.view.apply(new Change.StatefulSetPut(changed));
    }

    @Test
    void theControllerAndTheOperatorsOfThePodsOwnPolicyAreGuarded() throws IOException {
        assertThat(refused())
                .containsExactly(
                        EvictionCaller.STATEFULSET_CONTROLLER,
                        EvictionCaller.CONTROLLER_MANAGER,
                        NAMED,
                        INSTALLED);
    }

    @Test
    void theStrategyRecreateLetsOnlyItsControllerStopAllMembers() throws IOException {
        cluster.local("db-0", "a1").local("db-1", "b1").local("db-2", "c1");
        owners.recreatesTo = Optional.of("new");
        assertThat(refused()).containsExactly(NAMED, INSTALLED);

        List<String> announced = new ArrayList<>();
        Restarts restarts = restarts(pod -> announced.add(pod.name()));
        assertThat(deleteAsController(restarts, "db-1")).isInstanceOf(Verdict.Allowed.class);
        assertThat(deleteAsController(restarts, "db-2")).isInstanceOf(Verdict.Allowed.class);
        assertThat(announced).containsExactly("db-1", "db-2");
    }

    @Test
    void aScaleDownIsStillGuardedUnlessARecreateRuns() throws IOException {
        cluster.local("db-0", "a1").local("db-1", "b1").local("db-2", "c1");
        stored(set.withReplicas(2));
        owners.recreatesTo = Optional.of("");
        assertThat(refused()).contains(EvictionCaller.STATEFULSET_CONTROLLER);
        owners.recreatesTo = Optional.of("new");
        assertThat(refused()).isEmpty();
    }

    @Test
    void theStrategyRecreateKeepsTheDataOfMembersThatAreNotReady() throws IOException {
        cluster.change("db-1", pod -> pod.ready = false).change("db-2", pod -> pod.ready = false);
        assertThat(deleteAsController(restarts(_ -> {}), "db-0"))
                .isInstanceOf(Verdict.NotAsked.class);

        owners.recreatesTo = Optional.of("new");
        assertThat(deleteAsController(restarts(_ -> {}), "db-0"))
                .isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void theStrategyRecreateStopsNoMemberWhileTheStatusStillNamesTheOldRevision()
            throws IOException {
        cluster.change("db-0", pod -> pod.ready = true);
        owners.recreatesTo = Optional.of("");

        assertThat(deleteAsController(restarts(_ -> {}), "db-2"))
                .isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void theStrategyRecreateIsCheckedForAllOldRevisionsTogether() throws IOException {
        cluster.change(
                "db-0",
                pod -> {
                    pod.ready = true;
                    pod.labels = new HashMap<>(pod.labels);
                    pod.labels.put("controller-revision-hash", "older");
                });
        owners.recreatesTo = Optional.of("new");
        assertThat(deleteAsController(restarts(_ -> {}), "db-2"))
                .isInstanceOf(Verdict.Refused.class);

        owners.recreatesTo = Optional.of("older");
        assertThat(deleteAsController(restarts(_ -> {}), "db-2"))
                .isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void theStrategyRecreateLeavesNoLastHostPathUnlessThePodsArePinned() throws IOException {
        List<HostPathVolume> paths =
                List.of(new HostPathVolume("/srv/db", "data", true, List.of()));
        for (String name : List.of("db-0", "db-1", "db-2")) {
            cluster.change(
                    name,
                    pod -> {
                        pod.ready = true;
                        pod.needs =
                                new PodNeeds(
                                        Map.of(),
                                        List.of(),
                                        List.of(),
                                        false,
                                        List.of(),
                                        paths,
                                        false,
                                        PodMounts.NONE,
                                        pod.needs.priority(),
                                        List.of(),
                                        Set.of(),
                                        pod.needs.resources());
                    });
        }
        owners.recreatesTo = Optional.of("new");
        assertThat(deleteAsController(restarts(_ -> {}), "db-0"))
                .isInstanceOf(Verdict.Refused.class);

        for (String name : List.of("db-0", "db-1", "db-2")) {
            PodState pinned = cluster.pod(name).pinnedTo(cluster.pod(name).node().orElseThrow());
            cluster.change(name, pod -> pod.constraints = pinned.constraints());
        }
        assertThat(deleteAsController(restarts(_ -> {}), "db-0"))
                .isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void theStrategyRecreateStopsNoMemberIfAllDataGoesWithThePods() throws IOException {
        cluster.change("db-0", pod -> pod.ready = true);
        owners.recreatesTo = Optional.of("new");

        Verdict verdict = deleteAsController(restarts(_ -> {}), "db-0");

        assertThat(Reason.withFixes(((Verdict.Refused) verdict).reasons()))
                .contains("HF4009", "RollingUpdate", "annotate pod db-0 db-1 db-2 --overwrite");
    }

    @Test
    void podThatIsNotReadyOrHasNoOwnerGoes() throws IOException {
        cluster.change("db-2", pod -> pod.ready = false);
        assertThat(refused()).isEmpty();

        cluster.db("db-2@c1").change("db-2", pod -> pod.owner = Optional.empty());
        assertThat(refused()).isEmpty();
    }

    @Test
    void podOfAStatefulSetThatIsStoppedDeletedOrGoneGoes() throws IOException {
        stored(set.withReplicas(0));
        assertThat(refused()).isEmpty();

        stored(set);
        owners.deleted = true;
        assertThat(refused()).isEmpty();

        owners.deleted = false;
        owners.view = owners.view.apply(new Change.StatefulSetGone("ns", "db"));
        assertThat(refused()).isEmpty();
    }

    @Test
    void podOfAResourceThatIsStoppedOrDeletedGoes() throws IOException {
        owners.resource = Optional.of(new OperatorKind.Resource(false, false, Set.of()));
        assertThat(refused()).hasSize(4);

        owners.resource = Optional.of(new OperatorKind.Resource(false, true, Set.of()));
        assertThat(refused()).isEmpty();

        owners.resource = Optional.of(new OperatorKind.Resource(true, false, Set.of()));
        assertThat(refused()).isEmpty();
    }

    @Test
    void podOfANamespaceThatIsDeletedGoes() throws IOException {
        owners.namespaceDeleted = true;

        assertThat(refused()).isEmpty();
    }

    @Test
    void onlyTheControllerWaitsWithAnOrdinalThatIsScaledAway() throws IOException {
        stored(set.withReplicas(2));

        assertThat(refused())
                .containsExactly(
                        EvictionCaller.STATEFULSET_CONTROLLER, EvictionCaller.CONTROLLER_MANAGER);
    }

    @Test
    void operatorThatDrainsAMemberBeforeItDeletesItIsNotRefused() throws IOException {
        stored(
                new StatefulSetState(
                        "ns",
                        "db",
                        3,
                        0,
                        set.template(),
                        List.of(),
                        Optional.empty(),
                        false,
                        Optional.of("CassandraDatacenter"),
                        true,
                        0));

        assertThat(refused())
                .containsExactly(
                        EvictionCaller.STATEFULSET_CONTROLLER, EvictionCaller.CONTROLLER_MANAGER);
    }
}
