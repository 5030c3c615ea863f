package dev.holdfast.guard;

import dev.holdfast.eviction.Exemption;
import dev.holdfast.reason.Reason;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether a binding, the choice of a volume's place or an eviction may go on. */
public sealed interface Verdict {
    /** No policy covers the pod, or there is no such pod that waits. */
    record NotAsked() implements Verdict {}

    /**
     * It may.
     *
     * @param pod as it is now, or as it was last seen where no policy is enforced
     * @param version the pod's resourceVersion on whose condition it may; empty for none
     * @param warnings what to know although it may
     */
    record Allowed(PodState pod, String version, List<String> warnings) implements Verdict {
        public Allowed {
            warnings = List.copyOf(warnings);
        }
    }

    /** It may, and is about no one pod; the warnings may be none. */
    record Warned(List<String> warnings) implements Verdict {
        public Warned {
            warnings = List.copyOf(warnings);
        }
    }

    /** It may not, for these reasons; not empty. */
    record Refused(List<Reason> reasons) implements Verdict {
        public Refused {
            reasons = List.copyOf(reasons);
        }
    }

    /**
     * It may although the policy says no, because of an exemption.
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
