/** Ends the wait of a new database's first pods for their policy. */
@NullMarked
package dev.holdfast.controller.first;

import org.jspecify.annotations.NullMarked;
