/** Asks RabbitMQ through its management API. */
@NullMarked
package dev.holdfast.reporters.databases.rabbitmq;

import org.jspecify.annotations.NullMarked;
