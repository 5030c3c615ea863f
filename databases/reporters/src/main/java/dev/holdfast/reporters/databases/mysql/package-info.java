/** MySQL with group replication, and Galera. */
@NullMarked
package dev.holdfast.reporters.databases.mysql;

import org.jspecify.annotations.NullMarked;
