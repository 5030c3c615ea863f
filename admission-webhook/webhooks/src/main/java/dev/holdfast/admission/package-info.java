/**
 * The API server's admission webhooks. {@link dev.holdfast.admission.AdmissionEndpoints} has the
 * routes. Each webhook is a function from the body of an AdmissionReview to its answer, and needs
 * no socket.
 */
@NullMarked
package dev.holdfast.admission;

import org.jspecify.annotations.NullMarked;
