/** Asks Redis and Valkey, as a cluster or with Sentinel. */
@NullMarked
package dev.holdfast.reporters.databases.redis;

import org.jspecify.annotations.NullMarked;
