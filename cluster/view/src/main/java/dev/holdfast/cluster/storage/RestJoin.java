package dev.holdfast.cluster.storage;

/**
 * Joins a copy with an item of another REST answer.
 *
 * @param as the field under which the copy has the item
 * @param request whose answer has it
 * @param by the item's id, as the copy names it
 */
public record RestJoin(String as, String request, ProfileTemplate by) {}
