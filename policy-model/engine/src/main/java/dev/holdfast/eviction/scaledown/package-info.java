/**
 * Changes that the owner of a StatefulSet makes: a scale-down, a stop, a rolling restart, and the
 * parking of single members. Start with {@link dev.holdfast.eviction.scaledown.ScaleDown}.
 */
@NullMarked
package dev.holdfast.eviction.scaledown;

import org.jspecify.annotations.NullMarked;
