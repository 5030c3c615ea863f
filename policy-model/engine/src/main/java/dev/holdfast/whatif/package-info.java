/** Changes of a cluster that people ask about, and the room that pods find in it. */
@NullMarked
package dev.holdfast.whatif;

import org.jspecify.annotations.NullMarked;
