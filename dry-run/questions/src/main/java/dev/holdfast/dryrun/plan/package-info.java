/**
 * {@code holdfast plan} and the dry-run endpoint: where pods would run after a change, and what the
 * data would then survive. {@link dev.holdfast.dryrun.plan.PlacementReview} is the question and the
 * answer, and {@link dev.holdfast.dryrun.plan.PlacementAnswer} has the steps.
 */
@NullMarked
package dev.holdfast.dryrun.plan;

import org.jspecify.annotations.NullMarked;
