package dev.holdfast.oracle;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.eviction.volume.StorageNode;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.DomainValue;
import dev.holdfast.policy.document.Documents;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.status.Survival;
import dev.holdfast.testkit.Answers;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The product's answers. */
final class ProductEngine implements Engine {
    private static final Instant SOON = Instant.ofEpochSecond(CaseCluster.CREATED + 1);
    private static final Instant LATE = Instant.ofEpochSecond(CaseCluster.CREATED + 1_000_000);

    /** A world as the product sees it. */
    static ClusterView view(World world) {
        return CaseCluster.read(world).apply(new Change.PolicyPut(policy(world)));
    }

    @SuppressWarnings("unchecked")
    private static DataPlacementPolicy policy(World world) {
        return Documents.decoded((Map<String, Object>) requireNonNull(world.policy().value()));
    }

    private static PodState pod(ClusterView view, World world, String name) {
        PodState pod = view.pod(policy(world).namespace(), name);
        if (pod == null) {
            throw new IllegalArgumentException("no pod " + name);
        }
        return pod;
    }

    @Override
    public List<GoalAnswer> goals(World world) {
        ClusterView view = view(world);
        List<GoalAnswer> answers = new ArrayList<>();
        view.forEachPolicy(policy -> {
            for (Survival.RoleReport role : Survival.of(view, policy)) {
                for (Survival.GoalReport goal : role.goals()) {
                    answers.add(
                            new GoalAnswer(
                                    role.name(),
                                    goal.index(),
                                    Result.valueOf(goal.result().name()),
                                    goal.margin().orElse(0),
                                    DomainValue.ids(goal.breakingFailure().orElse(List.of())),
                                    goal.lost().stream().map(Enum::name).toList()));
                }
            }
        });
        return answers;
    }

    @Override
    public Set<String> allowedNodes(World world, String pod, boolean waited) {
        ClusterView view = view(world);
        PlacementDecision decision =
                Placement.decide(view, pod(view, world, pod), waited ? LATE : SOON);
        Set<String> allowed = new TreeSet<>();
        for (Tree node : world.all("Node")) {
            if (decision.objections().refusal(view.nodeId(World.name(node))).isEmpty()) {
                allowed.add(World.name(node));
            }
        }
        if (!waited && !Placement.takesLesserNode(view, pod(view, world, pod), SOON)) {
            checkAllAtOnce(view, decision);
        }
        return allowed;
    }

    /** How good a node is for a pending pod; higher is better. */
    static int score(World world, String pod, String node) {
        ClusterView view = view(world);
        return Answers.scores(view, Placement.decide(view, pod(view, world, pod), SOON))[
                view.nodeId(node)];
    }

    /** The extender asks about all nodes at once, which takes another way through the engine. */
    private static void checkAllAtOnce(ClusterView view, PlacementDecision decision) {
        int[] nodes = IntStream.range(0, view.nodeBound()).toArray();
        byte[] verdicts = new byte[nodes.length];
        byte[] scores = new byte[nodes.length];
        decision.objections().verdicts(nodes, verdicts);
        decision.scorer().scores(nodes, scores);
        for (int node : nodes) {
            int alone = decision.objections().refusal(node).map(ReasonCode::number).orElse(0);
            assertThat((int) verdicts[node]).as("verdict on node %d", node).isEqualTo(alone);
            // Only the lowest points stand for several scores.
            if (scores[node] != 1 || scores[0] != 1) {
                assertThat(Integer.signum(scores[node] - scores[0]))
                        .as("score of node %d", node)
                        .isEqualTo(Integer.signum(decision.scorer().compare(node, 0)));
            }
        }
    }

    @Override
    public boolean mayBeEvicted(World world, String pod) {
        ClusterView view = view(world);
        return Eviction.of(view, pod(view, world, pod), PodAction.MOVE, SOON).allowed();
    }

    @Override
    public boolean mayDrainStorageOn(World world, String node) {
        ClusterView view = view(world);
        return new StorageDrain(view, _ -> true)
                .ofPod(new StorageNode(node, Set.of()), SOON)
                .allowed();
    }
}
