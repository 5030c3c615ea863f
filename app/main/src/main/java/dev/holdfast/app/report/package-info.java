/** {@code holdfast report}: its options and its service. */
@NullMarked
package dev.holdfast.app.report;

import org.jspecify.annotations.NullMarked;
