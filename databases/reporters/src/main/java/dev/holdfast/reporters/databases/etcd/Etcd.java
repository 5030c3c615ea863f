package dev.holdfast.reporters.databases.etcd;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingInt;
import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.MemberObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.etcd.EtcdGateway.Entry;
import dev.holdfast.reporters.databases.etcd.EtcdGateway.Status;
import dev.holdfast.reporters.databases.mesh.Mesh;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks each member of etcd for its status, and the leader for the member list.
 *
 * <p>A corrupt member counts as behind. That is pessimistic for reads, because the member still
 * helps others to serve them. If a follower's metrics are closed, the report says that the links
 * are unknown. It always says that dropped packets may show only after three minutes. etcd 3.4
 * never asks for a login.
 */
public final class Etcd implements Reporter {
    /** Entries of the log by which a current member may follow the foremost one. */
    private static final long MAX_LAG = 1000;

    private static final Pattern ALARM =
            Pattern.compile("(?:memberID:(\\d+) +)?alarm:([A-Z]{1,20})");
    private static final String NO_LEADER = "etcdserver: no leader";

    /**
     * Ranks the members whose answer to believe: a voting member that knows a leader, then the
     * latest Raft term, then the leader itself.
     */
    private static final Comparator<Status> AUTHORITY =
            comparing((Status it) -> !it.learner())
                    .thenComparing(it -> !it.leader().equals(EtcdGateway.NONE))
                    .thenComparingLong(Status::term)
                    .thenComparing(Status::leads)
                    .thenComparingLong(Status::applied);

    @Override
    public void ask(DatabaseConnection database, Observation seen) throws IOException {
        long maxLag = database.number("maxLag", MAX_LAG);
        EtcdGateway gateway = new EtcdGateway(database);
        Map<Pod, Status> all = database.each(gateway::status);
        Map<Pod, Status> answers = largestCluster(all, seen);
        Map<String, Pod> byId = new HashMap<>();
        for (Map.Entry<Pod, Status> answer : answers.entrySet()) {
            if (byId.put(answer.getValue().id(), answer.getKey()) != null) {
                throw new Unanswered(
                        Unanswered.Kind.NONSENSE, "two pods are the same member of etcd");
            }
        }
        Map.Entry<Pod, Status> first =
                Collections.max(answers.entrySet(), Map.Entry.comparingByValue(AUTHORITY));
        List<Entry> entries = gateway.members(first.getKey());
        long foremost = answers.values().stream().mapToLong(Status::applied).max().orElseThrow();
        Set<Pod> silent = new HashSet<>(database.pods());
        silent.removeAll(all.keySet());

        GroupObservation group = seen.group("the keyspace");
        for (Entry entry : entries) {
            Optional<Pod> pod =
                    Optional.ofNullable(byId.remove(entry.id()))
                            .or(() -> take(database, silent, entry));
            if (pod.isEmpty()) {
                if (!entry.learner()) {
                    group.withoutPod(nameOf(entry));
                }
                continue;
            }
            group.member(pod.get());
            MemberObservation member = seen.member(pod.get());
            Status status = answers.get(pod.get());
            if (entry.learner()) {
                member.votes(0).behind("is a learner");
            } else if (status == null) {
                member.silent(entry.name().isEmpty() ? "has never joined" : "does not answer");
            } else {
                long lag = lag(gateway, pod.get(), status, foremost, maxLag);
                judge(member, status, first.getValue(), lag > maxLag ? lag : 0);
            }
        }
        byId.values().forEach(pod -> seen.member(pod).behind("is not in the member list"));
        Set<String> voters =
                entries.stream()
                        .filter(it -> !it.learner())
                        .map(Entry::id)
                        .collect(Collectors.toSet());
        needs(group, voters.size(), answers);
        if (first.getValue().leads()) {
            Map<Pod, Status> followers = new TreeMap<>(comparing(Pod::name));
            followers.putAll(answers);
            followers
                    .values()
                    .removeIf(it ->
                            it.leads()
                                    || !voters.contains(it.id())
                                    || !it.leader().equals(first.getValue().id()));
            mesh(database, gateway, followers, seen)
                    .addElection(
                            seen,
                            "the next election",
                            first.getKey(),
                            List.copyOf(followers.keySet()),
                            voters.size() / 2 + 1);
        }
    }

    private static Mesh mesh(
            DatabaseConnection database,
            EtcdGateway gateway,
            Map<Pod, Status> followers,
            Observation seen)
            throws IOException {
        Map<Pod, Set<String>> peers = new HashMap<>();
        if (followers.size() > 1) {
            database.each(pod ->
                            followers.containsKey(pod)
                                    ? gateway.peers(pod)
                                    : Optional.<Set<String>>empty())
                    .forEach((pod, told) -> told.ifPresent(ids -> peers.put(pod, ids)));
            seen.unseen(
                    peers.size() < followers.size()
                            ? Mesh.UNSEEN
                            : "If packets between followers are dropped, etcd may take three minutes to tell.");
        }
        return new Mesh((from, to) ->
                !peers.containsKey(from)
                        || peers.get(from).contains(requireNonNull(followers.get(to)).id()));
    }

    /** Clients may reach the pods of any cluster, so each further one is a group that fails. */
    private static Map<Pod, Status> largestCluster(Map<Pod, Status> all, Observation seen) {
        Map<String, Map<Pod, Status>> clusters = new TreeMap<>();
        all.forEach((pod, status) ->
                clusters.computeIfAbsent(status.cluster(), _ -> new TreeMap<>(comparing(Pod::name)))
                        .put(pod, status));
        String largest =
                Collections.max(clusters.entrySet(), comparingInt(it -> it.getValue().size()))
                        .getKey();
        clusters.forEach((id, members) -> {
            if (!id.equals(largest)) {
                GroupObservation other = seen.group("another etcd cluster").needs(1, 1);
                for (Pod pod : members.keySet()) {
                    other.member(pod);
                    seen.member(pod).behind("belongs to another etcd cluster than the other pods");
                }
            }
        });
        return requireNonNull(clusters.get(largest));
    }

    /**
     * A pod that answers has its own id. Only one that does not is found by its name or address.
     */
    private static Optional<Pod> take(DatabaseConnection database, Set<Pod> silent, Entry entry) {
        Optional<Pod> pod =
                Stream.concat(entry.hosts().stream(), Stream.of(entry.name()))
                        .flatMap(address -> database.podAt(address).stream())
                        .filter(silent::contains)
                        .findFirst();
        pod.ifPresent(silent::remove);
        return pod;
    }

    private static String nameOf(Entry entry) {
        String id = new BigInteger(entry.id()).toString(16);
        return "member " + (entry.name().isEmpty() ? id : "%s (%s)".formatted(entry.name(), id));
    }

    /** Under load a member seems to lag if it answered first, so it is asked once more. */
    private static long lag(
            EtcdGateway gateway, Pod pod, Status status, long foremost, long maxLag) {
        long lag = foremost - status.applied();
        try {
            return lag > maxLag ? foremost - gateway.status(pod).applied() : lag;
        } catch (IOException _) {
            return lag;
        }
    }

    private static void judge(MemberObservation member, Status status, Status first, long lag) {
        if (alarms(first).anyMatch(it -> isCorrupt(it, status.id()))) {
            member.behind("has corrupt data");
        } else if (!status.errors().stream().allMatch(Etcd::isKnown)) {
            member.behind("reports an error in its status");
        } else if (!status.leader().equals(first.leader())) {
            member.behind("does not follow the leader");
        } else if (lag > 0) {
            member.behind("is %d entries of the log behind".formatted(lag));
        } else if (first.leader().equals(EtcdGateway.NONE)) {
            member.behind("has no leader").unelectable("has no leader");
        } else if (status.leads()) {
            member.current().leader();
        } else {
            member.current();
        }
    }

    private static void needs(GroupObservation group, int voters, Map<Pod, Status> answers) {
        int majority = voters / 2 + 1;
        Set<String> alarms = new TreeSet<>();
        answers.values().stream().flatMap(Etcd::alarms).forEach(it -> alarms.add(it.group(2)));
        // A new leader serves no read until a majority has its first entry. So reads, too, need
        // members that are current. With an alarm, no number of members takes a write.
        group.quorum(majority)
                .acked(majority)
                .needs(majority, alarms.isEmpty() ? majority : voters + 1);
        if (!alarms.isEmpty()) {
            group.because(
                    "the alarm %s refuses all writes".formatted(String.join(" and ", alarms)));
        }
    }

    private static Stream<MatchResult> alarms(Status status) {
        return status.errors().stream().flatMap(error -> ALARM.matcher(error).results());
    }

    private static boolean isCorrupt(MatchResult alarm, String member) {
        return alarm.group(2).equals("CORRUPT") && member.equals(alarm.group(1));
    }

    private static boolean isKnown(String error) {
        return error.equals(NO_LEADER) || ALARM.matcher(error).find();
    }
}
