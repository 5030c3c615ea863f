package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;

import dev.holdfast.policy.Replication;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What the database of a story would reply to a query. */
final class TrueReport {
    private final World world;
    private final List<Map<String, Object>> groups = new ArrayList<>();
    private final Set<String> leaders = new HashSet<>();

    TrueReport(World world) {
        this.world = world;
    }

    /**
     * Adds a replica group. One member is enough to serve, so that only the rules about data keep a
     * disk. Cassandra's report leaves the quorum to the policy.
     *
     * @param current tests the names of the members that have the group's last write
     */
    void add(String role, List<String> members, Predicate<String> current) {
        Replication copies = replication(role);
        Map<String, Object> group =
                new HashMap<>(
                        Map.of(
                                "name",
                                "group " + groups.size(),
                                "role",
                                role,
                                "members",
                                members,
                                "behind",
                                members.stream().filter(current.negate()).toList(),
                                "copies",
                                members.stream()
                                        .collect(
                                                Collectors.toMap(
                                                        name -> name,
                                                        _ -> copies.unitsPerMember())),
                                "data",
                                copies.dataUnits()));
        if (!new Habits(world.setting.database().preset().name()).hidesMissingData()) {
            group.putAll(Map.of("read", copies.dataUnits(), "write", copies.dataUnits()));
        }
        groups.add(group);
        // Only a member that serves and has the last write can be elected.
        members.stream()
                .filter(current)
                .filter(name ->
                        Optional.ofNullable(world.view().pod(NAMESPACE, name))
                                .filter(PodState::ready)
                                .isPresent())
                .findFirst()
                .ifPresent(leaders::add);
    }

    private Replication replication(String role) {
        return world.view().policies(NAMESPACE).stream()
                .flatMap(policy -> policy.roles().stream())
                .filter(each -> each.role().name().equals(role))
                .findFirst()
                .orElseThrow()
                .role()
                .replication();
    }

    /** Returns the world's view with the report, or as it is if there is no group to report. */
    ClusterView view() {
        if (groups.isEmpty()) {
            return world.view();
        }
        Map<String, Object> spec =
                Map.of(
                        "observedAt", world.now().toString(),
                        "groups", groups,
                        "members", world.members.values().stream().map(this::member).toList());
        return world.view()
                .apply(
                        new Change.ReportPut(
                                new ReportState(
                                        new DataReport(
                                                NAMESPACE, "db", ReportDocument.SPEC.read(spec)))));
    }

    private Map<String, Object> member(PodState joined) {
        PodState present = world.view().pod(NAMESPACE, joined.name());
        boolean witness =
                world.view().policies(NAMESPACE).stream()
                        .flatMap(policy -> policy.roles().stream())
                        .anyMatch(role -> role.role().replication().data(joined.labels()) == 0);
        return Map.of(
                "pod",
                joined.name(),
                "uid",
                Objects.requireNonNullElse(present, joined).uid(),
                "current",
                present != null && present.ready(),
                "witness",
                witness,
                "leader",
                leaders.contains(joined.name()));
    }
}
