/** Every HF code with its text, once. Codes are stable; their pages are in docs/codes. */
@NullMarked
package dev.holdfast.reason;

import org.jspecify.annotations.NullMarked;
