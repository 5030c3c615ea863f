/**
 * What the tests against real servers share. A test starts {@link Processes} of {@link Installed}
 * servers on the addresses of a {@link Layout}. It has the reporter {@link Asked}, takes the
 * engine's {@link Answer}, kills the members that are lost, finds the {@link Truth}, and keeps the
 * {@link Score}. A {@link DiskTrial} asks whether the disks of {@link Members} may be destroyed.
 */
@NullMarked
package dev.holdfast.reporters.real;

import org.jspecify.annotations.NullMarked;
