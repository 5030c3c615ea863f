/** What is wrong or doubtful about policies. */
@NullMarked
package dev.holdfast.dryrun.lint;

import org.jspecify.annotations.NullMarked;
