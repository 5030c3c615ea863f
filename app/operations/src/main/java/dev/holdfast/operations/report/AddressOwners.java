package dev.holdfast.operations.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Detects pod IPs that two pods claim. A pod on a lost node keeps its IP in its status, while the
 * network may give that IP to another pod. A reporter must not send a database's password there.
 * Not thread-safe.
 */
final class AddressOwners {
    private final Map<String, List<String>> claims = new HashMap<>();
    private final Map<String, List<String>> byPod = new HashMap<>();

    /**
     * Notes the addresses that a pod has now.
     *
     * @param pod {@code namespace/name}
     * @param member whether it may be a member. Of other pods only a member's address is kept
     */
    void put(String pod, List<String> addresses, boolean member) {
        List<String> kept =
                addresses.stream().filter(it -> member || claims.containsKey(it)).toList();
        remove(pod);
        if (!kept.isEmpty()) {
            byPod.put(pod, kept);
            kept.forEach(it -> claims.computeIfAbsent(it, _ -> new ArrayList<>(1)).add(pod));
        }
    }

    void remove(String pod) {
        for (String address : byPod.getOrDefault(pod, List.of())) {
            claims.computeIfPresent(
                    address, (_, pods) -> pods.remove(pod) && pods.isEmpty() ? null : pods);
        }
        byPod.remove(pod);
    }

    /** Whether another pod claims an address of this one. */
    boolean isContested(String pod) {
        return byPod.getOrDefault(pod, List.of()).stream()
                .anyMatch(it -> claims.getOrDefault(it, List.of()).size() > 1);
    }
}
