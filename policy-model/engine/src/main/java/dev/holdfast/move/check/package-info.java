/** What {@code holdfast move} and {@code holdfast park} would do to a member, or why not. */
@NullMarked
package dev.holdfast.move.check;

import org.jspecify.annotations.NullMarked;
