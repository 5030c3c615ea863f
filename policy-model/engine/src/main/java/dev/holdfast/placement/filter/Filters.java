package dev.holdfast.placement.filter;

import dev.holdfast.placement.member.MemberToPlace;
import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The hard rules of placement, prepared for one pod. The first that refuses a node gives the
 * reason. "Filters" in {@code docs/explanation/life-of-a-pod.md} has the same list.
 */
public final class Filters {
    static final List<Filter> IN_ORDER =
            List.of(
                    new Restore(),
                    new LostNode(),
                    new VolumeAffinity(),
                    new NodeSelector(),
                    new DomainLabelsPresent(),
                    new Taints(),
                    new StorageDriver(),
                    new ReplicaGroupKnown(),
                    new DrainedZone(),
                    new VolumeWithin(),
                    new CurrentCopy(),
                    new RequiredSpread(),
                    new StorageUp());

    private final ClusterView view;
    private final List<Prepared> checks = new ArrayList<>();

    private record Prepared(Filter filter, NodeCheck check) {}

    /**
     * Why a node is refused.
     *
     * @param temporary whether a member may wait for the node
     */
    public record Refusal(ReasonCode code, boolean temporary) {}

    private Filters(ClusterView view, Function<Filter, NodeCheck> prepare) {
        this.view = view;
        for (Filter filter : IN_ORDER) {
            NodeCheck check = prepare.apply(filter);
            if (!check.equals(NodeCheck.NONE)) {
                checks.add(new Prepared(filter, check));
            }
        }
    }

    /** Returns the rules that hold for a pod with or without a policy. */
    public static Filters forPod(ClusterView view, PodState pod) {
        return new Filters(view, filter -> filter.forPod(view, pod));
    }

    static Filters forMember(MemberToPlace member) {
        return new Filters(member.view(), filter -> filter.forMember(member));
    }

    /** Returns the rules for the node where another pod uses a volume of a member. */
    static Filters besideVolumeInUse(MemberToPlace member) {
        return new Filters(
                member.view(),
                filter ->
                        filter.holdsBesideVolumeInUse()
                                ? filter.forMember(member.ignoringPending())
                                : NodeCheck.NONE);
    }

    /** Returns the first reason against the node with an id. */
    public Optional<Refusal> refusal(int id) {
        @Nullable NodeState state = view.node(id);
        if (state == null) {
            return Optional.of(new Refusal(ReasonCode.NODE_UNKNOWN, /* temporary= */ false));
        }
        NodeCheck.Node node = new NodeCheck.Node(id, state);
        for (Prepared each : checks) {
            Optional<ReasonCode> code = each.check.refusal().apply(node);
            if (code.isPresent()) {
                return Optional.of(new Refusal(code.get(), each.filter.isTemporary()));
            }
        }
        return Optional.empty();
    }

    /** Whether no rule applies to the pod. */
    public boolean isEmpty() {
        return checks.isEmpty();
    }

    /** Returns all that {@link #refusal} reads of a node. */
    public List<NodeTrait> reads() {
        List<NodeTrait> all = new ArrayList<>();
        checks.forEach(each -> all.addAll(each.check.reads()));
        return all;
    }
}
