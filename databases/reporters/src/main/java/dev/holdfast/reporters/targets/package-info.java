/** Which databases are asked, and how they are reached. The caller of the module makes these. */
@NullMarked
package dev.holdfast.reporters.targets;

import org.jspecify.annotations.NullMarked;
