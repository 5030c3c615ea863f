/** Loads and checks presets: what Holdfast knows about the software of databases. */
@NullMarked
package dev.holdfast.presets;

import org.jspecify.annotations.NullMarked;
