package dev.holdfast.cluster.live;

import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.StorageServers;
import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.document.ObjectSink;
import dev.holdfast.cluster.object.BudgetReader;
import dev.holdfast.cluster.object.DrainLease;
import dev.holdfast.cluster.object.ListedFactReader;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.cluster.update.ComparedKinds;
import dev.holdfast.cluster.vendor.ImageReader;
import dev.holdfast.cluster.vendor.StorageVendor;
import dev.holdfast.cluster.vendor.all.ImageReaders;
import dev.holdfast.cluster.vendor.all.Vendors;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.kube.ResourceList;
import dev.holdfast.view.Change;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.storage.DiskImage;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The objects of a running cluster, listed once with the user's own permissions. A command that
 * answers and exits needs no watches, so it starts here. The objects go through the same reader as
 * a dump's files, which builds the view, the snapshot that questions are then asked of.
 *
 * <p>A user may not be allowed to list everything. That is recorded and is no failure, so that an
 * answer can say what it lacks.
 *
 * @param read the view and the findings, as if the objects had come from a dump
 * @param refused the resources that the user may not list, each with the API server's message
 * @param namespaces the namespaces that were read; one empty name for all
 * @param additions what the view of {@code read} lacks, because no object says it: the {@linkplain
 *     VolumeState#unread stand-ins} for storage systems that the user may not list, and that
 *     Longhorn's backing images were listed, even if there are none
 */
public record ListedObjects(
        Dump read, Map<String, String> refused, List<String> namespaces, List<Change> additions) {

    /**
     * The key in {@link #refused} for the Lease in which {@code holdfast drain} records wiped
     * volume copies.
     */
    public static final String DRAIN_LEASE = "the copies that holdfast drain has wiped";

    /**
     * For the objects of one kind in one namespace, so that a question cannot fill the service's
     * memory.
     */
    private static final long MOST_STORED_BYTES = 32L << 20;

    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

    /**
     * Lists all objects that rules read. A resource that the API server does not know is left out.
     *
     * @param asked where pods, claims, StatefulSets and policies are looked for; empty: everywhere.
     *     The namespaces of the Ceph clusters that keep their volumes are read, too, as far as the
     *     user may.
     * @param copies whether {@link Dump#copies} are wanted
     * @param progress is told of each object
     * @throws KubernetesClientException when the API server cannot be reached, or fails
     */
    public static ListedObjects of(
            KubernetesClient client,
            List<String> asked,
            List<StorageProfile> profiles,
            StorageServers servers,
            boolean copies,
            Consumer<ApiResource> progress) {
        List<String> namespaces = new ArrayList<>(asked.isEmpty() ? List.of("") : asked);
        Map<String, String> refused = new TreeMap<>();
        List<Change> additions = new ArrayList<>();
        Dump read =
                Dump.of(
                        sink ->
                                new Reader(client, profiles, sink, refused, progress)
                                        .all(namespaces, additions::add),
                        new Dump.Options(
                                profiles,
                                Set.of(Dump.CONFIG_MAP),
                                Dump.MAX_BYTES,
                                copies,
                                servers));
        return new ListedObjects(
                read, Map.copyOf(refused), List.copyOf(namespaces), List.copyOf(additions));
    }

    /**
     * Whether an object is known to exist; false without the permission.
     *
     * @param namespace empty for a resource that has none
     */
    public static boolean has(
            KubernetesClient client, ApiResource resource, String namespace, String name) {
        var all = client.genericKubernetesResources(resource.context());
        var some = namespace.isEmpty() ? all.inAnyNamespace() : all.inNamespace(namespace);
        try {
            return !some.withField("metadata.name", name).list().getItems().isEmpty();
        } catch (KubernetesClientException e) {
            requireForbidden(e);
            return false;
        }
    }

    /**
     * Lists the PodDisruptionBudgets. A missing permission is only noted.
     *
     * @param namespaces where they are looked for; an empty name: everywhere
     * @param objects receives each budget as the API server sent it
     * @throws KubernetesClientException when the API server fails
     */
    public static DisruptionBudgets budgets(
            KubernetesClient client,
            List<String> namespaces,
            Consumer<Map<String, Object>> objects) {
        List<Map<String, Object>> found = new ArrayList<>();
        try {
            namespaces.forEach(
                    each -> ListRequest.of(BudgetReader.RESOURCE, each).all(client, found::add));
            found.forEach(objects);
            return BudgetReader.among(found);
        } catch (KubernetesClientException e) {
            requireForbidden(e);
            return DisruptionBudgets.notRead("you may not list them");
        }
    }

    /**
     * Lists what admission reads for the new pods of some namespaces, as far as that is allowed.
     *
     * @throws KubernetesClientException when the API server fails
     */
    public static List<ListedFact> admission(KubernetesClient client, Set<String> namespaces) {
        List<String> valid = namespaces.stream().filter(NAMESPACE.asMatchPredicate()).toList();
        List<ListRequest> lists = new ArrayList<>();
        valid.forEach(name ->
                lists.add(ListRequest.of(Kinds.NAMESPACE, "").where("metadata.name=" + name)));
        for (ApiResource resource : Kinds.OF_ADMISSION) {
            (resource.namespaced() ? valid : List.of(""))
                    .forEach(namespace -> lists.add(ListRequest.of(resource, namespace)));
        }
        List<ListedFact> facts = new ArrayList<>();
        for (ListRequest list : lists) {
            try {
                list.all(
                        client,
                        object ->
                                ListedFactReader.read(ObjectId.of(object), object)
                                        .ifPresent(facts::add));
            } catch (KubernetesClientException e) {
                requireForbidden(e);
            }
        }
        return facts;
    }

    /**
     * Lists the stored objects that a plan compares with its manifest. Those that cannot be listed
     * are left out, and the plan then tries both outcomes of an update.
     *
     * @param kinds the kinds of the manifest's objects
     */
    public static List<ListedFact> stored(
            KubernetesClient client, Set<String> namespaces, Set<String> kinds) {
        List<ListedFact> facts = new ArrayList<>();
        for (String namespace : namespaces.stream().filter(NAMESPACE.asMatchPredicate()).toList()) {
            for (ApiResource kind : ComparedKinds.among(kinds)) {
                if (ResourceList.withManagers(client, kind, namespace, MOST_STORED_BYTES)
                        instanceof ResourceList.Found(var objects)) {
                    objects.forEach(object ->
                            facts.add(
                                    ComparedKinds.fact(
                                            ObjectId.of(
                                                    kind, namespace, ObjectId.of(object).name()),
                                            object)));
                }
            }
        }
        return facts;
    }

    /**
     * The Lease of {@code holdfast drain}, if there is one.
     *
     * @param forbidden gets the API server's words if the user may not read it
     * @throws KubernetesClientException when the API server fails
     */
    public static Optional<Map<String, Object>> drainLease(
            KubernetesClient client, Consumer<String> forbidden) {
        try {
            return Optional.ofNullable(client.raw(DrainLease.PATH))
                    .map(json ->
                            JsonMapper.shared()
                                    .readerFor(Map.class)
                                    .<Map<String, Object>>readValue(json));
        } catch (KubernetesClientException e) {
            requireForbidden(e);
            forbidden.accept(ApiErrors.of(e));
            return Optional.empty();
        }
    }

    /**
     * Rethrows any failure but a missing permission. Answers can do without what the user may not
     * read, but a request that failed tells nothing about the cluster.
     */
    private static void requireForbidden(KubernetesClientException failure) {
        if (!ApiErrors.isForbidden(failure)) {
            throw failure;
        }
    }

    private static boolean isServed(KubernetesClient client, ApiResource resource) {
        try {
            return client.supports(resource.group() + "/" + resource.version(), resource.kind());
        } catch (KubernetesClientException _) {
            return true;
        }
    }

    /**
     * Sends the list requests. The volumes and StorageClasses come early, because they show which
     * storage systems' objects are worth listing.
     */
    private static final class Reader {
        /** For a list that answers can do without: a missing permission is not recorded. */
        private static void ignoreRefusal(String resource, String message) {}

        private final KubernetesClient client;
        private final List<StorageProfile> profiles;
        private final ObjectReader reader;
        private final ObjectSink sink;
        private final Map<String, String> refused;
        private final Consumer<ApiResource> progress;

        /** The storage systems that have a PersistentVolume. */
        private final Set<StorageProfile> used = new LinkedHashSet<>();

        /** The storage systems that have a StorageClass or a CSIDriver. */
        private final Set<StorageProfile> offered = new LinkedHashSet<>();

        /** The namespaces of Ceph clusters, by the namespaces that have volumes there. */
        private final Map<String, Set<String>> keepersOf = new HashMap<>();

        Reader(
                KubernetesClient client,
                List<StorageProfile> profiles,
                ObjectSink sink,
                Map<String, String> refused,
                Consumer<ApiResource> progress) {
            this.progress = progress;
            this.client = client;
            this.profiles = profiles;
            this.reader = new ObjectReader(new StorageReader(profiles));
            this.sink = sink;
            this.refused = refused;
        }

        /**
         * Lists everything, and adds to {@code namespaces} those of the Ceph clusters that it also
         * reads.
         */
        void all(List<String> namespaces, Consumer<Change> additions) {
            Kinds.EVERYWHERE.stream()
                    .filter(each -> !each.namespaced())
                    .forEach(each -> list(each, "", refused::put));
            list(Kinds.CSI_NODE, "", Reader::ignoreRefusal);
            list(Kinds.CSI_DRIVER, "", Reader::ignoreRefusal);
            list(Kinds.NAMESPACE, "", Reader::ignoreRefusal);
            Kinds.ONLY_LISTED.forEach(each -> list(each, "", Reader::ignoreRefusal));
            for (ApiResource resource : Kinds.OF_ADMISSION) {
                (resource.namespaced() ? namespaces : List.of(""))
                        .forEach(namespace -> list(resource, namespace, Reader::ignoreRefusal));
            }
            Set<String> needed = new TreeSet<>();
            for (String namespace : namespaces) {
                within(namespace, refused::put);
                needed.addAll(keepersOf.getOrDefault(namespace, Set.of()));
            }
            needed.removeAll(namespaces);
            // A refusal is not recorded: without its pods, a Ceph cluster's volumes are reported as
            // unknown.
            needed.forEach(namespace -> within(namespace, Reader::ignoreRefusal));
            namespaces.addAll(needed);
            // The Lease is read before the volume copies. A drain drops a wiped copy from it once
            // the storage system knows of the loss, so the other order could miss the loss in both.
            drainLease(
                            client,
                            cause -> {
                                if (Stream.concat(used.stream(), offered.stream())
                                        .anyMatch(StorageProfile::replicates)) {
                                    refused.put(DRAIN_LEASE, cause);
                                }
                            })
                    .ifPresent(lease -> sink.accept(lease, "the cluster", 0));
            used.stream()
                    .flatMap(profile -> profile.resources().stream())
                    .distinct()
                    .forEach(resource -> list(resource, "", refused::put));
            // A plan needs the nodes of a storage system before its first volume, and a volume may
            // outlive the last PersistentVolume.
            Set<ApiResource> listed = new HashSet<>();
            used.forEach(profile -> listed.addAll(profile.resources()));
            for (StorageProfile profile : offered) {
                for (ApiResource resource : profile.resources()) {
                    if (listed.add(resource)) {
                        list(
                                resource,
                                "",
                                (name, _) -> {
                                    if (profile.copies().isPresent()
                                            && isServed(client, resource)) {
                                        additions.accept(
                                                new Change.VolumePut(
                                                        profile.unreadVolumes(
                                                                "you may not list " + name)));
                                    }
                                });
                    }
                }
            }
            // What tells of free room is listed in the newest version that is served.
            for (StorageVendor vendor : Vendors.ALL) {
                if (offered.stream().anyMatch(profile -> profile.name().equals(vendor.name()))) {
                    vendor.roomResource().stream()
                            .filter(room -> isServed(client, room))
                            .limit(1)
                            .forEach(room -> list(room, "", Reader::ignoreRefusal));
                }
            }
            // If a setting may not be listed, the storage system's default counts.
            Stream.concat(used.stream(), offered.stream())
                    .distinct()
                    .flatMap(profile -> profile.settings().stream())
                    .forEach(setting -> list(setting, "", Reader::ignoreRefusal));
            images(additions);
        }

        /** Lists what tells of snapshots and backing images. Only {@code --replace} needs them. */
        private void images(Consumer<Change> additions) {
            List<DiskImage.Source> sources =
                    Stream.concat(used.stream(), offered.stream())
                            .flatMap(profile -> ImageReaders.of(profile.drivers()).stream())
                            .map(ImageReader::source)
                            .toList();
            // The empty fact records that BackingImages were listed, even if there are none.
            if (sources.contains(ImageReaders.BACKING.source())
                    && list(ImageReaders.BACKING.resource(), "", Reader::ignoreRefusal)) {
                additions.accept(
                        new Change.ListedPut(
                                List.of(
                                        new ListedFact.DiskImages(
                                                ImageReaders.BACKING.source(), List.of()))));
            }
            if (!sources.isEmpty()) {
                list(Kinds.SNAPSHOT_CONTENT, "", Reader::ignoreRefusal);
            }
        }

        /** Lists the policies, pods, claims, StatefulSets and DataReports of a namespace. */
        private void within(String namespace, BiConsumer<String, String> forbidden) {
            Stream.of(Kinds.EVERYWHERE, List.of(Kinds.POD), Kinds.WITH_POLICY)
                    .flatMap(List::stream)
                    .filter(ApiResource::namespaced)
                    .forEach(resource -> list(resource, namespace, forbidden));
            // The API server also forbids what it does not serve.
            list(
                    Kinds.REPORT,
                    namespace,
                    (name, cause) -> {
                        if (isServed(client, Kinds.REPORT)) {
                            forbidden.accept(name, cause);
                        }
                    });
        }

        /** Returns whether the user may list the resource. */
        private boolean list(
                ApiResource resource, String namespace, BiConsumer<String, String> forbidden) {
            try {
                ListRequest.of(resource, namespace)
                        .without(sink.unread().of(resource))
                        .all(
                                client,
                                object -> {
                                    if (resource.kind().equals("PersistentVolume")) {
                                        storage(object);
                                        keeper(Field.root(object).at("spec"));
                                    } else if (object.get("provisioner") instanceof String driver) {
                                        offer(driver);
                                    } else if (resource.equals(Kinds.CSI_DRIVER)) {
                                        offer(ObjectId.of(object).name());
                                    }
                                    sink.accept(object, "the cluster", 0);
                                    progress.accept(resource);
                                });
                return true;
            } catch (KubernetesClientException e) {
                requireForbidden(e);
                forbidden.accept(Kinds.name(resource), ApiErrors.of(e));
                return false;
            }
        }

        private void offer(String driver) {
            profiles.stream()
                    .filter(profile -> profile.drivers().contains(driver))
                    .forEach(offered::add);
        }

        /** Notes the namespace whose pods keep the data of a volume, such as a Ceph cluster's. */
        private void keeper(Field volume) {
            String user = volume.at("claimRef").at("namespace").text();
            Vendors.ALL.stream()
                    .flatMap(vendor -> vendor.namespaceOf(volume.at("csi")).stream())
                    .filter(keeper -> !user.isEmpty() && NAMESPACE.matcher(keeper).matches())
                    .forEach(keeper ->
                            keepersOf.computeIfAbsent(user, _ -> new HashSet<>()).add(keeper));
        }

        /** Notes a PersistentVolume's storage system as used, so that its objects are listed. */
        private void storage(Map<String, Object> object) {
            try {
                if (reader.read(object).orElseThrow()
                        instanceof ObservedObject.OfVolume(var volume)) {
                    profiles.stream()
                            .filter(profile -> profile.speaksFor(volume))
                            .forEach(used::add);
                }
            } catch (MalformedObjectException _) {
                // The sink says what is wrong with it.
            }
        }
    }

    /** Whether a namespace is known to have a pod; false without the permission. */
    public static boolean hasPods(KubernetesClient client, String namespace) {
        try {
            return NAMESPACE.matcher(namespace).matches()
                    && !client.genericKubernetesResources(Kinds.POD.context())
                            .inNamespace(namespace)
                            .list(new ListOptionsBuilder().withLimit(1L).build())
                            .getItems()
                            .isEmpty();
        } catch (KubernetesClientException e) {
            requireForbidden(e);
            return false;
        }
    }
}
