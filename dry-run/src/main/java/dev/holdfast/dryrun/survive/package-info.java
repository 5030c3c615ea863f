/** Which failures the data survives, and what is left of it after one. */
@NullMarked
package dev.holdfast.dryrun.survive;

import org.jspecify.annotations.NullMarked;
