package dev.holdfast.cluster.operator;

import dev.holdfast.cluster.document.Quantity;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.storage.AccessModes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Works out what an operator does with the PVCs of one database's members.
 *
 * @param changes gets the new claims
 * @param unknown gets a clause for each outcome that cannot be predicted
 */
record OperatorClaims(
        ClusterView view, String namespace, List<Change> changes, Set<String> unknown) {
    /**
     * Whether a StatefulSet's claim templates differ from the wanted ones, as far as they were
     * read.
     */
    static boolean differ(StatefulSetState stored, PodTemplate template) {
        return stored.claims().stream()
                .filter(claim -> !claim.deleted() && claim.request().size() > 0)
                .anyMatch(claim ->
                        template.claims().stream()
                                .noneMatch(wanted ->
                                        wanted.name()
                                                        .apply(StatefulSetState.POD)
                                                        .equals(claim.name())
                                                && (!wanted.size().isPresent()
                                                        || Quantity.amount(wanted.size())
                                                                == claim.request().size())
                                                && wanted.storageClass()
                                                        .nonEmptyText()
                                                        .equals(claim.storageClass())));
    }

    /**
     * An operator passes a new size on to its members' claims, and the API server may refuse it.
     */
    void checkSize(PodTemplate.Claim claim, String pod) {
        @Nullable ClaimState stored = view.claim(namespace, claim.name().apply(pod));
        long size = Quantity.amount(claim.size());
        if (stored == null || size == 0 || stored.request().size() == 0) {
            return;
        }
        if (size < stored.request().size()) {
            unknown.add(
                    "PVC %s cannot shrink, so the operator may refuse the change or stop at it"
                            .formatted(stored.key()));
        } else if (size > stored.request().size()
                && !view.listed().has(ListedFact.ClassTermsUnread.class)) {
            stored.storageClass()
                    .map(view::storageClass)
                    .filter(its -> !its.terms().expands())
                    .ifPresent(its ->
                            unknown.add(
                                    "PVC %s cannot grow, because StorageClass %s lacks allowVolumeExpansion"
                                            .formatted(stored.key(), its.name())));
        }
    }

    /** Adds a pod's claim to the changes, unless the cluster has that claim. */
    void add(PodTemplate.Claim claim, String pod) {
        String name = claim.name().apply(pod);
        if (view.claim(namespace, name) != null) {
            return;
        }
        if (claim.chooses()) {
            unknown.add(
                    "nothing tells which of the existing volumes PVC "
                            + name
                            + " gets: its template has a volumeName, a selector or an empty storageClassName");
        }
        changes.add(
                new Change.ClaimPut(
                        new ClaimState(
                                namespace,
                                name,
                                "",
                                Map.of(),
                                Optional.empty(),
                                Optional.empty(),
                                claim.storageClass().nonEmptyText(),
                                false,
                                0,
                                AccessModes.UNKNOWN,
                                false,
                                new ClaimState.Request(
                                        Quantity.amount(claim.size()), false, false))));
    }
}
