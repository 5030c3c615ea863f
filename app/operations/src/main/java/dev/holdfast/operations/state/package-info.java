/**
 * Reads a cluster for a command: from files ({@code StateFiles}), by lists ({@code ObjectLister})
 * or through watches ({@code WatchedQuestions}). Each source fills an {@code SituationInputs},
 * which assembles the situation that questions are about.
 */
@NullMarked
package dev.holdfast.operations.state;

import org.jspecify.annotations.NullMarked;
