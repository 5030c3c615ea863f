/** Holdfast's own Deployment: where its pods run, and whether its kube-scheduler fits. */
@NullMarked
package dev.holdfast.controller.installation;

import org.jspecify.annotations.NullMarked;
