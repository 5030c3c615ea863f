/**
 * Holdfast judges pods by policies, and many databases have none. This package makes a policy in
 * memory for each of them, from a preset, an annotation or the general rules. It also adds the
 * facts that a policy cannot state, such as what is unhealthy now.
 */
@NullMarked
package dev.holdfast.presets.discovery;

import org.jspecify.annotations.NullMarked;
