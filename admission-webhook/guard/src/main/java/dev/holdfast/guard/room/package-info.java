/**
 * Keeps Holdfast's kube-scheduler and the cluster's other schedulers from giving away the same
 * room. All of it fails open.
 */
@NullMarked
package dev.holdfast.guard.room;

import org.jspecify.annotations.NullMarked;
