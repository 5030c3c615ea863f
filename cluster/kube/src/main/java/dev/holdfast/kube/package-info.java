/** The one way to evict, to patch a pod, to list and to check permissions. */
@NullMarked
package dev.holdfast.kube;

import org.jspecify.annotations.NullMarked;
