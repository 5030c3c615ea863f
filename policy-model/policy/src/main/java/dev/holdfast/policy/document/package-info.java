/**
 * Reads and writes policies, and makes the CustomResourceDefinition and the reference page from
 * their records.
 */
@NullMarked
package dev.holdfast.policy.document;

import org.jspecify.annotations.NullMarked;
