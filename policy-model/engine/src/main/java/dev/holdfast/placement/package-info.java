/** Where a pod may run, and how good that is for its data. */
@NullMarked
package dev.holdfast.placement;

import org.jspecify.annotations.NullMarked;
