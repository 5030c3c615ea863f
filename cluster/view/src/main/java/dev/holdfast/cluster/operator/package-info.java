/**
 * Predicts the pods and claims that an operator would make of its custom resource, so that {@code
 * holdfast plan -f} can judge the resource before it is applied. Start at {@code Operators}.
 */
@NullMarked
package dev.holdfast.cluster.operator;

import org.jspecify.annotations.NullMarked;
