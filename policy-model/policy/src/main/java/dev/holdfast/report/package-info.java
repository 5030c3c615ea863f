/** The DataReport: what a database says about itself, and what is wrong with such a document. */
@NullMarked
package dev.holdfast.report;

import org.jspecify.annotations.NullMarked;
