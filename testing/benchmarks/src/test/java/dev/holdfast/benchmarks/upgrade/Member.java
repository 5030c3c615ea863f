package dev.holdfast.benchmarks.upgrade;

/**
 * A pod of a database, and where it runs before the upgrade.
 *
 * @param group the members that share data and a budget; each piece has a copy in each zone
 */
record Member(String name, String group, String zone, String node) {}
