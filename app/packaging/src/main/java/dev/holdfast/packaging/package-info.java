/** Trains the image, and writes it without a container engine. */
@NullMarked
package dev.holdfast.packaging;

import org.jspecify.annotations.NullMarked;
