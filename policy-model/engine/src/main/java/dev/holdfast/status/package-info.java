/** Whether the goals of a policy hold as things stand, and how exposed the data is. */
@NullMarked
package dev.holdfast.status;

import org.jspecify.annotations.NullMarked;
