/** In how many zones workloads end after rolling updates, scale-downs and other usual changes. */
@NullMarked
package dev.holdfast.benchmarks.changes;

import org.jspecify.annotations.NullMarked;
