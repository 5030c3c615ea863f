/** All databases by all zones and nodes, as the page shows them. */
@NullMarked
package dev.holdfast.dryrun.overview;

import org.jspecify.annotations.NullMarked;
