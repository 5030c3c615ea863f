package dev.holdfast.presets.discovery;

import dev.holdfast.presets.facts.InClusterStorage;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Some of the software that presets recognise is a storage system, such as Ceph. A database with a
 * volume there survives a failure only if Ceph does. This class collects these systems, each with
 * the policies that judge it and with its roles that keep volumes, such as Ceph's pools.
 */
final class RecognisedStorage {
    /** The cluster, with the policies that the discovery has made so far. */
    private final JudgedView judged;

    private final List<InClusterStorage> systems = new ArrayList<>();

    /** The systems whose policies are not known yet, with their roles that keep volumes. */
    private final Map<RecognisedDatabase, List<InClusterStorage.Role>> deferred =
            new LinkedHashMap<>();

    RecognisedStorage(JudgedView judged) {
        this.judged = judged;
    }

    /**
     * Records a system and a policy that judges it. Software that keeps no volumes is ignored.
     *
     * @param allRoles the policy's roles, so that a volume can need only its own pool and the roles
     *     without volumes, such as monitors. With none, a volume needs the whole policy
     */
    void add(
            RecognisedDatabase system,
            String policyKey,
            Set<String> allRoles,
            List<InClusterStorage.Role> volumeRoles) {
        if (!volumeRoles.isEmpty()) {
            systems.add(
                    new InClusterStorage(
                            system.preset().database(), policyKey, allRoles, volumeRoles));
        }
    }

    /** Keeps a system that gets no policy from its preset until {@link #addDeferred}. */
    void defer(RecognisedDatabase system, List<InClusterStorage.Role> volumeRoles) {
        deferred.put(system, volumeRoles);
    }

    /**
     * Records each deferred system with all policies that select its pods. Call it once all
     * policies are made. A system is left out if one of its pods with data has no role, since
     * nothing would judge that pod. Answers about its volumes then stay unknown.
     */
    void addDeferred(DataPods dataPods) {
        deferred.forEach((system, volumeRoles) -> {
            if (system.pods().stream().filter(dataPods::keepsData).allMatch(judged::hasRole)) {
                system.policies(judged.view())
                        .forEach(key -> add(system, key, Set.of(), volumeRoles));
            }
        });
    }

    List<InClusterStorage> all() {
        return systems;
    }

    List<InClusterStorage> in(String namespace) {
        return systems.stream()
                .filter(system -> system.policy().startsWith(namespace + "/"))
                .toList();
    }
}
