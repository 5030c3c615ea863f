/** The reporters of PostgreSQL: with Patroni, and with CloudNativePG. */
@NullMarked
package dev.holdfast.reporters.databases.postgres;

import org.jspecify.annotations.NullMarked;
