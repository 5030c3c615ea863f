/** Keeps Holdfast's own certificate authority in a Secret, and what callers need of it. */
@NullMarked
package dev.holdfast.controller.certificate;

import org.jspecify.annotations.NullMarked;
