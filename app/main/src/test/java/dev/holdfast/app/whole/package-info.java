/** Whole clusters with the usual software and no policy, and what Holdfast says about them. */
@NullMarked
package dev.holdfast.app.whole;

import org.jspecify.annotations.NullMarked;
