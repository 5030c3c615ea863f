/** Which pods run beside the copies of their volumes, and what would bring the others there. */
@NullMarked
package dev.holdfast.dryrun.locality;

import org.jspecify.annotations.NullMarked;
