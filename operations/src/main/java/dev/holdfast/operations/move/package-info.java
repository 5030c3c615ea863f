/** Moves, parks and unparks one member. */
@NullMarked
package dev.holdfast.operations.move;

import org.jspecify.annotations.NullMarked;
