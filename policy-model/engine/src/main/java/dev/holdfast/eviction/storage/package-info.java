/**
 * Whether a node may be drained, restarted or replaced, given the copies of volumes on its disks.
 * Start with {@link dev.holdfast.eviction.storage.NodeDrain}.
 */
@NullMarked
package dev.holdfast.eviction.storage;

import org.jspecify.annotations.NullMarked;
