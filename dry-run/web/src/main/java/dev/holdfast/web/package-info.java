/** The page for people and the dry-run API for programs. Both ask {@code dryrun.Questions}. */
@NullMarked
package dev.holdfast.web;

import org.jspecify.annotations.NullMarked;
