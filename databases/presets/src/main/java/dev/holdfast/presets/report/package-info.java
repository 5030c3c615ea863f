/** Which databases can be asked for a report, and how: from presets and annotations. */
@NullMarked
package dev.holdfast.presets.report;

import org.jspecify.annotations.NullMarked;
