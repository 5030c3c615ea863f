/**
 * The work of the commands that read or change a cluster or talk to its databases, without their
 * options. This package has what {@code drain} and {@code move} need from the command line.
 */
@NullMarked
package dev.holdfast.operations;

import org.jspecify.annotations.NullMarked;
