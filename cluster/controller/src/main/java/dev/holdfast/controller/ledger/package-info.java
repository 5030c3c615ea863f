/**
 * What the guard reads and writes in the cluster. Every instance does this, not only the leader.
 */
@NullMarked
package dev.holdfast.controller.ledger;

import org.jspecify.annotations.NullMarked;
