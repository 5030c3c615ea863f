package dev.holdfast.reporters.databases.postgres;

import static dev.holdfast.reporters.ask.Unanswered.Kind.NONSENSE;
import static dev.holdfast.reporters.ask.Unanswered.Kind.UNREACHABLE;
import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.MemberObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.lag.CatchUp;
import dev.holdfast.reporters.databases.mesh.Mesh;
import dev.holdfast.reporters.databases.postgres.PatroniConfig.Mode;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Asks Patroni's REST API. Each member tells its own state, because {@code /cluster} shows a killed
 * member as streaming until its key expires. {@code /cluster} tells who holds which role.
 */
public final class Patroni implements Reporter {
    private static final int PORT = 8008;

    /** Patroni needs this label on the pods of a Citus cluster. Each group fails over by itself. */
    private static final String CITUS_GROUP = "citus-group";

    private static final Set<String> LEADERS = Set.of("leader", "standby_leader");
    private static final Set<String> SYNCHRONOUS = Set.of("sync_standby", "quorum_standby");

    private final CatchUp catchUp;

    public Patroni() {
        this(CatchUp.USUAL);
    }

    Patroni(CatchUp catchUp) {
        this.catchUp = catchUp;
    }

    @Override
    public void ask(DatabaseConnection database, Observation seen) throws IOException {
        Map<Pod, PatroniMember> answers = database.each(pod -> member(database, pod));
        Map<String, List<Pod>> groups =
                database.pods().stream()
                        .collect(
                                Collectors.groupingBy(
                                        pod -> pod.labels().getOrDefault(CITUS_GROUP, ""),
                                        TreeMap::new,
                                        Collectors.toList()));
        for (Map.Entry<String, List<Pod>> citus : groups.entrySet()) {
            String id = citus.getKey();
            GroupObservation group = seen.group(id.isEmpty() ? "the cluster" : "Citus group " + id);
            for (Pod pod : citus.getValue()) {
                group.member(pod);
                if (!id.isEmpty()) {
                    seen.member(pod).serves(id);
                }
            }
            new Cluster(database, seen, group, citus.getValue(), answers).judge();
        }
    }

    private static PatroniMember member(DatabaseConnection database, Pod pod) throws IOException {
        return new PatroniMember(get(database, pod, "/patroni"));
    }

    private static JsonNode get(DatabaseConnection database, Pod pod, String path)
            throws IOException {
        return database.http(pod, database.port(pod, PORT), DatabaseConnection.Request.get(path))
                .json();
    }

    /** One primary and its standbys. */
    private final class Cluster {
        private final DatabaseConnection database;
        private final Observation seen;
        private final GroupObservation group;
        private final List<Pod> pods;
        private final Map<Pod, PatroniMember> running = new HashMap<>();

        /** The entries of {@code /cluster}. */
        private final Map<Pod, JsonNode> entries = new HashMap<>();

        private final List<JsonNode> withoutPod = new ArrayList<>();

        Cluster(
                DatabaseConnection database,
                Observation seen,
                GroupObservation group,
                List<Pod> pods,
                Map<Pod, PatroniMember> answers) {
            this.database = database;
            this.seen = seen;
            this.group = group.needs(1, 1);
            this.pods = pods;
            for (Pod pod : pods) {
                PatroniMember answer = answers.get(pod);
                if (answer == null) {
                    seen.member(pod).silent();
                } else if (answer.runs()) {
                    running.put(pod, answer);
                } else {
                    seen.member(pod).behind("does not run PostgreSQL");
                }
            }
        }

        void judge() throws IOException {
            List<Pod> leaders = pods.stream().filter(this::leads).toList();
            if (leaders.size() > 1) {
                throw new Unanswered(
                        NONSENSE,
                        "%s and %s both say that they are the primary"
                                .formatted(leaders.get(0).name(), leaders.get(1).name()));
            }
            if (leaders.isEmpty()) {
                withoutPrimary();
                return;
            }
            Pod primary = leaders.getFirst();
            JsonNode cluster = list(primary);
            if (!LEADERS.contains(role(primary))) {
                throw new Unanswered(
                        NONSENSE, primary.name() + " is a primary without Patroni's leader key");
            }
            boolean follows = role(primary).equals("standby_leader");
            if (follows) {
                seen.standby();
            }
            PatroniConfig config = PatroniConfig.of(get(database, primary, "/config"), follows);
            seen.member(primary).current().leader();
            List<Pod> standbys = pods.stream().filter(pod -> !pod.equals(primary)).toList();
            lags(primary, standbys, config);
            if (PatroniConfig.isOn(cluster.path("pause"))) {
                group.because("Patroni is paused");
                standbys.forEach(pod ->
                        seen.member(pod).unelectable("is not promoted while Patroni is paused"));
            }
            standbys.forEach(pod -> election(pod, config));
            writes(primary, standbys, config);
        }

        /**
         * Nothing is served, and nothing says that a standby has the last writes or will be
         * promoted.
         */
        private void withoutPrimary() throws IOException {
            Optional<Pod> witness = pods.stream().filter(running::containsKey).findFirst();
            if (witness.isPresent()) {
                list(witness.get());
            }
            if (withoutPod.stream().anyMatch(it -> LEADERS.contains(roleOf(it)))) {
                throw new Unanswered(UNREACHABLE, "Patroni's leader is none of these pods");
            }
            group.because("it has no primary");
            for (Pod pod : pods) {
                seen.member(pod).unelectable(Wal.NO_PRIMARY);
                if (running.containsKey(pod)) {
                    seen.member(pod).behind(Wal.NO_PRIMARY);
                }
            }
        }

        private JsonNode list(Pod asked) throws IOException {
            JsonNode cluster = get(database, asked, "/cluster");
            for (JsonNode entry : cluster.required("members")) {
                database.podAt(entry.required("name").asString())
                        .or(() -> database.podAt(entry.path("host").asString("")))
                        .filter(pods::contains)
                        .ifPresentOrElse(
                                pod -> entries.put(pod, entry), () -> withoutPod.add(entry));
            }
            return cluster;
        }

        private void lags(Pod primary, List<Pod> standbys, PatroniConfig config)
                throws IOException {
            PatroniMember leader = requireNonNull(running.get(primary));
            Map<Pod, Wal.Progress> streaming = new HashMap<>();
            for (Pod pod : standbys) {
                PatroniMember standby = running.get(pod);
                if (standby == null) {
                    continue;
                }
                Optional<String> fault =
                        entries.containsKey(pod)
                                ? standby.fault(leader, name(pod))
                                : Optional.of("is no member of the Patroni cluster");
                if (fault.isPresent()) {
                    seen.member(pod).behind(fault.get());
                } else {
                    streaming.put(pod, standby.progress());
                }
            }
            Wal.judge(
                    database,
                    seen,
                    catchUp,
                    leader.position(),
                    streaming,
                    pod -> member(database, pod).progress(),
                    config.maxLag());
        }

        private void election(Pod standby, PatroniConfig config) {
            MemberObservation member = seen.member(standby);
            barred(standby).ifPresent(member::unelectable);
            if (config.mode() != Mode.ASYNCHRONOUS && !SYNCHRONOUS.contains(role(standby))) {
                member.unelectable("is no synchronous standby");
            }
        }

        /** Patroni replaces a synchronous standby that fails, and unless strict does without. */
        private void writes(Pod primary, List<Pod> standbys, PatroniConfig config) {
            List<Pod> here =
                    standbys.stream().filter(it -> SYNCHRONOUS.contains(role(it))).toList();
            List<JsonNode> away =
                    withoutPod.stream().filter(it -> SYNCHRONOUS.contains(roleOf(it))).toList();
            away.forEach(entry -> group.withoutPod(entry.required("name").asString()));
            int listed = here.size() + away.size();
            int waitedFor = Math.min(listed, Math.max(1, config.synchronous()));
            group.acked(1 + waitedFor);
            if (config.strict() || config.mode() == Mode.QUORUM) {
                seen.unseen(Mesh.UNSEEN);
            }
            if (config.strict()) {
                group.needs(1, 2);
                for (Pod pod : standbys) {
                    if (running.containsKey(pod) && running.get(pod).isNeverSynchronous()) {
                        seen.member(pod).votes(0).unelectable("has the tag nosync");
                    }
                }
            }
            switch (config.mode()) {
                case ASYNCHRONOUS -> ownSynchronous(primary, standbys, config);
                case SYNCHRONOUS -> {}
                case QUORUM -> quorum(primary, standbys, listed - waitedFor + 1);
            }
        }

        /**
         * A failover needs so many quorum standbys that one surely has the last write. The primary
         * needs none of them, so it alone has that many votes.
         */
        private void quorum(Pod primary, List<Pod> standbys, int needed) {
            group.quorum(needed);
            seen.member(primary).votes(needed);
            for (Pod pod : standbys) {
                boolean silent = pod.ready() && !running.containsKey(pod);
                if (silent || barred(pod).isPresent() || !SYNCHRONOUS.contains(role(pod))) {
                    seen.member(pod).votes(0);
                }
            }
        }

        /** The user has set {@code synchronous_standby_names}, and Patroni leaves it alone. */
        private void ownSynchronous(Pod primary, List<Pod> standbys, PatroniConfig config) {
            PatroniMember leader = requireNonNull(running.get(primary));
            List<String> states = standbys.stream().map(it -> leader.syncState(name(it))).toList();
            int waitedFor =
                    Math.max(
                            Math.max(config.ownSynchronous(), states.contains("quorum") ? 1 : 0),
                            (int) states.stream().filter("sync"::equals).count());
            if (waitedFor == 0) {
                seen.unseen(Wal.ASYNCHRONOUS);
                return;
            }
            seen.unseen(Mesh.UNSEEN);
            group.needs(1, 1 + waitedFor).acked(1 + waitedFor);
            for (Pod pod : standbys) {
                if (leader.syncState(name(pod)).equals("async")) {
                    seen.member(pod).votes(0).unelectable("is not in synchronous_standby_names");
                }
            }
        }

        private boolean leads(Pod pod) {
            return running.containsKey(pod) && running.get(pod).leads();
        }

        private Optional<String> barred(Pod pod) {
            return Optional.ofNullable(running.get(pod)).flatMap(PatroniMember::barred);
        }

        private String name(Pod pod) {
            return entries.containsKey(pod) ? entries.get(pod).path("name").asString() : pod.name();
        }

        private String role(Pod pod) {
            return entries.containsKey(pod) ? roleOf(entries.get(pod)) : "";
        }

        private static String roleOf(JsonNode entry) {
            return entry.path("role").asString("");
        }
    }
}
