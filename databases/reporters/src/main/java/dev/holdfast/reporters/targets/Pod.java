package dev.holdfast.reporters.targets;

import java.util.List;
import java.util.Map;

/**
 * A member pod of a database.
 *
 * @param ready it is Ready and not terminating
 * @param readySince when it turned Ready, seconds since the epoch; 0 when unknown
 * @param addresses its IP addresses; none before it has started
 * @param hostNetwork whether these are the addresses of its node
 * @param hostname {@code spec.hostname}, or else its name
 * @param subdomain {@code spec.subdomain}, or nothing
 * @param ports those of its containers that have names
 */
public record Pod(
        String name,
        String uid,
        boolean ready,
        long readySince,
        List<String> addresses,
        boolean hostNetwork,
        String hostname,
        String subdomain,
        Map<String, String> labels,
        Map<String, Integer> ports) {

    public Pod {
        addresses = List.copyOf(addresses);
        labels = Map.copyOf(labels);
        ports = Map.copyOf(ports);
    }
}
