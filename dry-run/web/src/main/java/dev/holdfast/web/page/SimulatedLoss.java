package dev.holdfast.web.page;

import java.util.Optional;

/** A zone or a node that the page takes away. */
record SimulatedLoss(Domain domain, String name) {
    /** What can be lost. */
    enum Domain {
        ZONE("zone"),
        NODE("node");

        private final String word;

        Domain(String word) {
            this.word = word;
        }
    }

    static SimulatedLoss ofZone(String zone) {
        return new SimulatedLoss(Domain.ZONE, zone);
    }

    static SimulatedLoss ofNode(String node) {
        return new SimulatedLoss(Domain.NODE, node);
    }

    /** Reads a {@link #parameter}; empty when it names no zone and no node. */
    static Optional<SimulatedLoss> of(String parameter) {
        for (Domain domain : Domain.values()) {
            String prefix = domain.word + "/";
            if (parameter.startsWith(prefix) && parameter.length() > prefix.length()) {
                return Optional.of(new SimulatedLoss(domain, parameter.substring(prefix.length())));
            }
        }
        return Optional.empty();
    }

    /** For a URL: {@code zone/a}. */
    String parameter() {
        return domain.word + "/" + name;
    }

    /** For people: {@code zone a}. */
    String text() {
        return domain.word + " " + name;
    }

    /** Whether a node of a zone is lost with it. */
    boolean takes(String node, String zone) {
        return name.equals(domain == Domain.ZONE ? zone : node);
    }
}
