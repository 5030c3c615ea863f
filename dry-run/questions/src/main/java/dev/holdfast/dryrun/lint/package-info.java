/** {@code holdfast lint}: errors and warnings about policies and DataReports. */
@NullMarked
package dev.holdfast.dryrun.lint;

import org.jspecify.annotations.NullMarked;
