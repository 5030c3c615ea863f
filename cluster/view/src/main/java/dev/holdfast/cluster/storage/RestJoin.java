package dev.holdfast.cluster.storage;

/**
 * Joins a copy of a volume with an object from another answer of the same REST server. A copy's own
 * entry may not say enough: whether its node is online, for example, is in the list of nodes. After
 * the join, the conditions of a {@link StorageProfile} can read that object as a field of the copy.
 *
 * @param as the name of the field under which the copy gets the object
 * @param request the name of the request whose answer has the object
 * @param by builds the object's id from the copy's fields
 */
public record RestJoin(String as, String request, ProfileTemplate by) {}
