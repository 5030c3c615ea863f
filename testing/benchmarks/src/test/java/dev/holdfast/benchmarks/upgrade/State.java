package dev.holdfast.benchmarks.upgrade;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The pods and nodes after some events. */
final class State {
    private final Map<String, Event.OfPod> pods = new ConcurrentHashMap<>();
    private final Map<String, Event.OfNode> nodes = new ConcurrentHashMap<>();

    void apply(Event event) {
        switch (event) {
            case Event.OfPod pod -> pods.put(pod.name(), pod);
            case Event.OfNode node -> nodes.put(node.name(), node);
        }
    }

    Event.OfNode node(String name) {
        return Objects.requireNonNull(nodes.get(name), name);
    }

    Collection<Event.OfNode> nodes() {
        return nodes.values();
    }

    Optional<Event.OfNode> nodeOf(Member member) {
        return Optional.ofNullable(pods.get(member.name())).map(pod -> nodes.get(pod.node()));
    }

    boolean isOn(Member member, String node) {
        return nodeOf(member).filter(now -> now.name().equals(node)).isPresent();
    }

    /** A pod stays Ready for a moment after its node has stopped, so both count. */
    boolean isUp(Member member) {
        return Optional.ofNullable(pods.get(member.name())).filter(Event.OfPod::ready).isPresent()
                && nodeOf(member).filter(Event.OfNode::ready).isPresent();
    }
}
