/** The records of a preset, and the objects that it may read. */
@NullMarked
package dev.holdfast.presets.format;

import org.jspecify.annotations.NullMarked;
