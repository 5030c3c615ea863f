/** The pods and claims that operators make of their resources, for plans. */
@NullMarked
package dev.holdfast.cluster.operator;

import org.jspecify.annotations.NullMarked;
