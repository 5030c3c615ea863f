package dev.holdfast.app.fuzz;

import dev.holdfast.cluster.document.DocumentReader;
import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.placement.Placement;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.check.ClusterFacts;
import dev.holdfast.policy.check.PolicyValidator;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.policy.document.PolicyEncoder;
import dev.holdfast.status.PolicyReview;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Map;

/** Policies in YAML or JSON, with what they do to the pods of their namespace. */
public final class PolicyFuzz {
    private static final long LONGEST = 1 << 20;

    private PolicyFuzz() {}

    /** Jazzer calls this before its clock starts. */
    public static void fuzzerInitialize() throws IOException {
        Corpus.loadClasses("policy", PolicyFuzz::fuzzerTestOneInput);
    }

    /** A policy is refused with problems, or means the same after it was written and read again. */
    public static void fuzzerTestOneInput(byte[] document) {
        try {
            DocumentReader.read(
                    new ByteArrayInputStream(document),
                    "input",
                    LONGEST,
                    (object, _, _) -> judge(object));
        } catch (UnreadableDocumentException _) {
            // This is the answer to most inputs.
        }
    }

    private static void judge(Map<String, Object> object) {
        if (!(PolicyDecoder.decode(object)
                instanceof DecodedPolicy.Ok(DataPlacementPolicy policy))) {
            return;
        }
        boolean refused =
                PolicyValidator.refused(PolicyValidator.validate(policy, ClusterFacts.NONE));
        if (!refused
                && !PolicyDecoder.decode(PolicyEncoder.encode(policy))
                        .equals(new DecodedPolicy.Ok(policy))) {
            throw new IllegalStateException("it is another policy when it is read again");
        }
        ClusterView view = Cluster.VIEW.apply(new Change.PolicyPut(policy));
        view.policies(policy.namespace()).forEach(members -> new PolicyReview(view).of(members));
        view.pods(policy.namespace())
                .forEach(pod -> Placement.decide(view, pod, Cluster.NOW).objections().refusal(0));
    }
}
