/** The dry-run API: the answers of the commands, and {@code PlacementReview}s. */
@NullMarked
package dev.holdfast.web.api;

import org.jspecify.annotations.NullMarked;
