/** Members that reach their leader, and not each other. */
@NullMarked
package dev.holdfast.reporters.databases.mesh;

import org.jspecify.annotations.NullMarked;
