/**
 * How far a follower is behind its leader's log, for databases that do not judge that themselves.
 */
@NullMarked
package dev.holdfast.reporters.databases.lag;

import org.jspecify.annotations.NullMarked;
