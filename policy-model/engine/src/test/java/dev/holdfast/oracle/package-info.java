/**
 * The meaning of a policy as a plain program, to compare the engine with, and the properties that
 * both must have. The reference shares no code with the product.
 */
@NullMarked
package dev.holdfast.oracle;

import org.jspecify.annotations.NullMarked;
