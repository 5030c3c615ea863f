/** Asks Elasticsearch and OpenSearch for the cluster state. */
@NullMarked
package dev.holdfast.reporters.databases.elasticsearch;

import org.jspecify.annotations.NullMarked;
