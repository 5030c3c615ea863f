/**
 * Answers read-only questions about a cluster. Start with {@link dev.holdfast.dryrun.Questions}.
 * Each command has a package of its own, with its answer as a record, and classes named {@code
 * *Text} and {@code *Json} that print it.
 *
 * <p>The classes here share these terms:
 *
 * <ul>
 *   <li>A <em>member</em> is a pod of a database. A <em>role</em> is a part of a policy with its
 *       own members, such as Kafka's brokers.
 *   <li>A <em>goal</em> is an entry of a role's {@code survive}, such as "lose one zone and keep
 *       writes". Its <em>margin</em> is how many members it has to spare.
 *   <li>A <em>preset</em> recognizes a well-known database, and generates a policy for it.
 *   <li>A <em>copy</em> is one replica of a volume, kept by a storage system such as Longhorn.
 * </ul>
 */
@NullMarked
package dev.holdfast.dryrun;

import org.jspecify.annotations.NullMarked;
