/** An installation as commands read it, and the answer of {@code holdfast status}. */
@NullMarked
package dev.holdfast.app.status;

import org.jspecify.annotations.NullMarked;
