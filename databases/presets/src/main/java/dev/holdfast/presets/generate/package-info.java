/**
 * Makes the policies that are stored in a cluster: the ones that Holdfast's leader writes in
 * protected namespaces, and the ones that {@code holdfast init} prints. Unlike a policy that is
 * made for one question, they must stay right while pods restart and fail over.
 */
@NullMarked
package dev.holdfast.presets.generate;

import org.jspecify.annotations.NullMarked;
