/** What presets know besides a policy: what is wrong now, and which database needs which. */
@NullMarked
package dev.holdfast.presets.facts;

import org.jspecify.annotations.NullMarked;
