package dev.holdfast.cluster.live;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.rest.RestSource;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.policy.document.Problem;
import java.util.List;
import java.util.Map;

/**
 * A message in the queue of the {@link ViewUpdater}, the one thread that changes the view of the
 * cluster. Watches and REST pollers run in other threads, and send these. The events of one source
 * keep their order.
 */
sealed interface ViewEvent {
    /** An object was added or changed. */
    record Put(ResourceWatch source, ObjectId id, ObservedObject fact) implements ViewEvent {}

    /** An object cannot be read; what it said before stays. */
    record Refused(ResourceWatch source, ObjectId id, List<Problem> problems)
            implements ViewEvent {}

    /** An object is gone. */
    record Gone(ResourceWatch source, ObjectId id) implements ViewEvent {}

    /** A list is complete: all its objects were sent before this event. */
    record Listed(ResourceWatch source) implements ViewEvent {}

    /** The API server serves this resource. */
    record Served(ApiResource resource) implements ViewEvent {}

    /** The API server no longer serves this resource: its CustomResourceDefinition was deleted. */
    record Unserved(ApiResource resource) implements ViewEvent {}

    /**
     * A round of discovery has ended: every resource of the storage profiles was looked for.
     *
     * @param unknown the resources of which it cannot be said whether they are served, with the
     *     causes
     */
    record Looked(Map<ApiResource, String> unknown) implements ViewEvent {
        public Looked {
            unknown = Map.copyOf(unknown);
        }
    }

    /** A storage system's REST server answered a poll. An object that is gone has no facts. */
    record Polled(RestSource source, Map<ObjectId, List<StorageFact>> facts, long at)
            implements ViewEvent {}

    /**
     * A REST server answered about single volumes; {@code done} runs once the view has the answer.
     */
    record Read(Map<ObjectId, List<StorageFact>> facts, Runnable done) implements ViewEvent {}

    /** An object has changed that presets read in a namespace. */
    record Touched(String namespace) implements ViewEvent {}

    /** Work for the updater's thread, to run after all earlier events. */
    record Call(Runnable work) implements ViewEvent {}

    /** Time has passed. */
    record Tick() implements ViewEvent {}
}
