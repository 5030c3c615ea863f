/**
 * Who may be placed and who may be evicted, so that what several instances allow at the same moment
 * never adds up to something that none of them would allow.
 */
@NullMarked
package dev.holdfast.guard;

import org.jspecify.annotations.NullMarked;
