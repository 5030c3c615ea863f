package dev.holdfast.guard;

import dev.holdfast.eviction.Exemption;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The guard's answer about a binding, an eviction, a scale-down, or the choice of a claim's node or
 * volume.
 */
public sealed interface Verdict {
    /** No policy covers the pod, or there is no such pod that waits. */
    record NotAsked() implements Verdict {}

    /**
     * The request is allowed.
     *
     * @param pod as it is now, or as it was last seen where no policy is enforced
     * @param version the resourceVersion that the pod must still have; empty for any
     * @param warnings are shown to the client
     */
    record Allowed(PodState pod, String version, List<String> warnings) implements Verdict {
        public Allowed {
            warnings = List.copyOf(warnings);
        }
    }

    /** A request that is not about a single pod is allowed. There may be no warnings. */
    record Warned(List<String> warnings) implements Verdict {
        public Warned {
            warnings = List.copyOf(warnings);
        }
    }

    /** The request is refused, for at least one reason. */
    record Refused(List<Reason> reasons) implements Verdict {
        public Refused {
            reasons = List.copyOf(reasons);
        }
    }

    /**
     * The request is allowed against the policy, because a person has annotated the pod with an
     * exemption.
     *
     * @param because the exemption's reason
     * @param reasons why the policy says no
     */
    record Exempted(String because, List<Reason> reasons) implements Verdict {
        public Exempted {
            reasons = List.copyOf(reasons);
        }
    }

    /** No verdict now: too many calls wait, or things changed meanwhile. It may be asked again. */
    record Busy() implements Verdict {}

    /** A refusal to let a pod go, unless an exemption is in force. */
    static Verdict refusedUnless(
            Optional<Exemption> exemption, PodState pod, List<Reason> reasons, Instant now) {
        if (exemption.isEmpty()) {
            return new Refused(reasons);
        }
        return exemption
                .get()
                .problem(now)
                .<Verdict>map(problem ->
                        new Refused(Stream.concat(reasons.stream(), Stream.of(problem)).toList()))
                .orElseGet(() -> new Exempted(exemption.get().reason(), reasons));
    }
}
