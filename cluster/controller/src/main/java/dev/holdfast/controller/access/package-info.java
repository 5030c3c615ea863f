/** Asks the API server who a caller is, and what the caller may see. */
@NullMarked
package dev.holdfast.controller.access;

import org.jspecify.annotations.NullMarked;
