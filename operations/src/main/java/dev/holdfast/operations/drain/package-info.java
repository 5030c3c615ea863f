/**
 * {@code holdfast drain}: takes nodes through an upgrade in waves. {@code Drain} and what it calls
 * decide. They reach the world through {@code DrainCluster}, {@code DrainJournal} and {@code
 * NodeCommands} only.
 */
@NullMarked
package dev.holdfast.operations.drain;

import org.jspecify.annotations.NullMarked;
