/**
 * {@code holdfast advise}: which changes would make failing goals hold, and which members a
 * database can do without. {@link dev.holdfast.dryrun.advice.AdviceSearch} tries the changes that
 * the other classes propose.
 */
@NullMarked
package dev.holdfast.dryrun.advice;

import org.jspecify.annotations.NullMarked;
