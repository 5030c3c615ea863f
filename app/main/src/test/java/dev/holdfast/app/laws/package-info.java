/** Laws for every answer, tried on the recorded clusters. The stories try them on each preset. */
@NullMarked
package dev.holdfast.app.laws;

import org.jspecify.annotations.NullMarked;
