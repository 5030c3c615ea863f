package dev.holdfast.guard;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.scaledown.OperatorKind;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.StatefulSetState;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    private List<String> refused() throws IOException {
        SharedState state = new SharedState(cluster.view());
        Guard guard =
                new Guard(
                        state,
                        UnaryOperator.identity(),
                        InstantSource.fixed(SharedState.NOW),
                        Runnable::run);
        Restarts restarts = new Restarts(guard, state, owners);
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
                        true));

        assertThat(refused())
                .containsExactly(
                        EvictionCaller.STATEFULSET_CONTROLLER, EvictionCaller.CONTROLLER_MANAGER);
    }
}
