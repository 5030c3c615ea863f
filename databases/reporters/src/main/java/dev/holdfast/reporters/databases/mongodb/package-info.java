/** The reporter of MongoDB. */
@NullMarked
package dev.holdfast.reporters.databases.mongodb;

import org.jspecify.annotations.NullMarked;
