/** Whom the API server calls: the webhook configurations, made from the policies. */
@NullMarked
package dev.holdfast.controller.webhook;

import org.jspecify.annotations.NullMarked;
