/** Asks Apache Kafka for the replicas of its partitions, and for its quorum of controllers. */
@NullMarked
package dev.holdfast.reporters.databases.kafka;

import org.jspecify.annotations.NullMarked;
