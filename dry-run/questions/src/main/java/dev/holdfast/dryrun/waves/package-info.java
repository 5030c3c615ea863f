/**
 * {@code holdfast waves}: splits nodes into few sets, called waves, so that the nodes of each set
 * may be drained at the same time.
 */
@NullMarked
package dev.holdfast.dryrun.waves;

import org.jspecify.annotations.NullMarked;
