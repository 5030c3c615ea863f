/**
 * Laws for every answer, tried on the recorded clusters. The stories try them on each preset.
 *
 * <p>A law needs no right answer: a test changes a cluster, asks again, and compares. {@code
 * -Dholdfast.seed=N} makes other choices.
 */
@NullMarked
package dev.holdfast.app.laws;

import org.jspecify.annotations.NullMarked;
