/** Which member should move to another node, and why another one stays. */
@NullMarked
package dev.holdfast.move;

import org.jspecify.annotations.NullMarked;
