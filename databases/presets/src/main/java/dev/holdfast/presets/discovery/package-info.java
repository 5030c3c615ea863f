/** Gives each database without a policy one, and makes the facts that a policy cannot state. */
@NullMarked
package dev.holdfast.presets.discovery;

import org.jspecify.annotations.NullMarked;
