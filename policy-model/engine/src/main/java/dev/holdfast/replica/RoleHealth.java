package dev.holdfast.replica;

import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import dev.holdfast.view.RoleMembers;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies what presets have read from an operator's status to the members of one role. An operator
 * may say, for example, that a Ready pod has stopped replicating, so that it must count as down.
 * These facts are the {@linkplain DatabaseFacts.Signs signs}.
 *
 * <p>Fresh DataReports about all members are better knowledge, and replace the signs. Use an
 * instance for one question only.
 */
public final class RoleHealth {
    private final RoleContext context;
    private final DatabaseFacts.Signs signs;
    private @Nullable Boolean reported;

    RoleHealth(RoleContext context, DatabaseFacts.Signs signs) {
        this.context = context;
        this.signs = signs;
    }

    /**
     * Returns a clause that says why a Ready pod counts as down in one of its roles, or empty if it
     * does not.
     */
    public static Optional<String> whyDown(ClusterView view, PodState pod) {
        if (!view.facts(pod.namespace()).signs().down().containsKey(pod.name())) {
            return Optional.empty();
        }
        return view.policiesOf(pod).stream()
                .flatMap(policy ->
                        policy.rolesOf(pod).stream()
                                .map(role -> RoleContext.now(view, policy, role)))
                .flatMap(role -> role.health().whyDown(pod).stream())
                .findFirst();
    }

    /** Whether a pod is Ready, and nothing says that it counts as down all the same. */
    public static boolean isHealthy(ClusterView view, PodState pod) {
        return pod.ready() && whyDown(view, pod).isEmpty();
    }

    /**
     * Returns a clause that says why a Ready pod counts as down in this role, or empty if it does
     * not.
     */
    public Optional<String> whyDown(PodState pod) {
        DatabaseFacts.@Nullable Down down =
                signs.down().isEmpty() ? null : signs.down().get(pod.name());
        if (down == null || !pod.ready() || !down.uid().equals(pod.uid())) {
            return Optional.empty();
        }
        return down.despiteReport() || !isVouchedFor(pod)
                ? Optional.of(down.because())
                : Optional.empty();
    }

    /** Whether the database has given all data of a member that is down to other members. */
    boolean isOut(PodState pod) {
        return context.role().replication().sharing() == Replication.By.Any
                && signs.out().getOrDefault(pod.name(), -1L) == pod.unreadySince()
                // Beside a dead kubelet the member may still run, which would explain the good
                // health.
                && pod.node()
                        .map(context.view()::node)
                        .map(node -> node.ready() || node.isOutOfService())
                        .orElse(true);
    }

    /** Returns what keeps Holdfast from answering yes for this role now, if anything does. */
    public Optional<Uncertainty> doubt() {
        if (signs.doubts().isEmpty()) {
            return Optional.empty();
        }
        return Optional.ofNullable(signs.doubts().get(context.policy().policy().key()))
                .map(roles -> roles.get(context.role().name()))
                .filter(_ -> !isReported());
    }

    private boolean isVouchedFor(PodState pod) {
        ClusterView view = context.view();
        return view.reportsOf(pod).stream()
                        .anyMatch(report -> report.isFresh(view.time()) && report.vouchesFor(pod))
                && isReported();
    }

    /** Returns whether fresh DataReports cover all members of the role. */
    private boolean isReported() {
        if (reported == null) {
            RoleReports reports = new RoleReports(context);
            RoleMembers members = context.members();
            reported =
                    !members.all().isEmpty()
                            && members.groups().stream()
                                    .map(members::membersOf)
                                    .allMatch(reports::replaces)
                            && members.ungrouped().values().stream()
                                    .map(List::of)
                                    .allMatch(reports::replaces);
        }
        return reported;
    }
}
