/** {@code holdfast why}: on which nodes a pod may run, and where its data is. */
@NullMarked
package dev.holdfast.dryrun.why;

import org.jspecify.annotations.NullMarked;
