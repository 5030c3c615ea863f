package dev.holdfast.dryrun.survive;

import dev.holdfast.policy.PolicyStatus.Result;

/**
 * The values of {@code holdfast survive --fail-on}, which says which answers give a non-zero exit
 * code, to fail a CI job.
 */
public enum FailOn {
    none,
    no,
    unknown;

    public boolean fails(Result result) {
        return switch (result) {
            case HOLD -> false;
            case FAIL -> this != none;
            case UNKNOWN -> this == unknown;
        };
    }
}
