/**
 * Parses YAML and JSON files into Kubernetes objects, one at a time, within limits on size and
 * depth.
 */
@NullMarked
package dev.holdfast.cluster.document;

import org.jspecify.annotations.NullMarked;
