/** Evicts members whose next pod improves a failing goal, where a policy asks for it. */
@NullMarked
package dev.holdfast.controller.move;

import org.jspecify.annotations.NullMarked;
