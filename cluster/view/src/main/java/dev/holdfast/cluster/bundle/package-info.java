/** Folders, archives and the support bundles of other tools: what they hold, and what they lack. */
@NullMarked
package dev.holdfast.cluster.bundle;

import org.jspecify.annotations.NullMarked;
