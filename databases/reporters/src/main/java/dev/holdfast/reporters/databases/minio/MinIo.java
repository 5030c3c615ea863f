package dev.holdfast.reporters.databases.minio;

import static dev.holdfast.reporters.ask.Unanswered.Kind.LOGIN;
import static dev.holdfast.reporters.ask.Unanswered.Kind.NONSENSE;
import static dev.holdfast.reporters.ask.Unanswered.Kind.SETTINGS;
import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.DatabaseConnection.Login;
import dev.holdfast.reporters.ask.DatabaseConnection.Request;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.mesh.Mesh;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Asks each server of MinIO for all drives. Each erasure set is a group, and a drive a copy. */
public final class MinIo implements Reporter {
    private static final int PORT = 9000;
    private static final String DRIVES = "/minio/admin/v3/storageinfo";

    /** Both numbers count from 0. */
    private record ErasureSet(int pool, int index) {}

    private record Drive(Optional<Pod> pod, boolean online, boolean healing) {
        boolean isCurrent() {
            return online && !healing;
        }
    }

    @Override
    public void ask(DatabaseConnection database, Observation seen) throws IOException {
        Optional<Login> keys = database.login();
        if (keys.isEmpty()) {
            health(database, seen);
            return;
        }
        String reduced = database.option("reducedRedundancy").orElse("false");
        if (!Set.of("true", "false").contains(reduced)) {
            throw new Unanswered(SETTINGS, "the option reducedRedundancy must be true or false");
        }
        Map<Pod, JsonNode> views = database.each(pod -> storage(database, pod, keys.get()));
        List<Pod> linked = linked(database, views);
        JsonNode info = requireNonNull(views.get(linked.getFirst()));
        JsonNode backend = info.required("Backend");
        Map<ErasureSet, List<Drive>> sets = sets(database, info, linked);
        members(database, seen, sets.values().stream().flatMap(List::stream).toList());
        int parity = backend.required("StandardSCParity").intValue();
        int lesser = Math.min(parity, backend.required("RRSCParity").intValue());
        for (Map.Entry<ErasureSet, List<Drive>> entry : sets.entrySet()) {
            ErasureSet set = entry.getKey();
            int size = backend.required("DrivesPerSet").required(set.pool).intValue();
            if (lesser < 0 || parity > size / 2 || entry.getValue().size() != size) {
                throw new Unanswered(NONSENSE, "the drives of an erasure set do not add up");
            }
            String name = "erasure set %d of pool %d".formatted(set.index + 1, set.pool + 1);
            group(seen, name, entry.getValue(), reduced.equals("true") ? lesser : parity);
        }
        seen.unseen(
                "MinIO does not reveal objects that a drive missed and that are not healed yet.");
        seen.unseen("MinIO does not reveal objects that were written with a lower parity.");
        if (reduced.equals("false") && lesser < parity) {
            seen.unseen(
                    ("MinIO does not reveal whether objects are stored as REDUCED_REDUNDANCY,"
                                    + " with parity %d. If some are, set the option reducedRedundancy.")
                            .formatted(lesser));
        }
    }

    /** The servers that answer, and that reach the drives of each other. */
    private static List<Pod> linked(DatabaseConnection database, Map<Pod, JsonNode> views) {
        Map<Pod, Set<Pod>> reached = new HashMap<>();
        views.forEach((pod, view) ->
                reached.put(
                        pod,
                        view.required("Disks")
                                .valueStream()
                                .filter(MinIo::isOnline)
                                .flatMap(disk ->
                                        server(database, disk.required("endpoint").asString())
                                                .stream())
                                .collect(Collectors.toSet())));
        // A server without a drive that works is nobody's broken link.
        Mesh mesh =
                new Mesh((from, to) ->
                        requireNonNull(reached.get(from)).contains(to)
                                || !requireNonNull(reached.get(to)).contains(to));
        List<Pod> linked = new ArrayList<>(views.keySet());
        linked.removeAll(mesh.cutOff(linked));
        return linked;
    }

    private static boolean isOnline(JsonNode disk) {
        return disk.path("state").asString("").equals("ok");
    }

    /** The health endpoints name no drive and no set. They can prove a no, and never a yes. */
    private static void health(DatabaseConnection database, Observation seen) throws IOException {
        Request request = Request.get("/minio/health/cluster");
        boolean lost =
                database.any(pod -> {
                    DatabaseConnection.Reply reply =
                            database.http(pod, database.port(pod, PORT), request);
                    return reply.status() == 503
                            && reply.header("X-Minio-Write-Quorum").isPresent();
                });
        if (!lost) {
            throw new Unanswered(
                    LOGIN,
                    "MinIO names its erasure sets only after a login. Give the reporter access keys"
                            + " with the permission admin:StorageInfo");
        }
        GroupObservation group = seen.group("an erasure set").needs(1, 1);
        group.because("MinIO says that it has no write quorum");
        for (Pod pod : database.pods()) {
            group.member(pod);
            seen.member(pod).behind("is part of a cluster without a write quorum");
        }
    }

    private static JsonNode storage(DatabaseConnection database, Pod pod, Login keys)
            throws IOException {
        int port = database.port(pod, PORT);
        Map<String, String> headers =
                Signature.headers(
                        "GET",
                        pod.name() + ":" + port,
                        DRIVES,
                        "",
                        keys,
                        InstantSource.system().instant());
        return database.http(pod, port, new Request(DRIVES, Optional.empty(), headers, false))
                .json();
    }

    /** All sets that the pools must have, also those of which the reply names no drive. */
    private static Map<ErasureSet, List<Drive>> sets(
            DatabaseConnection database, JsonNode info, List<Pod> linked) throws Unanswered {
        Map<ErasureSet, List<Drive>> sets = new LinkedHashMap<>();
        JsonNode counts = info.requiredAt("/Backend/TotalSets");
        JsonNode disks = info.required("Disks");
        for (int pool = 0; pool < counts.size(); pool++) {
            int count = counts.required(pool).intValue();
            for (int index = 0; index < count && sets.size() <= disks.size(); index++) {
                sets.put(new ErasureSet(pool, index), new ArrayList<>());
            }
        }
        for (JsonNode disk : disks) {
            List<Drive> set =
                    sets.get(
                            new ErasureSet(
                                    disk.required("pool_index").intValue(),
                                    disk.required("set_index").intValue()));
            if (set == null) {
                throw new Unanswered(NONSENSE, "a drive is in no erasure set");
            }
            Optional<Pod> pod = server(database, disk.required("endpoint").asString());
            set.add(
                    new Drive(
                            pod,
                            isOnline(disk) && pod.map(linked::contains).orElse(true),
                            disk.path("healing").asBoolean(false)));
        }
        return sets;
    }

    /** A server that runs alone names its drives by their paths. */
    private static Optional<Pod> server(DatabaseConnection database, String endpoint) {
        if (endpoint.contains("://")) {
            return database.podAt(URI.create(endpoint).getAuthority());
        }
        return database.pods().size() == 1
                ? Optional.of(database.pods().getFirst())
                : Optional.empty();
    }

    private static void members(DatabaseConnection database, Observation seen, List<Drive> drives)
            throws Unanswered {
        Map<Optional<Pod>, List<Drive>> byPod =
                drives.stream().collect(Collectors.groupingBy(Drive::pod));
        for (Pod pod : database.pods()) {
            List<Drive> its = byPod.getOrDefault(Optional.of(pod), List.of());
            if (its.isEmpty() && pod.ready()) {
                boolean namesNoPod = byPod.keySet().stream().allMatch(Optional::isEmpty);
                throw new Unanswered(
                        namesNoPod ? SETTINGS : NONSENSE, "MinIO names no drive of " + pod.name());
            } else if (its.stream().anyMatch(Drive::isCurrent)) {
                seen.member(pod).current();
            } else if (its.stream().anyMatch(Drive::healing)) {
                seen.member(pod).behind("heals its drives");
            } else {
                seen.member(pod).behind("has no drive that is online for all servers");
            }
        }
    }

    private static void group(Observation seen, String name, List<Drive> drives, int parity) {
        int data = drives.size() - parity;
        int write = data == parity ? data + 1 : data;
        long current = drives.stream().filter(Drive::isCurrent).count();
        // Another pool has a report of its own. While it takes no writes, this one suffers too.
        if (current >= write && drives.stream().allMatch(drive -> drive.pod.isEmpty())) {
            return;
        }
        GroupObservation group = seen.group(name).needs(data, write).data(data);
        Set<Pod> serving =
                drives.stream()
                        .filter(Drive::isCurrent)
                        .flatMap(drive -> drive.pod.stream())
                        .collect(Collectors.toSet());
        int lacks = 0;
        for (Drive drive : drives) {
            if (drive.pod.isPresent() && drive.isCurrent()) {
                group.member(drive.pod.get());
            } else if (drive.pod.isPresent() && !serving.contains(drive.pod.get())) {
                group.behind(drive.pod.get());
            } else {
                lacks++;
            }
        }
        group.lacks(lacks);
        if (current < drives.size()) {
            group.because(
                    "drives that are offline or healing: %d of %d"
                            .formatted(drives.size() - current, drives.size()));
        }
    }
}
