/** Who may ask: everybody on this machine, or callers with a token of the cluster. */
@NullMarked
package dev.holdfast.web.access;

import org.jspecify.annotations.NullMarked;
