package dev.holdfast.reporters.real;

import dev.holdfast.policy.PolicyStatus.Result;
import java.util.Optional;

/**
 * What the engine says about the loss of a zone or node.
 *
 * @param loss such as {@code zone a} or {@code node a1}
 * @param drain whether the guard lets the node's members go without a warning of an outage; absent
 *     for a zone, and for a node without a member that is up
 * @param report what the answer rests on, for the message of a test that fails
 */
public record Answer(
        String loss, Result reads, Result writes, Optional<Result> drain, String report) {}
