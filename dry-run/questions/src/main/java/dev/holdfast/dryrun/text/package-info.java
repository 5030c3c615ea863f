/** Lines and tables for people. */
@NullMarked
package dev.holdfast.dryrun.text;

import org.jspecify.annotations.NullMarked;
