/** The cluster that a question is about, and what is not known of it. */
@NullMarked
package dev.holdfast.dryrun.situation;

import org.jspecify.annotations.NullMarked;
