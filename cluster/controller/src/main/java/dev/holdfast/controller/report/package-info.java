/** Which reports a policy has, and which it lacks. */
@NullMarked
package dev.holdfast.controller.report;

import org.jspecify.annotations.NullMarked;
