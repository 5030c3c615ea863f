/** What the webhooks left undone for members: labels, stale pins, parking, and missing pods. */
@NullMarked
package dev.holdfast.controller.member;

import org.jspecify.annotations.NullMarked;
