/**
 * Builds the view, the immutable snapshot of a cluster that all of Holdfast's rules read. The
 * objects come from files ({@link dev.holdfast.cluster.Dump}) or from a live API server. Both feed
 * a {@link dev.holdfast.cluster.ViewAssembly}.
 */
@NullMarked
package dev.holdfast.cluster;

import org.jspecify.annotations.NullMarked;
