package dev.holdfast.reporters.databases.mongodb;

import static dev.holdfast.reporters.ask.Unanswered.Kind.LOGIN;
import static dev.holdfast.reporters.ask.Unanswered.Kind.NONSENSE;
import static dev.holdfast.reporters.ask.Unanswered.Kind.SETTINGS;
import static dev.holdfast.reporters.ask.Unanswered.Kind.UNREACHABLE;
import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.MemberObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.lag.CatchUp;
import dev.holdfast.reporters.databases.lag.CatchUp.Lag;
import dev.holdfast.reporters.databases.mesh.Mesh;
import dev.holdfast.reporters.databases.mongodb.SetConfig.Seat;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Asks every member for {@code hello}, one of each replica set for the configuration, and each
 * secondary for whom it reaches. An arbiter has no users, so it gets no login. Each replica set is
 * a group; routers hold nothing.
 *
 * <p>On an idle replica set, a stalled secondary shows only with the next write. MongoDB makes one
 * every 10 seconds.
 */
public final class MongoDb implements Reporter {
    /** Seconds. From this lag on, MongoDB's flow control slows the primary down. */
    private static final int USUAL_MAX_LAG = 10;

    private static final int UNAUTHORIZED = 13;

    private final MongoCommands commands;
    private final CatchUp catchUp;

    public MongoDb() {
        this(new MongoDriver(), CatchUp.USUAL);
    }

    MongoDb(MongoCommands commands, CatchUp catchUp) {
        this.commands = commands;
        this.catchUp = catchUp;
    }

    /**
     * A replica set as one of its members describes it.
     *
     * @param members those that answer
     * @param concern the reply to {@code getDefaultRWConcern}
     */
    private record ReplicaSet(
            String name,
            Map<Pod, Hello> members,
            Optional<Pod> primary,
            SetConfig config,
            JsonNode concern) {
        boolean holdsConfig() {
            return members.values().stream().anyMatch(it -> it.reply().has("configsvr"));
        }
    }

    @Override
    public void ask(DatabaseConnection database, Observation seen) throws IOException {
        long limit = database.number("maxLag", USUAL_MAX_LAG);
        Map<Pod, Hello> hellos = database.each(pod -> hello(database, pod));
        Map<String, Map<Pod, Hello>> bySet = new TreeMap<>();
        for (Pod pod : database.pods()) {
            Hello hello = hellos.get(pod);
            if (hello == null) {
                seen.member(pod).silent();
            } else if (!hello.set().isEmpty()) {
                bySet.computeIfAbsent(hello.set(), _ -> new LinkedHashMap<>()).put(pod, hello);
            } else if (hello.isRouter()) {
                seen.member(pod).current();
            } else if (hello.isPrimary()) {
                seen.member(pod).current().leader();
                seen.group("server " + pod.name()).member(pod).needs(1, 1);
            } else {
                seen.member(pod).behind("is in no replica set");
            }
        }
        List<ReplicaSet> sets = new ArrayList<>();
        for (Map.Entry<String, Map<Pod, Hello>> set : bySet.entrySet()) {
            sets.add(describe(database, set.getKey(), set.getValue()));
        }
        Map<Pod, Lag> lags = new HashMap<>();
        Set<Pod> seated = new HashSet<>();
        for (ReplicaSet set : sets) {
            GroupObservation group = seen.group("replica set " + set.name);
            WriteConcern concern = concern(database, set, sets);
            group.quorum(set.config.majority()).needs(1, concern.members(set.config));
            Map<Seat, Pod> pods = new LinkedHashMap<>();
            for (Seat seat : set.config.seats()) {
                Optional<Pod> pod = podOf(database, hellos, set, seat);
                if (pod.isPresent() && seated.add(pod.get())) {
                    group.member(pod.get());
                    pods.put(seat, pod.get());
                    judge(seen.member(pod.get()), pod.get(), seat, set)
                            .ifPresent(lag -> lags.put(pod.get(), lag));
                } else if (seat.votes()) {
                    group.withoutPod(seat.host());
                }
            }
            concern.addTags(seen, "replica set " + set.name, set.config, pods);
            if (set.primary.isEmpty()) {
                group.because("it has no primary");
            } else {
                election(database, seen, set, pods);
            }
            seen.unseen(
                    "MongoDB does not reveal a member that rs.freeze() or rs.stepDown() keeps from being elected.");
            if (!set.config.complete()) {
                seen.unseen(
                        "Without a login MongoDB reveals neither hidden members outside these pods"
                                + " nor its write concern. Writes are taken to wait for a majority.");
            }
        }
        requireAllKnown(database, hellos, seated, sets);
        catchUp.watch(database, lags, pod -> hello(database, pod).position())
                .forEach((pod, lag) -> judge(seen.member(pod), lag, limit));
    }

    private void election(
            DatabaseConnection database, Observation seen, ReplicaSet set, Map<Seat, Pod> pods)
            throws IOException {
        Pod primary = set.primary.orElseThrow();
        Map<Pod, Seat> followers = new LinkedHashMap<>();
        pods.forEach((seat, pod) -> {
            if (seat.votes()
                    && seat.reached()
                    && set.members.containsKey(pod)
                    && !pod.equals(primary)) {
                followers.put(pod, seat);
            }
        });
        if (followers.size() < 2) {
            return;
        }
        if (!set.config.complete()) {
            seen.unseen(Mesh.UNSEEN);
            return;
        }
        Predicate<Pod> tells =
                pod ->
                        followers.containsKey(pod)
                                && requireNonNull(set.members.get(pod)).is("secondary");
        Map<Pod, JsonNode> statuses =
                database.each(pod ->
                        tells.test(pod)
                                ? commands.run(database, pod, true, List.of("replSetGetStatus"))
                                        .getFirst()
                                : MissingNode.getInstance());
        // One that has just stopped answering reaches nobody.
        new Mesh((from, to) ->
                !tells.test(from)
                        || (statuses.containsKey(from)
                                && SetConfig.reaches(
                                        statuses.get(from),
                                        requireNonNull(followers.get(to)).host())))
                .addElection(
                        seen,
                        "the next election of " + set.name,
                        primary,
                        List.copyOf(followers.keySet()),
                        set.config.majority());
    }

    private Hello hello(DatabaseConnection database, Pod pod) throws IOException {
        return new Hello(commands.run(database, pod, false, List.of("isMaster")).getFirst());
    }

    private ReplicaSet describe(DatabaseConnection database, String name, Map<Pod, Hello> members)
            throws IOException {
        List<Pod> pods = List.copyOf(members.keySet());
        List<Pod> primaries =
                pods.stream().filter(it -> requireNonNull(members.get(it)).isPrimary()).toList();
        if (primaries.size() > 1) {
            throw new Unanswered(
                    NONSENSE,
                    "%s and %s both say that they are the primary"
                            .formatted(primaries.get(0).name(), primaries.get(1).name()));
        }
        Optional<Pod> primary = primaries.stream().findFirst();
        Pod asked =
                primary.or(() ->
                                pods.stream()
                                        .filter(it ->
                                                requireNonNull(members.get(it)).is("secondary"))
                                        .findFirst())
                        .orElse(pods.getFirst());
        List<JsonNode> replies =
                commands.run(
                        database,
                        asked,
                        true,
                        List.of("replSetGetConfig", "replSetGetStatus", "getDefaultRWConcern"));
        SetConfig config;
        if (isOk(replies.get(0)) && isOk(replies.get(1))) {
            config = SetConfig.of(replies.get(0), replies.get(1));
        } else if (replies.subList(0, 2).stream()
                .noneMatch(reply -> reply.path("code").asInt(0) == UNAUTHORIZED)) {
            throw new Unanswered(NONSENSE, asked.name() + " does not describe its replica set");
        } else if (database.login().isPresent() || database.option("authMechanism").isPresent()) {
            throw new Unanswered(
                    LOGIN, asked.name() + " refuses the user. Give it the role clusterMonitor");
        } else {
            config = SetConfig.of(requireNonNull(members.get(asked)), members.values());
        }
        return new ReplicaSet(name, members, primary, config, replies.get(2));
    }

    /** A pod that calls itself otherwise is not this member, even if their host names are equal. */
    private static Optional<Pod> podOf(
            DatabaseConnection database, Map<Pod, Hello> hellos, ReplicaSet set, Seat seat) {
        return set.members.keySet().stream()
                .filter(pod ->
                        requireNonNull(set.members.get(pod)).me().equalsIgnoreCase(seat.host()))
                .findFirst()
                .or(() ->
                        database.podAt(seat.host())
                                .filter(pod ->
                                        !hellos.containsKey(pod)
                                                || hellos.get(pod).is("isreplicaset")));
    }

    /** Says all about a member, or returns its lag if the rest depends on that. */
    private static Optional<Lag> judge(
            MemberObservation member, Pod pod, Seat seat, ReplicaSet set) {
        Hello hello = set.members.get(pod);
        Optional<Lag> lag = Optional.empty();
        member.serves(set.name);
        if (seat.arbiter()) {
            member.witness();
        }
        if (hello == null) {
            member.silent();
        } else if (!seat.reached()) {
            member.silent("is cut off from its replica set");
        } else if (seat.arbiter()) {
            member.current();
        } else if (hello.isPrimary()) {
            member.current().leader();
        } else if (!hello.is("secondary")) {
            member.behind("is in initial sync, or recovers");
        } else if (seat.delayed()) {
            member.behind("is a delayed member");
        } else if (set.primary.isPresent()) {
            long leader = requireNonNull(set.members.get(set.primary.get())).position();
            lag = Optional.of(new Lag(leader, hello.position()));
        } else {
            member.behind("has no primary to follow");
        }
        if (!seat.votes()) {
            member.votes(0).unelectable("has no vote");
        } else if (set.primary.isEmpty()) {
            member.unelectable("has no primary to follow");
        } else if (!seat.electable() && !seat.arbiter()) {
            member.unelectable("has priority 0");
        }
        return lag;
    }

    private static void judge(MemberObservation secondary, Lag lag, long limit) {
        if (lag.isStalled()) {
            secondary.behind("has stalled: it applies no writes");
        } else if (lag.distance() >> 32 > limit) {
            secondary.behind("is more than %d s behind".formatted(limit));
        } else {
            secondary.current();
        }
    }

    /** The default write concern. Shards have that of their config servers. */
    private static WriteConcern concern(
            DatabaseConnection database, ReplicaSet set, List<ReplicaSet> all) throws Unanswered {
        if (set.holdsConfig()) {
            return WriteConcern.MAJORITY;
        }
        Optional<String> option = database.option("writeConcern");
        if (option.isPresent()) {
            return WriteConcern.named(option.get(), set.config)
                    .orElseThrow(() ->
                            new Unanswered(
                                    SETTINGS,
                                    "the option writeConcern must be majority, a number, or a name in getLastErrorModes"));
        }
        JsonNode reply =
                all.stream().filter(ReplicaSet::holdsConfig).findFirst().orElse(set).concern;
        return isOk(reply)
                ? WriteConcern.of(reply.at("/defaultWriteConcern/w"), set.config)
                : WriteConcern.MAJORITY;
    }

    /** A silent pod that no replica set names may be all that is left of a shard. */
    private static void requireAllKnown(
            DatabaseConnection database,
            Map<Pod, Hello> hellos,
            Set<Pod> seated,
            List<ReplicaSet> sets)
            throws Unanswered {
        boolean complete = sets.stream().allMatch(set -> set.config.complete());
        Set<String> known =
                database.pods().stream()
                        .filter(pod -> (seated.contains(pod) && complete) || isRouter(pod, hellos))
                        .map(MongoDb::family)
                        .collect(Collectors.toSet());
        for (Pod pod : database.pods()) {
            boolean alone = hellos.containsKey(pod) && hellos.get(pod).isPrimary();
            if (!alone && !seated.contains(pod) && !known.contains(family(pod))) {
                throw new Unanswered(
                        UNREACHABLE,
                        "no member that answers knows the replica set of " + pod.name());
            }
        }
    }

    private static boolean isRouter(Pod pod, Map<Pod, Hello> hellos) {
        return hellos.containsKey(pod)
                ? hellos.get(pod).isRouter()
                : "mongos".equals(pod.labels().get("app.kubernetes.io/component"));
    }

    /** Equal for the pods of one replica set, or of one StatefulSet or Deployment. */
    private static String family(Pod pod) {
        return pod.labels()
                .getOrDefault("app.kubernetes.io/replset", pod.name().replaceFirst("-[^-]*$", ""));
    }

    private static boolean isOk(JsonNode reply) {
        return reply.path("ok").asDouble(0) == 1;
    }
}
