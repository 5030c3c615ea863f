/**
 * The commands that only read: {@code survive}, {@code why}, {@code plan}, {@code drain-check},
 * {@code waves}, {@code locality}, {@code advise}, {@code lint}, {@code init}, {@code dump}, {@code
 * page} and {@code status}, and the picocli options that they share. A command parses its
 * arguments, has {@code operations.state} read a dump or a running cluster, asks {@code
 * dryrun.Questions}, and prints the answer.
 */
@NullMarked
package dev.holdfast.app.ask;

import org.jspecify.annotations.NullMarked;
