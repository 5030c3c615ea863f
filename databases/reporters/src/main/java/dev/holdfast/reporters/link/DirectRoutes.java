package dev.holdfast.reporters.link;

import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.PodRoutes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The way to a pod from inside the cluster: its own first address. */
public final class DirectRoutes implements PodRoutes {
    private static final InetAddress BROADCAST = InetAddress.ofLiteral("255.255.255.255");

    private final boolean hostNetwork;
    private final String domain = domainIn(resolverSettings());

    /**
     * @param hostNetwork whether an administrator allows pods on the host's network. Whoever makes
     *     such a pod can point the reporter at any port of a node
     */
    public DirectRoutes(boolean hostNetwork) {
        this.hostNetwork = hostNetwork;
    }

    @Override
    public InetSocketAddress to(String namespace, Pod pod, int port) throws Unanswered {
        if (pod.hostNetwork() && !hostNetwork) {
            throw new Unanswered(
                    Kind.SETTINGS,
                    pod.name() + " is on the host's network; an administrator has to allow that");
        }
        if (pod.addresses().isEmpty()) {
            throw new Unanswered(Kind.UNREACHABLE, pod.name() + " has no address");
        }
        InetAddress address;
        try {
            address = InetAddress.ofLiteral(pod.addresses().getFirst());
        } catch (IllegalArgumentException _) {
            throw new Unanswered(
                    Kind.SETTINGS, "the address of " + pod.name() + " is no IP address");
        }
        if (address.isLinkLocalAddress()
                || address.isMulticastAddress()
                || address.isAnyLocalAddress()
                || address.equals(BROADCAST)) {
            throw new Unanswered(
                    Kind.SETTINGS,
                    pod.name()
                            + " has a link-local, multicast or wildcard address, which is refused");
        }
        return new InetSocketAddress(address, port);
    }

    @Override
    public String clusterDomain() {
        return domain;
    }

    /** The kubelet writes {@code svc.DOMAIN} into the search list of every pod. */
    static String domainIn(List<String> resolverSettings) {
        return resolverSettings.stream()
                .filter(line -> line.startsWith("search"))
                .flatMap(line -> Stream.of(line.split("\\s+")))
                // The first entry may begin so, too: in a namespace that is called svc.
                .filter(entry -> entry.startsWith("svc.") && !entry.startsWith("svc.svc."))
                .map(entry -> entry.substring("svc.".length()))
                .findFirst()
                .orElse(USUAL_DOMAIN);
    }

    private static List<String> resolverSettings() {
        try {
            return Files.readAllLines(Path.of("/etc/resolv.conf"));
        } catch (IOException _) {
            return List.of();
        }
    }
}
