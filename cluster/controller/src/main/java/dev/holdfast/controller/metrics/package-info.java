/** The metrics of policies, of the view and of the leader's tasks. */
@NullMarked
package dev.holdfast.controller.metrics;

import org.jspecify.annotations.NullMarked;
