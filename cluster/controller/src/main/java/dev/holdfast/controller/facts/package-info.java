/** Joins the presets to the live view. Every instance does that, not only the leader. */
@NullMarked
package dev.holdfast.controller.facts;

import org.jspecify.annotations.NullMarked;
