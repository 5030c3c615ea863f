/** What the loss of each zone and each node does to each database, as the web page shows it. */
@NullMarked
package dev.holdfast.dryrun.overview;

import org.jspecify.annotations.NullMarked;
