/**
 * The door to every question that people ask about their databases: {@link
 * dev.holdfast.dryrun.Questions}. Each question has a package of its own.
 */
@NullMarked
package dev.holdfast.dryrun;

import org.jspecify.annotations.NullMarked;
