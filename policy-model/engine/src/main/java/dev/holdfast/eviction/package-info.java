/**
 * Decides which pods may go, and which nodes may be drained. The admission webhooks and the
 * commands ask the same functions.
 *
 * <p>This package has the answers, and what all questions share. The questions are in {@code
 * members} (evictions), {@code storage} (drains), and {@code scaledown}. {@code volume} has the
 * rules for the copies of one volume.
 */
@NullMarked
package dev.holdfast.eviction;

import org.jspecify.annotations.NullMarked;
