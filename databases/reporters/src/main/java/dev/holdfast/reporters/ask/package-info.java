/** What a reporter can do with a database, and what it gives back. */
@NullMarked
package dev.holdfast.reporters.ask;

import org.jspecify.annotations.NullMarked;
