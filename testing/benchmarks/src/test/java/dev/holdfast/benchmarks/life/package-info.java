/** The benchmark of a cluster's life: how many pods stay beside their data. */
@NullMarked
package dev.holdfast.benchmarks.life;

import org.jspecify.annotations.NullMarked;
