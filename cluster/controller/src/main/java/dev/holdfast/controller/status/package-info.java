/** The {@code status} of policies: whether the data is safe, and what is wrong. */
@NullMarked
package dev.holdfast.controller.status;

import org.jspecify.annotations.NullMarked;
