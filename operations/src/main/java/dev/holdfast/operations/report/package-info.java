/**
 * Gives the reporters the databases of a cluster: for {@code holdfast report} and {@code --ask}.
 */
@NullMarked
package dev.holdfast.operations.report;

import org.jspecify.annotations.NullMarked;
