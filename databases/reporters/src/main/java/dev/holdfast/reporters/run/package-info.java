/** One round of questions to a database, and the loop that keeps reports fresh. */
@NullMarked
package dev.holdfast.reporters.run;

import org.jspecify.annotations.NullMarked;
