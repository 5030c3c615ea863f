/**
 * The pod by which the leader finds out whether the cluster's own kube-scheduler calls Holdfast.
 */
@NullMarked
package dev.holdfast.controller.probe;

import org.jspecify.annotations.NullMarked;
