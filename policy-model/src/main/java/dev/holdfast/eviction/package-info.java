/**
 * Which pods may go. The guard and the command line ask the same functions.
 *
 * <ul>
 *   <li>{@link dev.holdfast.eviction.Eviction}: members are evicted, preempted or restarted.
 *   <li>{@link dev.holdfast.eviction.StorageDrain}: the copies of volumes on a node go.
 *   <li>{@link dev.holdfast.eviction.ScaleDown}: a StatefulSet loses replicas, or stops.
 *   <li>{@link dev.holdfast.eviction.Parking}: members stay away until somebody wants them back.
 * </ul>
 */
@NullMarked
package dev.holdfast.eviction;

import org.jspecify.annotations.NullMarked;
