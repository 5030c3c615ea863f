/** Which settings a dump must keep, so that presets answer as they do in the cluster. */
@NullMarked
package dev.holdfast.presets.dump;

import org.jspecify.annotations.NullMarked;
