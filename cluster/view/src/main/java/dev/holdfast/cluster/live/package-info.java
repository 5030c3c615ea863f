/**
 * Reads a running cluster into a view, the snapshot that rules read. {@link
 * dev.holdfast.cluster.live.LiveView} keeps a view current by watches of the API server, and {@link
 * dev.holdfast.cluster.live.ListedObjects} lists the objects once.
 */
@NullMarked
package dev.holdfast.cluster.live;

import org.jspecify.annotations.NullMarked;
