package dev.holdfast.reporters.databases.postgres;

import static dev.holdfast.reporters.ask.Unanswered.Kind.NONSENSE;
import static dev.holdfast.reporters.ask.Unanswered.Kind.SETTINGS;
import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.lag.CatchUp;
import dev.holdfast.reporters.databases.mesh.Mesh;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Asks the instance managers of CloudNativePG for {@code /pg/status}, which needs no login. It does
 * not tell the operator's rules for a failover, so the policy's quorum counts as well.
 */
public final class CloudNativePg implements Reporter {
    private static final int PORT = 8000;

    /** Two segments of the WAL. The operator itself promotes a standby whatever its lag. */
    private static final int USUAL_MAX_LAG = 32 << 20;

    private final CatchUp catchUp;

    public CloudNativePg() {
        this(CatchUp.USUAL);
    }

    CloudNativePg(CatchUp catchUp) {
        this.catchUp = catchUp;
    }

    @Override
    public void ask(DatabaseConnection database, Observation seen) throws IOException {
        long limit = database.number("maxLag", USUAL_MAX_LAG);
        Map<Pod, JsonNode> answers = database.each(pod -> status(database, pod));
        GroupObservation group = seen.group("the cluster");
        Map<Pod, JsonNode> running = new HashMap<>();
        for (Pod pod : database.pods()) {
            group.member(pod);
            JsonNode status = answers.get(pod);
            if (status == null) {
                seen.member(pod).silent();
            } else if (is(status, "isPgRewindRunning")) {
                seen.member(pod).behind("runs pg_rewind");
            } else if (is(status, "mightBeUnavailable")) {
                seen.member(pod).behind("is fenced, or restarts");
            } else {
                running.put(pod, status);
            }
        }
        Optional<Pod> found = primary(database, running);
        if (found.isEmpty()) {
            group.because("it has no primary");
            database.pods().forEach(it -> seen.member(it).unelectable(Wal.NO_PRIMARY));
            running.keySet().forEach(pod -> seen.member(pod).behind(Wal.NO_PRIMARY));
            return;
        }
        Pod primary = found.get();
        JsonNode leader = requireNonNull(running.remove(primary));
        seen.member(primary).current().leader();
        Map<Pod, Wal.Progress> streaming = new HashMap<>();
        for (Map.Entry<Pod, JsonNode> standby : running.entrySet()) {
            Optional<String> fault = fault(standby.getKey(), standby.getValue(), leader);
            if (fault.isPresent()) {
                seen.member(standby.getKey()).behind(fault.get());
            } else {
                streaming.put(standby.getKey(), progress(standby.getValue()));
            }
        }
        Wal.judge(
                database,
                seen,
                catchUp,
                position(leader),
                streaming,
                pod -> progress(status(database, pod)),
                limit);
        if (is(leader, "isPrimary")) {
            synchronous(database, seen, primary, leader);
        } else {
            seen.standby();
        }
    }

    private static JsonNode status(DatabaseConnection database, Pod pod) throws IOException {
        DatabaseConnection.Request request = DatabaseConnection.Request.get("/pg/status");
        JsonNode status = database.http(pod, database.port(pod, PORT), request).json();
        if (!status.path("isPrimary").isBoolean()) {
            throw new Unanswered(NONSENSE, pod.name() + " gives no status of an instance");
        }
        return status;
    }

    /** In a replica cluster all instances are in recovery, and only a label tells which leads. */
    private static Optional<Pod> primary(DatabaseConnection database, Map<Pod, JsonNode> running)
            throws Unanswered {
        List<Pod> pods = database.pods().stream().filter(running::containsKey).toList();
        List<Pod> primaries =
                pods.stream()
                        .filter(it -> is(requireNonNull(running.get(it)), "isPrimary"))
                        .toList();
        if (primaries.isEmpty()) {
            primaries = pods.stream().filter(CloudNativePg::isLabelledPrimary).toList();
        }
        if (primaries.size() > 1) {
            throw new Unanswered(
                    NONSENSE,
                    "%s and %s are both the primary"
                            .formatted(primaries.get(0).name(), primaries.get(1).name()));
        }
        return primaries.stream().findFirst();
    }

    private static boolean isLabelledPrimary(Pod pod) {
        Map<String, String> labels = pod.labels();
        return "primary".equals(labels.getOrDefault("cnpg.io/instanceRole", labels.get("role")));
    }

    /** The status has the timeline of the last checkpoint. A stream proves more than that. */
    private static Optional<String> fault(Pod pod, JsonNode standby, JsonNode leader) {
        if (!standby.required("systemID").equals(leader.required("systemID"))) {
            return Optional.of("has the data of another cluster");
        }
        boolean sent = !is(leader, "isPrimary") || sender(leader, pod, "state").equals("streaming");
        if (!sent || !is(standby, "isWalReceiverActive")) {
            return Optional.of("does not stream from the primary");
        }
        return is(standby, "replayPaused")
                ? Optional.of("has paused its replay")
                : Optional.empty();
    }

    /** Adds what PostgreSQL waits for now, which a policy may not know. */
    private static void synchronous(
            DatabaseConnection database, Observation seen, Pod primary, JsonNode leader)
            throws Unanswered {
        String durability = database.option("dataDurability").orElse("required");
        if (!List.of("required", "preferred").contains(durability)) {
            throw new Unanswered(
                    SETTINGS, "the option dataDurability must be required or preferred");
        }
        List<String> states =
                database.pods().stream().map(pod -> sender(leader, pod, "syncState")).toList();
        boolean any = states.contains("quorum");
        int first = (int) states.stream().filter("sync"::equals).count();
        if (!any && first == 0) {
            seen.unseen(Wal.ASYNCHRONOUS);
            return;
        }
        // With preferred, the operator takes a standby that fails off the list.
        if (durability.equals("preferred")) {
            return;
        }
        seen.unseen(Mesh.UNSEEN);
        GroupObservation group = seen.group("synchronous replication").member(primary);
        group.needs(1, 1 + Math.max(1, first));
        database.pods().stream()
                .filter(pod -> !pod.equals(primary))
                .filter(pod -> !sender(leader, pod, "syncState").equals("async"))
                .forEach(group::member);
        if (any) {
            seen.unseen(
                    "CloudNativePG does not reveal for how many standbys a write waits."
                            + " The policy's quorum.write must say it if they are more than one.");
        }
    }

    /** A field of the primary's {@code pg_stat_replication} for a standby; empty without a row. */
    private static String sender(JsonNode leader, Pod standby, String field) {
        return leader.path("replicationInfo")
                .valueStream()
                .filter(row -> row.path("applicationName").asString("").equals(standby.name()))
                .map(row -> row.path(field).asString(""))
                .findFirst()
                .orElse("");
    }

    private static Wal.Progress progress(JsonNode standby) throws Unanswered {
        return new Wal.Progress(
                position(standby), Wal.position(standby.path("replayLsn").asString("0/0")));
    }

    private static long position(JsonNode status) throws Unanswered {
        String field = is(status, "isPrimary") ? "currentLsn" : "receivedLsn";
        return Wal.position(status.path(field).asString(status.path("replayLsn").asString("")));
    }

    private static boolean is(JsonNode status, String field) {
        return status.path(field).asBoolean(false);
    }
}
