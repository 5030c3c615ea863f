/** What all operations need of their caller. */
@NullMarked
package dev.holdfast.operations;

import org.jspecify.annotations.NullMarked;
