/**
 * Whether the pods of a database may be evicted, preempted or restarted. Start with {@link
 * dev.holdfast.eviction.members.Eviction}.
 *
 * <p>A <em>member</em> is a pod that a policy selects and gives a role. A <em>replica group</em> is
 * the set of members that hold the same data, such as the three pods of an etcd.
 */
@NullMarked
package dev.holdfast.eviction.members;

import org.jspecify.annotations.NullMarked;
