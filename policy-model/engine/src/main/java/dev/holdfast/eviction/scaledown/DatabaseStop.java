package dev.holdfast.eviction.scaledown;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.members.DataLoss;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.report.Group;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import dev.holdfast.view.StatefulSetState;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a scale-down of a StatefulSet is a deliberate stop of its database.
 *
 * <p>For example, {@code kubectl scale --replicas=0}, or {@code spec.pause} of Percona's operator,
 * ends the service on purpose and keeps the data. So a stop needs no quorum. It is allowed only if
 * all data is on claims that stay, and no other member of the database keeps running. The
 * database's operator may stop one StatefulSet after another, and nothing is checked while its
 * resource is being deleted.
 */
final class DatabaseStop {
    private final ClusterView view;
    private final StatefulSetState after;
    private final Optional<OperatorKind.Resource> resource;
    private final EvictionCaller caller;
    private final EvictionFindings findings = new EvictionFindings();

    private DatabaseStop(ClusterView view, ScaleDown.Request request) {
        this.view = view;
        this.after = request.after();
        this.resource = request.resource();
        this.caller = request.caller();
    }

    /** Judges the request as a stop. Returns empty if it neither stops nor deletes the database. */
    static Optional<EvictionAnswer> of(
            ClusterView view, ScaleDown.Request request, List<PodState> leaving) {
        DatabaseStop stop = new DatabaseStop(view, request);
        StatefulSetState after = request.after();
        if (request.resource().filter(OperatorKind.Resource::deleted).isPresent()) {
            // Finalizers scale down first, and the deletion would hang on a refusal.
            stop.findings.warn(
                    "%s is being deleted, so its members may be removed".formatted(stop.owner()));
        } else if (after.replicas() == 0
                || request.resource().filter(OperatorKind.Resource::stopped).isPresent()) {
            stop.judge(
                    leaving.stream()
                            .filter(after::owns)
                            .sorted(Comparator.comparing(PodState::name))
                            .toList());
        } else {
            return Optional.empty();
        }
        return Optional.of(stop.findings.answer());
    }

    /**
     * Checks that the leaving members keep their data on claims that stay, and that no other member
     * runs on.
     */
    private void judge(List<PodState> leaving) {
        Map<String, PolicyMembers> policies = new LinkedHashMap<>();
        Optional<String> lost = Optional.empty();
        for (PodState pod : leaving) {
            for (PolicyMembers policy : view.policiesOf(pod)) {
                for (int role : policy.rolesOf(pod)) {
                    policies.put(policy.policy().key(), policy);
                    lost = lost.or(() -> whyDataIsLost(pod, policy.roles().get(role).role()));
                }
            }
        }
        lost.ifPresent(why ->
                refuse(
                        why,
                        new PolicyRemedy.Edit(
                                "keep the data on PVCs of the StatefulSet, and name those in volume.claims")));
        leaving.stream()
                .flatMap(pod -> whyLostFromMemory(pod).stream())
                .findFirst()
                .ifPresent(why ->
                        refuse(why, "have the database keep it on disk, or delete it there"));
        boolean operator =
                policies.values().stream().allMatch(policy -> caller.operates(policy.policy()));
        requireKeptClaims(operator);
        for (PolicyMembers policy : policies.values()) {
            if (!caller.operates(policy.policy())) {
                stillRunning(policy, leaving)
                        .ifPresent(name ->
                                refuse(
                                        name + " runs on, and may need these members",
                                        declareOperator()));
            }
            findings.warn(
                    "StatefulSet %s stops: its PVCs keep the data, and %s may be down until its members run again"
                            .formatted(after.name(), policy.policy().key()));
        }
    }

    /** Says why a member's data would be deleted with its pod. An unbound claim has no data yet. */
    private Optional<String> whyDataIsLost(PodState pod, Role role) {
        if (role.replication().data(pod.labels()) == 0 && reportedData(pod).findAny().isEmpty()) {
            return Optional.empty();
        }
        List<DataVolume> volumes = DataVolume.of(view, role, pod);
        if (volumes.isEmpty()) {
            return pod.node().map(_ -> pod.name() + " has no PVC for its data");
        }
        return DataLoss.of(view, role, pod, new DataStep.Removal(false)).stream()
                .filter(DataLoss::isInVolume)
                .map(data -> data.place() + " is deleted with its pod")
                .findFirst()
                .or(() ->
                        volumes.stream()
                                .filter(data -> data.claim() == null)
                                .map(data -> "PVC " + data.mount().claim() + " is not known")
                                .findFirst());
    }

    /** Says which data a report places in the pod's memory, so that the claims do not keep it. */
    private Optional<String> whyLostFromMemory(PodState pod) {
        return reportedData(pod)
                .filter(group -> group.inMemory().orElse(false))
                .findFirst()
                .map(group -> "%s keeps %s in memory".formatted(pod.name(), group.name()));
    }

    private Stream<Group> reportedData(PodState pod) {
        return view.reportsOf(pod).stream()
                .flatMap(report ->
                        report.groupsOf(pod.name()).stream()
                                .filter(group -> report.hasDataOn(pod.name(), group)));
    }

    /** An unknown operator is trusted to keep the claims only if the policy names it. */
    private void requireKeptClaims(boolean byOperator) {
        if (after.deletesClaims()) {
            refuse(
                    "Kubernetes would delete the PVCs",
                    after.ownerKind().isPresent()
                            ? new Remedy.InWords(
                                    "have the operator of " + owner() + " retain the PVCs")
                            : new Remedy.RetainClaims(after.namespace(), after.name()));
        }
        Optional<OperatorKind> known = OperatorKind.of(after);
        if (known.isEmpty()) {
            if (after.ownerKind().isPresent() && !byOperator) {
                refuse("the operator of " + owner() + " may delete the PVCs", declareOperator());
            }
            return;
        }
        switch (known.get().claims(resource)) {
            case KEPT -> {
                // as a stop needs
            }
            case DELETED ->
                    refuse(
                            "the operator of " + owner() + " would delete the PVCs",
                            "see the manual of the database's operator for how to stop the database");
            case UNKNOWN ->
                    findings.unknown(
                            "whether this is a stop is unknown: "
                                    + owner()
                                    + " was not read, and its operator may delete the PVCs",
                            List.of(
                                    new Remedy.InWords(
                                            "let Holdfast get " + known.get().plural())));
        }
    }

    /**
     * Names a pod or a StatefulSet of the same database that keeps running, and may need the
     * stopped members for its quorum. While a stopping member is Ready, a remaining member counts
     * even if it is down.
     */
    private Optional<String> stillRunning(PolicyMembers policy, List<PodState> leaving) {
        boolean serving = leaving.stream().anyMatch(PodState::ready);
        return Stream.concat(
                        policy.roles().stream().flatMap(role -> role.all().values().stream()),
                        leaving.stream().flatMap(pod -> ReportState.peersOf(view, pod).stream()))
                .filter(pod -> (serving || (pod.ready() && !pod.terminating())) && stays(pod))
                .map(PodState::name)
                .min(Comparator.naturalOrder())
                .or(() ->
                        view.statefulSets(after.namespace()).stream()
                                .filter(other ->
                                        serving
                                                && other.replicas() > 0
                                                && !other.name().equals(after.name()))
                                .filter(other -> !policy.rolesOf(other.pod(0)).isEmpty())
                                .map(other -> "StatefulSet " + other.name())
                                .min(Comparator.naturalOrder()));
    }

    private boolean stays(PodState pod) {
        @Nullable StatefulSetState owner =
                after.owns(pod)
                        ? after
                        : pod.owner()
                                .map(its -> view.owner(pod.namespace(), its.name()))
                                .orElse(null);
        return owner == null || !owner.scalesAway(pod);
    }

    private String owner() {
        return "the " + after.ownerKind().orElse("resource") + " that owns " + after.name();
    }

    private static Remedy declareOperator() {
        return new PolicyRemedy.Edit(
                "if an operator stops the database, name its service account in the policy's operators");
    }

    private void refuse(String why, String fix) {
        refuse(why, new Remedy.InWords(fix));
    }

    private void refuse(String why, Remedy remedy) {
        findings.refused(
                ReasonCode.SCALE_DOWN,
                "this does not count as stopping the database: " + why,
                remedy);
    }
}
