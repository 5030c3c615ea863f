/** Asks etcd through its HTTP gateway. */
@NullMarked
package dev.holdfast.reporters.databases.etcd;

import org.jspecify.annotations.NullMarked;
