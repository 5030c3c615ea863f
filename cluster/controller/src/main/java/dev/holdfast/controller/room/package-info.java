/** Reads the pods of all schedulers for the decisions about nodes that they share. */
@NullMarked
package dev.holdfast.controller.room;

import org.jspecify.annotations.NullMarked;
