/** Keeps a policy for each database of a protected namespace. */
@NullMarked
package dev.holdfast.controller.generated;

import org.jspecify.annotations.NullMarked;
