/**
 * Compares the objects of a manifest with the stored ones, so that {@code holdfast plan -f} knows
 * which running pods an apply replaces. Start at {@code StoredComparison}.
 */
@NullMarked
package dev.holdfast.cluster.update;

import org.jspecify.annotations.NullMarked;
