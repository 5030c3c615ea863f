/**
 * Finds the copies of volumes in storage systems that tell of them only through a REST API, such as
 * LINSTOR, Mayastor and Portworx. Such a server cannot be watched like Kubernetes objects, so it is
 * polled. Start at {@code RestSource}.
 */
@NullMarked
package dev.holdfast.cluster.rest;

import org.jspecify.annotations.NullMarked;
