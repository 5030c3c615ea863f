/**
 * An immutable snapshot of a cluster, {@link dev.holdfast.view.ClusterView}, and the records that
 * it is made of. Each record keeps only those fields of a Kubernetes object that Holdfast's rules
 * read.
 *
 * <p>A watch event creates a new snapshot that shares all unchanged parts with the old one, so a
 * reader needs no lock, and an event costs the same in a cluster of any size.
 */
@NullMarked
package dev.holdfast.view;

import org.jspecify.annotations.NullMarked;
