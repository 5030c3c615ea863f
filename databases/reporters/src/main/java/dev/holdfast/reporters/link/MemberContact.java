package dev.holdfast.reporters.link;

import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** How far one round has come with the members of a database. Safe for concurrent use. */
public final class MemberContact {

    private final Map<Pod, InetSocketAddress> tried = new ConcurrentHashMap<>();
    private final Set<String> late = ConcurrentHashMap.newKeySet();
    private volatile boolean answered;
    private volatile boolean refusedBySome;

    MemberContact() {}

    void tried(Pod pod, InetSocketAddress address) {
        tried.putIfAbsent(pod, address);
    }

    void answered() {
        answered = true;
    }

    void refusedBySome() {
        refusedBySome = true;
    }

    void failed(Pod pod, Unanswered why) {
        if (why.kind() == Unanswered.Kind.TIMEOUT) {
            late.add(pod.name());
        }
    }

    /** The first address of each member that the reporter has connected to, or tried to. */
    Map<Pod, InetSocketAddress> addresses() {
        return tried;
    }

    /** Whether the reporter had a way to some member. */
    public boolean wasTried() {
        return !tried.isEmpty();
    }

    /** Whether some member has answered as this software does. */
    public boolean wasAnswered() {
        return answered;
    }

    /** Whether some members took the login and the TLS that others refused. */
    public boolean wasRefusedBySome() {
        return refusedBySome;
    }

    /** The names of the members that took too long. None if all did: that may be the network. */
    public Set<String> hanging() {
        return answered ? Set.copyOf(late) : Set.of();
    }
}
