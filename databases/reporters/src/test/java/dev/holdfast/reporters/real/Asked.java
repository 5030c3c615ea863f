package dev.holdfast.reporters.real;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.quorum.ReplicaGroup.Question;
import dev.holdfast.replica.ReportedGroup;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.Member;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.link.DirectRoutes;
import dev.holdfast.reporters.run.Round;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Secrets;
import dev.holdfast.reporters.targets.Target;
import dev.holdfast.status.RoleGroups;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** A report about the pods of a layout, and what the engine makes of it. */
public record Asked(Layout layout, ReportSpec report) {
    private static final JsonMapper JSON = new JsonMapper();

    /** Zone and node. */
    private static final int DOMAINS = 2;

    /** The report goes through its document, as it does in a cluster. */
    public Asked {
        String document = JSON.writeValueAsString(ReportDocument.SPEC.write(report));
        report = ReportDocument.SPEC.read(JSON.readValue(document, Object.class));
    }

    /** Asks the servers of a layout, which need no TLS and no login. */
    public static Asked by(String reporter, Layout layout) {
        return by(reporter, layout, DatabaseAccess.PLAIN);
    }

    /** The same with settings. They have their passwords and certificates as literals. */
    public static Asked by(String reporter, Layout layout, DatabaseAccess access) {
        return by(reporter, layout, access, (_, _) -> Map.of());
    }

    /** The same with Secrets. */
    public static Asked by(String reporter, Layout layout, DatabaseAccess access, Secrets secrets) {
        Round round = new Round(new DirectRoutes(false), secrets, InstantSource.system());
        Target target = layout.target(reporter, reporter, access);
        return new Asked(layout, round.ask(target, Optional.empty()).spec());
    }

    /** The next round, which knows this report. */
    public Asked again(String reporter, DatabaseAccess access) {
        Round round =
                new Round(new DirectRoutes(false), (_, _) -> Map.of(), InstantSource.system());
        return new Asked(
                layout,
                round.ask(layout.target(reporter, reporter, access), Optional.of(object())).spec());
    }

    /**
     * The answer for one pod under a policy that requires no report, after others were recreated.
     */
    public EvictionAnswer eviction(String pod, String... recreated) {
        SmallCluster cluster =
                layout.cluster().enforce("replication: {factor: 3}").report(object());
        for (String other : recreated) {
            cluster.change(other, fields -> fields.uid = "recreated");
        }
        return Eviction.of(cluster.view(), List.of(cluster.pod(pod)), PodAction.STOP, now());
    }

    /** The same report about the same pods on other nodes. */
    public Asked placed(String... pods) {
        return new Asked(layout.with(pods), report);
    }

    /** What the report says about a pod. */
    public Member member(String pod) {
        return report.members().stream().filter(it -> it.pod().equals(pod)).findAny().orElseThrow();
    }

    /** Whether reads and writes go on without a zone such as {@code a}, or a node: {@code a1}. */
    public Answer without(String place) {
        boolean isZone = place.length() == 1;
        SmallCluster after = layout.down(layout.in(place)).cluster().report(object());
        for (String pod : layout.in(place)) {
            after.change(node -> node.notReady(0), layout.node(pod));
        }
        RoleGroups groups = RoleGroups.of(after.view().at(now()), after.members(Layout.POLICY), 0);
        return new Answer(
                (isZone ? "zone " : "node ") + place,
                works(groups, Operation.Read),
                works(groups, Operation.Write),
                isZone ? Optional.empty() : drain(place),
                toString());
    }

    private static Result works(RoleGroups groups, Operation operation) {
        Result all = groups.isReported() ? Result.HOLD : Result.UNKNOWN;
        for (ReportedGroup group : groups.reported()) {
            Result result =
                    group.bounds(builder -> group.members().forEach(builder::addNow))
                            .result(Question.now(DOMAINS, operation));
            all = all == Result.FAIL || result == Result.HOLD ? all : result;
        }
        return all;
    }

    private Optional<Result> drain(String node) {
        SmallCluster cluster = layout.cluster().report(object());
        List<PodState> going =
                layout.in(node).stream().filter(layout::isUp).map(cluster::pod).toList();
        if (going.isEmpty()) {
            return Optional.empty();
        }
        EvictionAnswer answer = Eviction.of(cluster.view(), going, PodAction.STOP, now());
        return Optional.of(
                switch (answer.result()) {
                    case ALLOWED -> answer.outages().isEmpty() ? Result.HOLD : Result.FAIL;
                    case REFUSED -> Result.FAIL;
                    case UNKNOWN, NO_POLICY -> Result.UNKNOWN;
                });
    }

    private DataReport object() {
        return new DataReport(Layout.NAMESPACE, "db", report);
    }

    private Instant now() {
        return report.observed().orElseThrow();
    }

    @Override
    public String toString() {
        return JSON.writeValueAsString(ReportDocument.SPEC.write(report));
    }
}
