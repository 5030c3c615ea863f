/**
 * Finds out which pods form one database, and reads its settings from the pods, their ConfigMaps
 * and the operator's resource. It also makes up the pods that a stopped or incomplete database
 * lacks.
 */
@NullMarked
package dev.holdfast.presets.recognition;

import org.jspecify.annotations.NullMarked;
