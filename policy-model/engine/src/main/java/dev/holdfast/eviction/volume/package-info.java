/**
 * The copies of one replicated volume: which of them the volume needs, whether its storage system
 * rebuilds a lost copy, and which copies a drain has wiped.
 */
@NullMarked
package dev.holdfast.eviction.volume;

import org.jspecify.annotations.NullMarked;
