/** Keeps the labels by which Services select the leader, the current members or a shard. */
@NullMarked
package dev.holdfast.controller.routing;

import org.jspecify.annotations.NullMarked;
