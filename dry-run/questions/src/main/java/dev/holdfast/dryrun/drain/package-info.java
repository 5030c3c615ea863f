/**
 * {@code holdfast drain-check}: whether a node may be drained or a pod evicted, and which
 * PodDisruptionBudgets would hold that up. {@link dev.holdfast.dryrun.drain.DrainAssessor} decides.
 */
@NullMarked
package dev.holdfast.dryrun.drain;

import org.jspecify.annotations.NullMarked;
