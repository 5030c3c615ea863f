/** How long it takes to restart all nodes, with Holdfast and with PodDisruptionBudgets. */
@NullMarked
package dev.holdfast.benchmarks.upgrade;

import org.jspecify.annotations.NullMarked;
