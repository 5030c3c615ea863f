/** Whether a node may be drained, or a pod evicted. */
@NullMarked
package dev.holdfast.dryrun.drain;

import org.jspecify.annotations.NullMarked;
