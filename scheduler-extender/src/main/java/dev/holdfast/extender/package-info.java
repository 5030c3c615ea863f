/**
 * kube-scheduler's extender protocol (extender/v1): filter, prioritize and preempt. {@link
 * dev.holdfast.extender.ExtenderEndpoints} has the routes. {@link dev.holdfast.extender.Extender}
 * has the verbs, as functions from a request body to an answer that need no socket.
 */
@NullMarked
package dev.holdfast.extender;

import org.jspecify.annotations.NullMarked;
