package dev.holdfast.cluster.live;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.rest.RestSource;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.policy.document.Problem;
import java.util.List;
import java.util.Map;

/** What the writer of the view is told, in the order in which each source saw it. */
sealed interface ViewEvent {
    /** An object was added or changed. */
    record Put(ResourceWatch source, ObjectId id, ObservedObject fact) implements ViewEvent {}

    /** An object cannot be read; what it said before stays. */
    record Refused(ResourceWatch source, ObjectId id, List<Problem> problems)
            implements ViewEvent {}

    /** An object is gone. */
    record Gone(ResourceWatch source, ObjectId id) implements ViewEvent {}

    /** All objects that there are have been put. */
    record Listed(ResourceWatch source) implements ViewEvent {}

    /** The API server serves this resource. */
    record Served(ApiResource resource) implements ViewEvent {}

    /** Its definition was deleted. */
    record Unserved(ApiResource resource) implements ViewEvent {}

    /**
     * Every resource of the profiles has been looked for.
     *
     * @param unknown those of which it cannot be said whether they are served, with the causes
     */
    record Looked(Map<ApiResource, String> unknown) implements ViewEvent {
        public Looked {
            unknown = Map.copyOf(unknown);
        }
    }

    /** A storage system's REST server answered; nothing is said where an object is gone. */
    record Polled(RestSource source, Map<ObjectId, List<StorageFact>> facts, long at)
            implements ViewEvent {}

    /** The same for single volumes; {@code done} runs once the view has them. */
    record Read(Map<ObjectId, List<StorageFact>> facts, Runnable done) implements ViewEvent {}

    /** An object has changed that presets read in a namespace. */
    record Touched(String namespace) implements ViewEvent {}

    /** Work for the writer's thread, after all earlier events. */
    record Call(Runnable work) implements ViewEvent {}

    /** Time has passed. */
    record Tick() implements ViewEvent {}
}
