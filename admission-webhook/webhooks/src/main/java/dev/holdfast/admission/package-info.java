/**
 * The API server's admission webhooks: from the body of an AdmissionReview to that of its answer.
 */
@NullMarked
package dev.holdfast.admission;

import org.jspecify.annotations.NullMarked;
