/**
 * {@code holdfast drain}: takes nodes through a reboot, an upgrade or a replacement, several at a
 * time, without endangering data.
 *
 * <p>A set of nodes that may be down together is a <em>wave</em>. For each wave, {@code Drain}
 * cordons the nodes, evicts their pods, runs the user's command, waits for the nodes, uncordons
 * them, and waits until the databases have recovered. It records its progress in an annotation on
 * each node, called its <em>mark</em>, and in a Lease, called the <em>journal</em>, so that it can
 * go on after a crash.
 *
 * <p>The steps reach the outside only through {@code DrainCluster}, {@code DrainJournal} and {@code
 * NodeCommands}, so tests can run them against a simulated cluster.
 */
@NullMarked
package dev.holdfast.operations.drain;

import org.jspecify.annotations.NullMarked;
