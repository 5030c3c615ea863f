/** {@code holdfast survive}: which failures of nodes and zones each database survives. */
@NullMarked
package dev.holdfast.dryrun.survive;

import org.jspecify.annotations.NullMarked;
