/**
 * Connects the reporters to a cluster, for {@code holdfast report}, {@code --ask} and {@code
 * --storage}. A reporter asks one kind of database, such as etcd or Kafka, which of its members
 * hold current data, and the answer is a DataReport. This package finds the databases, reaches
 * their pods, reads their Secrets, and stores the reports.
 */
@NullMarked
package dev.holdfast.operations.report;

import org.jspecify.annotations.NullMarked;
