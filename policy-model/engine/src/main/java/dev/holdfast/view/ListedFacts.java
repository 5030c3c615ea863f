package dev.holdfast.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The {@link ListedFact}s of a view, indexed by kind and by the object that each is about. Except
 * for a storage system's settings, they come from objects that only commands list, so no webhook
 * and no scheduling decision depends on them. Immutable.
 */
public final class ListedFacts {
    static final ListedFacts NONE = new ListedFacts(List.of());

    private final List<ListedFact> all;
    private final Map<Class<?>, List<ListedFact>> byKind = new HashMap<>();
    private final Map<Key, List<ListedFact>> byKey = new HashMap<>();
    private final Map<String, List<ListedFact.Attachment>> attachments = new HashMap<>();

    private record Key(Class<?> kind, String subject) {}

    private ListedFacts(List<ListedFact> all) {
        this.all = all;
        for (ListedFact fact : all) {
            byKind.computeIfAbsent(fact.getClass(), _ -> new ArrayList<>()).add(fact);
            byKey.computeIfAbsent(new Key(fact.getClass(), subject(fact)), _ -> new ArrayList<>(1))
                    .add(fact);
            if (fact instanceof ListedFact.Attachment attachment) {
                attachments
                        .computeIfAbsent(attachment.node(), _ -> new ArrayList<>())
                        .add(attachment);
            }
        }
    }

    private static String subject(ListedFact fact) {
        return switch (fact) {
            case ListedFact.Listing _,
                    ListedFact.WipedCopiesUnread _,
                    ListedFact.ClassTermsUnread _,
                    ListedFact.ParameterNamesUnread _ ->
                    "";
            case ListedFact.KeepsImages it -> it.source().driver();
            case ListedFact.DiskImages it -> it.source().driver();
            case ListedFact.DiskImagesFailed it -> it.source().driver();
            case ListedFact.SnapshotContent it -> it.source().driver();
            case ListedFact.WipedDisks it -> it.node();
            case ListedFact.SilentNode it -> it.name();
            case ListedFact.StorageUnread it -> it.driver();
            case ListedFact.UnlistedWorkloads it -> it.resource();
            case ListedFact.WorkloadWithHostPaths it -> it.template().namespace();
            case ListedFact.GrowingClaim it -> it.key();
            case ListedFact.ReleasedVolume it -> it.name();
            case ListedFact.Attachment it -> it.volume();
            case ListedFact.Capacity it -> it.storageClass();
            case ListedFact.TrackedDriver it -> it.name();
            case ListedFact.VolumeLimits it -> it.node();
            case ListedFact.FreeVolume it -> it.storageClass();
            case ListedFact.VolumeZones it -> it.volume();
            case ListedFact.NamespaceLabels it -> it.name();
            case ListedFact.LimitRange it -> it.namespace();
            case ListedFact.Quota it -> it.namespace();
            case ListedFact.PriorityClass it -> it.name();
            case ListedFact.DeviceResource it -> it.name();
            case ListedFact.OfVendor it -> it.subject();
            case ListedFact.VolumePlaces it -> it.volume();
            case ListedFact.SetStatus it -> it.key();
            case ListedFact.SetUpdate it -> it.key();
            case ListedFact.StoredObject it -> it.id();
            case ListedFact.UnusableClaim it -> it.key();
        };
    }

    /**
     * Returns these facts and more. The new facts come first, so that an object in a manifest hides
     * the stored object.
     */
    ListedFacts plus(List<ListedFact> more) {
        return new ListedFacts(Stream.concat(more.stream(), all.stream()).toList());
    }

    /** Whether there is any fact of a kind. Without one, its objects may not have been read. */
    public boolean has(Class<? extends ListedFact> kind) {
        return byKind.containsKey(kind);
    }

    /**
     * Returns the facts of a kind about one volume, claim, StorageClass, driver, node, namespace or
     * StatefulSet. Facts from a manifest come first.
     */
    public <F extends ListedFact> Stream<F> about(Class<F> kind, String subject) {
        return byKey.getOrDefault(new Key(kind, subject), List.of()).stream().map(kind::cast);
    }

    /** All facts of a kind. */
    public <F extends ListedFact> Stream<F> all(Class<F> kind) {
        return byKind.getOrDefault(kind, List.of()).stream().map(kind::cast);
    }

    /** The VolumeAttachments of a node. */
    public Stream<ListedFact.Attachment> attachedTo(String node) {
        return attachments.getOrDefault(node, List.of()).stream();
    }
}
