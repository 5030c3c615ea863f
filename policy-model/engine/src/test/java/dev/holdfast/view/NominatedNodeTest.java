package dev.holdfast.view;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.testkit.SmallCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NominatedNodeTest {
    private static final Map<String, String> DB = Map.of("app", "db");

    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "a2", "b1", "c1")
                    .policy(
                            "p",
                            "{selector: {matchLabels: {app: db}}, roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]}");

    private List<String> refusedFor(String name) {
        PlacementDecision decision = Placement.decide(cluster.view(), pod(name), Instant.EPOCH);
        List<String> refused = new ArrayList<>();
        for (String node : List.of("a1", "a2", "b1", "c1")) {
            if (decision.objections()
                    .refusal(cluster.view().nodeId(node))
                    .equals(BETTER_ELSEWHERE)) {
                refused.add(node);
            }
        }
        return refused;
    }

    private static final Optional<ReasonCode> BETTER_ELSEWHERE =
            Optional.of(ReasonCode.BETTER_ELSEWHERE);

    private PodState pod(String name) {
        return requireNonNull(cluster.view().pod("ns", name));
    }

    @Test
    void aMemberCountsOnItsNominatedNode() {
        cluster.pod("db-1", Optional.empty(), DB, List.of());
        cluster.put(new Change.PodPut(nominated("db-0", "a1")));

        assertThat(refusedFor("db-1")).containsExactly("a1", "a2");
    }

    @Test
    void aBoundMemberIsWhereItIsBound() {
        cluster.pod("db-1", Optional.empty(), DB, List.of());
        cluster.put(new Change.PodPut(nominated("db-0", "a1")));

        cluster.pod("db-0", "b1", DB);

        assertThat(refusedFor("db-1")).containsExactly("b1");
    }

    private static PodState nominated(String name, String node) {
        return PodState.pending("ns", name)
                .with(pod -> {
                    pod.uid = name;
                    pod.labels = DB;
                    pod.reservedNode = Optional.of(node);
                });
    }
}
