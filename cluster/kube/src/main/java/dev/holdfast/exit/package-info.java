/** How a command ends: its exit code, and the reason when it fails. */
@NullMarked
package dev.holdfast.exit;

import org.jspecify.annotations.NullMarked;
