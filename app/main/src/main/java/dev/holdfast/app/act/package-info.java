/** The commands that change a cluster: drain, move, park and unpark. */
@NullMarked
package dev.holdfast.app.act;

import org.jspecify.annotations.NullMarked;
