/**
 * The configuration of {@code serve}: one YAML file and flags, bound to records. A key's default
 * and its bounds stand at its record component.
 */
@NullMarked
package dev.holdfast.app.config;

import org.jspecify.annotations.NullMarked;
