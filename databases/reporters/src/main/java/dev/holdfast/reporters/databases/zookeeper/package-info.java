/** ZooKeeper. */
@NullMarked
package dev.holdfast.reporters.databases.zookeeper;

import org.jspecify.annotations.NullMarked;
