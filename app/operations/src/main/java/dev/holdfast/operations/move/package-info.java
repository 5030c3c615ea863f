/**
 * {@code holdfast move}, {@code park} and {@code unpark}, which act on one pod of a database. To
 * <em>park</em> a pod is to keep it Pending on purpose: an annotation on its StatefulSet makes
 * Holdfast's webhook give it a scheduling gate. A move parks a pod while it deletes the pod's
 * claims.
 */
@NullMarked
package dev.holdfast.operations.move;

import org.jspecify.annotations.NullMarked;
