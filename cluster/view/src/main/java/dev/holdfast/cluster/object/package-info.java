/**
 * Readers that reduce Kubernetes objects to the few fields that Holdfast's decisions depend on.
 * Their input is the object as plain Java values (Map, List, String, Number, Boolean, null), so the
 * same readers serve watches, dumps and manifests. Start at {@code ObjectReader}.
 */
@NullMarked
package dev.holdfast.cluster.object;

import org.jspecify.annotations.NullMarked;
