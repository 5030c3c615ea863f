/** Whether a pod fits a node, by Kubernetes' own rules. */
@NullMarked
package dev.holdfast.fit;

import org.jspecify.annotations.NullMarked;
