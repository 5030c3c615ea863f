/** A small model of Longhorn, its objects, and a controller that runs it on a control plane. */
@NullMarked
package dev.holdfast.harness.longhorn;

import org.jspecify.annotations.NullMarked;
