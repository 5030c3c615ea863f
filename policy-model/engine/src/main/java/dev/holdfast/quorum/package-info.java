/**
 * What one replica group needs, and the failure that hurts it most. Numbers only: this package
 * knows no pods and no nodes.
 */
@NullMarked
package dev.holdfast.quorum;

import org.jspecify.annotations.NullMarked;
