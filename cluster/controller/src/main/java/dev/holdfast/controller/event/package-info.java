/**
 * Events (events.k8s.io/v1): what an instance has to tell the people who look at a pod or a policy.
 */
@NullMarked
package dev.holdfast.controller.event;

import org.jspecify.annotations.NullMarked;
