package dev.holdfast.guard;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.database.AcceptedRisks;
import dev.holdfast.view.database.UnreadObject;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** The database {@code ns/p} on a2, b2 and c2 needs a Keeper on a1, b1 and c2. */
final class NeededDatabasesTest {

    private static final String MAJORITY = "replication: {factor: 3}, survive: [{lose: {node: 1}}]";
    private static final Map<String, String> KEEPER = Map.of("app", "keeper");

    private final ClusterView seen = cluster();

    private static ClusterView cluster() {
        SmallCluster cluster = new SmallCluster().nodes("a1", "a2", "b1", "b2", "c1", "c2");
        cluster.db("db-0@a2", "db-1@b2", "db-2@c2").enforce(MAJORITY);
        cluster.pod("k-0", "a1", KEEPER).pod("k-1", "b1", KEEPER).pod("k-2", "c2", KEEPER);
        for (String pod : List.of("k-0", "k-1", "k-2")) {
            cluster.volume(pod, NodeAffinity.ANYWHERE, new Copies.Elsewhere("a filer"));
        }
        cluster.policy(
                "keeper",
                "{selector: {matchLabels: {app: keeper}}, roles: [{%s}]}".formatted(MAJORITY));
        var found =
                Map.of("ns/p", List.of(new DatabaseNeed("Keeper", "ns/keeper", Set.of(), true)));
        var needs =
                new DatabaseFacts.Needs(
                        found, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of());
        cluster.put(
                new Change.FactsPut(
                        "ns",
                        new DatabaseFacts(
                                DatabaseFacts.NONE.signs(),
                                needs,
                                Map.of(),
                                Set.of(),
                                AcceptedRisks.NONE,
                                Set.of(),
                                DiskFacts.NONE)));
        return cluster.view();
    }

    @Test
    void aSignOnAMemberOfTheNeededDatabaseCountsBeforeTheWatchBringsIt() throws IOException {
        var down =
                new DatabaseFacts.Down(
                        requireNonNull(seen.pod("ns", "k-0")).uid(), "it is fenced", false);
        SharedState withSign =
                new SharedState(seen) {
                    @Override
                    public DatabaseFacts facts(ClusterView view, PolicyMembers policy) {
                        return policy.policy().name().equals("keeper")
                                ? view.facts("ns")
                                        .with(
                                                new DatabaseFacts.Signs(
                                                        Map.of("k-0", down), Map.of(), Map.of()))
                                : view.facts("ns");
                    }
                };

        assertThat(new SharedState(seen).evict(seen, "db-2", 0))
                .isInstanceOf(Verdict.Allowed.class);
        assertThat(withSign.evict(seen, "db-2", 0))
                .isInstanceOfSatisfying(
                        Verdict.Refused.class,
                        refused ->
                                assertThat(refused.reasons().getFirst().message())
                                        .contains(
                                                "would not work without node c2", "it is fenced"));
    }

    @Test
    void anUnreadConfigMapRefusesNothingAndIsNamedInAWarning() throws IOException {
        var unread =
                List.of(
                        new UnreadObject(
                                "configmaps", "Holdfast could not list configmaps", false));
        ClusterView view =
                seen.apply(
                        new Change.FactsPut(
                                "ns",
                                seen.facts("ns")
                                        .withUnreadObjects(Map.of("db-2", unread, "k-0", unread))));

        assertThat(new SharedState(view).evict(view, "db-2", 0))
                .isInstanceOfSatisfying(
                        Verdict.Allowed.class,
                        allowed ->
                                assertThat(allowed.warnings())
                                        .anyMatch(text ->
                                                text.contains("could not list configmaps")));
    }

    @Test
    void anEvictionWaitsWhileTheFactsAreBeingRead() throws IOException {
        var newest =
                new AtomicReference<>(
                        seen.apply(
                                new Change.FactsPut(
                                        "ns", DatabaseFacts.NONE.withPending(Set.of("ns/p")))));
        Guard guard =
                new Guard(
                        new SharedState(seen),
                        _ -> requireNonNull(newest.get()),
                        InstantSource.fixed(SharedState.NOW),
                        Runnable::run);

        CompletableFuture<Verdict> verdict = guard.evict(seen, "ns", "db-2", "", true);
        assertThat(verdict).isNotDone();
        assertThat(Guard.await(guard.restart(seen, "ns", "db-2", true)))
                .isInstanceOf(Verdict.Busy.class);
        newest.set(seen);

        assertThat(Guard.await(verdict)).isInstanceOf(Verdict.Allowed.class);
    }
}
