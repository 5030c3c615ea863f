package dev.holdfast.cluster;

import static dev.holdfast.cluster.bundle.BundleGap.CLAIMS;
import static dev.holdfast.cluster.bundle.BundleGap.CLASSES;
import static dev.holdfast.cluster.bundle.BundleGap.SETS;
import static dev.holdfast.cluster.bundle.BundleGap.VOLUMES;

import dev.holdfast.cluster.bundle.BundleGap;
import dev.holdfast.cluster.bundle.BundleInventory;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A dump (a cluster saved in files) may lack objects, for example because a support bundle could
 * not collect them. Not every such gap matters: missing claims change no answer in a namespace
 * whose pods use none. This class notes what the dump has, and then selects the gaps that matter,
 * each with the namespace that it concerns.
 */
final class DumpGaps {
    /** The resources that every answer needs. The empty name stands for an unknown resource. */
    private final Set<String> always = new HashSet<>(Set.of("", "nodes", "pods"));

    /** The resources that only namespaces with claims need. */
    private final Set<String> ofStorage = new HashSet<>(Set.of(VOLUMES, CLASSES));

    private final Set<String> withPods = new HashSet<>();
    private final Set<String> withSets = new TreeSet<>();
    private final Set<String> withClaims = new TreeSet<>();
    private final Set<String> types = new HashSet<>();

    /**
     * @param others as in {@link Dump.Options}
     */
    DumpGaps(List<StorageProfile> profiles, Set<String> others) {
        Stream.concat(others.stream(), Stream.of(ObjectReader.POLICY))
                .flatMap(DumpGaps::resources)
                .forEach(always::add);
        profiles.stream()
                .flatMap(profile -> profile.resources().stream())
                .forEach(each ->
                        ofStorage.add(
                                each.plural()
                                        + (each.group().isEmpty() ? "" : "." + each.group())));
    }

    /** Returns the possible resource names of a {@code Kind.group}, whose plural is not known. */
    private static Stream<String> resources(String type) {
        String name = type.toLowerCase(Locale.ROOT);
        String kind = name.split("\\.", 2)[0];
        return Stream.of(kind, kind + "s", kind + "es", kind.replaceFirst("y$", "ies"))
                .map(plural -> plural + name.substring(kind.length()));
    }

    /** Notes an object that the dump has. */
    void see(ObjectId id, ObservedObject fact) {
        types.add(id.type());
        if (fact instanceof ObservedObject.OfClaim) {
            withClaims.add(id.namespace());
        } else if (fact instanceof ObservedObject.OfPod(PodState pod)) {
            withPods.add(id.namespace());
            if (!pod.claims().isEmpty()) {
                withClaims.add(id.namespace());
            }
            if (pod.owner().filter(owner -> owner.kind().equals("StatefulSet")).isPresent()) {
                withSets.add(id.namespace());
            }
        }
    }

    Set<String> withPods() {
        return withPods;
    }

    /** The gaps that matter, each with the namespace whose answers it concerns. */
    List<BundleGap> needed(BundleInventory inventory) {
        List<BundleGap> gaps = new ArrayList<>(inventory.gaps());
        Map<String, String> usual =
                Map.of(
                        "nodes",
                        "Node",
                        SETS,
                        "StatefulSet.apps",
                        CLAIMS,
                        "PersistentVolumeClaim",
                        VOLUMES,
                        "PersistentVolume");
        // A bundle without a single object of one of these resources may not have collected it.
        for (String resource : List.of("nodes", SETS, CLAIMS, VOLUMES)) {
            if (inventory.bundle().isPresent() && !types.contains(usual.get(resource))) {
                gaps.add(
                        new BundleGap(
                                resource, "", inventory.bundle().get() + " has no " + resource));
            }
        }
        return gaps.stream().flatMap(this::concerned).distinct().toList();
    }

    /** Returns a gap once for each namespace that it concerns; nothing if no answer is affected. */
    private Stream<BundleGap> concerned(BundleGap gap) {
        if (gap.resource().equals(SETS)) {
            return within(gap, gap.namespace(), withSets);
        }
        if (gap.resource().equals(CLAIMS)) {
            return within(gap, gap.namespace(), withClaims);
        }
        if (always.contains(gap.resource())) {
            return Stream.of(gap);
        }
        // A storage system keeps the objects for all volumes in a namespace of its own.
        return ofStorage.contains(gap.resource()) ? within(gap, "", withClaims) : Stream.empty();
    }

    private static Stream<BundleGap> within(BundleGap gap, String namespace, Set<String> needing) {
        Stream<String> concerned =
                namespace.isEmpty()
                        ? needing.stream()
                        : Stream.of(namespace).filter(needing::contains);
        return concerned.map(each -> new BundleGap(gap.resource(), each, gap.cause()));
    }
}
