/**
 * Reads a cluster for a command: from files ({@code StateFiles}), by lists ({@code ClusterLister})
 * or through watches ({@code WatchedCluster}). Each source fills an {@code ObservedCluster}, which
 * assembles the situation that questions are about.
 */
@NullMarked
package dev.holdfast.operations.state;

import org.jspecify.annotations.NullMarked;
