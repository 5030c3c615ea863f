/** Which pods form one database, and what its settings are. */
@NullMarked
package dev.holdfast.presets.recognition;

import org.jspecify.annotations.NullMarked;
