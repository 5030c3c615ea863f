/** Asks Cassandra and ScyllaDB for their ring and the replication of their keyspaces. */
@NullMarked
package dev.holdfast.reporters.databases.cassandra;

import org.jspecify.annotations.NullMarked;
