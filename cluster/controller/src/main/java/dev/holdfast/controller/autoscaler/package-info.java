/** The annotations that keep node autoscalers from choosing members that may not go now. */
@NullMarked
package dev.holdfast.controller.autoscaler;

import org.jspecify.annotations.NullMarked;
