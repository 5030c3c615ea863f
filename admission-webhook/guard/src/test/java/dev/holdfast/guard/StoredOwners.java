package dev.holdfast.guard;

import dev.holdfast.eviction.scaledown.OperatorKind;
import dev.holdfast.view.ClusterView;
import java.util.Optional;

/** An API server with the StatefulSets of a view. */
final class StoredOwners implements MemberOwners {
    ClusterView view;
    boolean deleted;
    boolean namespaceDeleted;
    Optional<OperatorKind.Resource> resource = Optional.empty();

    Optional<String> recreatesTo = Optional.empty();

    StoredOwners(ClusterView view) {
        this.view = view;
    }

    @Override
    public Optional<Owner> statefulSet(String namespace, String name) {
        return Optional.ofNullable(view.owner(namespace, name))
                .map(set -> new Owner(set, deleted, resource, recreatesTo));
    }

    @Override
    public boolean isDeleted(String namespace) {
        return namespaceDeleted;
    }
}
