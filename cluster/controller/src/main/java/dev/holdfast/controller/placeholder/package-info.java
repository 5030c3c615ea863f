/**
 * Placeholder pods, which make a node autoscaler add a node in the zone that a member waits for.
 */
@NullMarked
package dev.holdfast.controller.placeholder;

import org.jspecify.annotations.NullMarked;
