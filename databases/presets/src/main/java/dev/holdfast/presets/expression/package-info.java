/** The expressions of presets, and texts with expressions in angle brackets. */
@NullMarked
package dev.holdfast.presets.expression;

import org.jspecify.annotations.NullMarked;
