package dev.holdfast.reporters.link;

import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The names that Kubernetes gives to the members of a database. Any other name is no member,
 * however it begins: it may be a namesake in another StatefulSet, namespace or cluster. Immutable.
 */
public final class MemberNames {
    private final String namespace;
    private final String domain;

    /** Empty where several members have the name. */
    private final Map<String, Optional<Pod>> pods = new HashMap<>();

    /**
     * @param clusterDomain of the cluster's DNS, unless the target has the option {@code
     *     clusterDomain}
     */
    public MemberNames(Target target, String clusterDomain) {
        this.namespace = target.namespace();
        this.domain = key(target.access().options().getOrDefault("clusterDomain", clusterDomain));
        target.pods().forEach(this::add);
    }

    private void add(Pod pod) {
        put(pod.name(), pod);
        put(pod.hostname(), pod);
        // Operators expose a member by a Service of its name.
        putService(pod.name(), pod);
        if (!pod.subdomain().isEmpty()) {
            put(pod.hostname() + "." + pod.subdomain(), pod);
            putService(pod.hostname() + "." + pod.subdomain(), pod);
        }
        for (String address : pod.addresses()) {
            String dashed = address.replace('.', '-').replace(':', '-') + "." + namespace + ".pod";
            List.of(address, dashed, dashed + "." + domain).forEach(name -> put(name, pod));
        }
    }

    private void putService(String name, Pod pod) {
        for (String end : List.of("", ".svc", ".svc." + domain)) {
            put(name + "." + namespace + end, pod);
        }
    }

    private void put(String name, Pod pod) {
        pods.merge(
                key(name),
                Optional.of(pod),
                (one, other) -> one.equals(other) ? one : Optional.empty());
    }

    /** The one member that has this address or name. A port at the end is ignored. */
    public Optional<Pod> podAt(String address) {
        Optional<Pod> pod = find(host(address));
        // Redis writes a port after an address of IPv6 without brackets.
        String shorter = address.replaceFirst(":[0-9]{1,5}$", "");
        Optional<Pod> other = find(shorter);
        return pod.isPresent() && other.isPresent() && !pod.equals(other)
                ? Optional.empty()
                : pod.or(() -> other);
    }

    private Optional<Pod> find(String host) {
        return pods.getOrDefault(key(host), Optional.empty());
    }

    /** The full name of a member in the cluster's DNS, or else its address. */
    String of(Pod pod) {
        return pod.subdomain().isEmpty()
                ? pod.addresses().stream().findFirst().orElse(pod.name())
                : "%s.%s.%s.svc.%s".formatted(pod.hostname(), pod.subdomain(), namespace, domain);
    }

    /** An address without its port, its brackets and a final dot. */
    static String host(String address) {
        boolean hasPort =
                address.startsWith("[") || address.indexOf(':') == address.lastIndexOf(':');
        String host = hasPort ? address.replaceFirst(":[0-9]{1,5}$", "") : address;
        return host.replaceFirst("^\\[(.*)]$", "$1").replaceFirst("\\.$", "");
    }

    private static String key(String host) {
        if (host.contains(":")) {
            try {
                return InetAddress.ofLiteral(host).getHostAddress();
            } catch (IllegalArgumentException _) {
                return host;
            }
        }
        return host.toLowerCase(Locale.ROOT);
    }
}
