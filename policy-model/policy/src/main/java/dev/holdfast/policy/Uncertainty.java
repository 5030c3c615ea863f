package dev.holdfast.policy;

import dev.holdfast.policy.PolicyStatus.Result;

/** That a role may describe its database too well or too badly, and why. */
@Doc(
        "Declares that the role may not describe the database exactly, for example because its"
                + " replication factor is a guess. Holdfast then shows the doubtful results as"
                + " unknown. Placement is not affected.")
public record Uncertainty(
        @Doc(
                        "`BestCase`: the database may be less safe than described, so a yes"
                                + " becomes unknown. `WorstCase`: it may be safer, so a no becomes"
                                + " unknown. `Guess`: both become unknown.")
                @Schema.Required
                As as,
        @Doc("What is uncertain. Unknown results quote this text as their cause.")
                @Schema.Required
                @Schema.Size(min = 1, max = LONGEST)
                String because) {
    private static final int LONGEST = 512;

    /** Only the quorum is unknown. So a goal is certain where every member is back afterwards. */
    public static final Uncertainty OF_QUORUM =
            new Uncertainty(As.BestCase, "nothing says how many of its members its data needs");

    /** A longer cause is cut, so that a generated policy is a valid one. */
    public Uncertainty {
        if (because.length() > LONGEST) {
            int end = because.offsetByCodePoints(LONGEST - 2, -1);
            because = because.substring(0, end) + "...";
        }
    }

    /** How the role relates to the truth. */
    @Doc("Whether the role is optimistic, pessimistic or a guess.")
    public enum As {
        BestCase,
        WorstCase,
        Guess
    }

    /** Whether this result of the arithmetic is unknown instead. */
    public boolean doubts(Result result) {
        return switch (result) {
            case HOLD -> as != As.WorstCase;
            case FAIL -> as != As.BestCase;
            case UNKNOWN -> false;
        };
    }

    /** Both doubts together. */
    public Uncertainty and(Uncertainty other) {
        return new Uncertainty(
                as == other.as ? as : As.Guess,
                because.contains(other.because) ? because : because + "; " + other.because);
    }
}
