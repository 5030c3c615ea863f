/** The cluster that the page and the API answer about. */
@NullMarked
package dev.holdfast.web.snapshot;

import org.jspecify.annotations.NullMarked;
