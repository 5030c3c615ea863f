/**
 * Translates a database's pods and volumes into the numbers on which the package {@code quorum}
 * computes which failures it survives. Start with {@link dev.holdfast.replica.GroupBounds}.
 *
 * <p>The classes here share these terms:
 *
 * <ul>
 *   <li>A <em>member</em> is a pod that a policy selects. A <em>role</em> is a part of a policy
 *       with its own members and rules, such as Kafka's brokers.
 *   <li>A <em>replica group</em> is the set of members that hold the same data, such as one shard.
 *   <li>A <em>copy</em> is one replica of a volume, kept by a storage system such as Longhorn.
 *   <li>A <em>site</em> is a number for a place where a member or a copy can be: usually a node
 *       with its rack and zone.
 *   <li>A fact that is unknown is evaluated twice, at its <em>worst</em> and at its <em>best</em>.
 *       An answer is certain only if both agree.
 * </ul>
 */
@NullMarked
package dev.holdfast.replica;

import org.jspecify.annotations.NullMarked;
