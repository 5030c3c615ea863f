/**
 * {@code holdfast move --to-copies}: restarts pods one at a time, so that each gets a node with a
 * copy of its volumes. It reaches the cluster and takes the Lease as a drain does.
 */
@NullMarked
package dev.holdfast.operations.restart;

import org.jspecify.annotations.NullMarked;
