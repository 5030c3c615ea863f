/** Asks NATS through its monitoring port. */
@NullMarked
package dev.holdfast.reporters.databases.nats;

import org.jspecify.annotations.NullMarked;
