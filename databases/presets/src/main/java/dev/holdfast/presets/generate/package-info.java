/** The policies that last: those that the leader stores, and those that {@code init} prints. */
@NullMarked
package dev.holdfast.presets.generate;

import org.jspecify.annotations.NullMarked;
