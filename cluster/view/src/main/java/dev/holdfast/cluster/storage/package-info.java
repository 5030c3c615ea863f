/**
 * Finds out which nodes have the copies (replicas) of a volume. Kubernetes does not know that, and
 * each storage system tells it in its own custom resources or REST API. Start at {@code
 * StorageProfile}, which describes one system, and {@code CopyIndex}, which joins its objects with
 * PersistentVolumes.
 */
@NullMarked
package dev.holdfast.cluster.storage;

import org.jspecify.annotations.NullMarked;
