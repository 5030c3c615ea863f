/** Harnesses for every parser that a stranger reaches; {@code scripts/fuzz} feeds them. */
@NullMarked
package dev.holdfast.app.fuzz;

import org.jspecify.annotations.NullMarked;
