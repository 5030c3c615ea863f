package dev.holdfast.policy.document;

import dev.holdfast.policy.DataPlacementPolicy;
import java.util.List;

/** What came of reading a document as a policy. */
public sealed interface DecodedPolicy {
    /** It is a policy, with all defaults filled in. */
    record Ok(DataPlacementPolicy policy) implements DecodedPolicy {}

    /** It is not; these are all the reasons, in the order of the document's schema. */
    record Refused(List<Problem> problems) implements DecodedPolicy {
        public Refused {
            problems = List.copyOf(problems);
        }
    }
}
