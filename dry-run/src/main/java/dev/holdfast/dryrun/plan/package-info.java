/** Where members would run after a change, and what the data would then survive. */
@NullMarked
package dev.holdfast.dryrun.plan;

import org.jspecify.annotations.NullMarked;
