/** What one of several instances, the leader, writes to the cluster. */
@NullMarked
package dev.holdfast.controller;

import org.jspecify.annotations.NullMarked;
