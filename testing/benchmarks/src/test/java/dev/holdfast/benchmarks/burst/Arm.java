package dev.holdfast.benchmarks.burst;

import java.util.List;
import java.util.stream.Stream;

/** Which pods are created, and under which policies. */
enum Arm {
    PLAIN(Policies.NONE, false),
    ECHO(Policies.ECHOED, false),
    ONE(Policies.ONE, false),
    EACH(Policies.EACH, false),
    LARGE_PLAIN(Policies.NONE, true),
    LARGE_ECHO(Policies.ECHOED, true),
    LARGE(Policies.ONE, true);

    /** How many policies the StatefulSets have together. */
    enum Policies {
        NONE,
        /** None, but each pod causes the calls of a member, to an {@link EchoInstallation}. */
        ECHOED,
        ONE,
        EACH;

        boolean exist() {
            return this == ONE || this == EACH;
        }
    }

    final Policies policies;
    final boolean large;

    Arm(Policies policies, boolean large) {
        this.policies = policies;
        this.large = large;
    }

    /** The arms with as many pods that this one is compared with. */
    List<Arm> baselines() {
        return Stream.of(values())
                .filter(other ->
                        other.large == large
                                && !other.policies.exist()
                                && other.compareTo(this) < 0)
                .toList();
    }
}
