/** How long many members take that are created at once, beside the same pods without a policy. */
@NullMarked
package dev.holdfast.benchmarks.burst;

import org.jspecify.annotations.NullMarked;
