package dev.holdfast.controller.ledger;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.object.BudgetReader;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.guard.CurrentState;
import dev.holdfast.guard.CurrentState.CurrentClaim;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.guard.Ledger;
import dev.holdfast.kube.ApiPatch;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.kube.ObjectTree;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.facts.HealthSigns;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Listable;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The objects that the guard asks about, as the API server has them now. */
public final class ApiServerState implements CurrentState {
    /** So many requests of one caller are on their way at a time. */
    private static final int AT_A_TIME = 8;

    /** So many pods are held in full while a list is read. */
    private static final long PAGE = 200;

    private static final ObjectReader READER = new ObjectReader(new StorageReader(List.of()), true);

    private final KubernetesClient client;
    private final Ledgers ledgers;
    private final List<StorageProfile> storage;
    private final Supplier<PresetResources> resources;

    /**
     * The caller closes the client.
     *
     * @param storage tells which pods serve copies of volumes
     * @param resources what presets read besides the pods
     */
    public ApiServerState(
            KubernetesClient client,
            Ledgers ledgers,
            List<StorageProfile> storage,
            Supplier<PresetResources> resources) {
        this.resources = resources;
        this.client = client;
        this.ledgers = ledgers;
        this.storage = storage;
    }

    @Override
    public Ledger ledger(String namespace, String policy) throws IOException {
        return ledgers.read(namespace, policy);
    }

    @Override
    public Ledger recentLedger(String namespace, String policy) {
        return ledgers.recent(namespace, policy);
    }

    @Override
    public boolean write(Ledger ledger) throws IOException {
        return ledgers.write(ledger);
    }

    private Optional<GenericKubernetesResource> get(ApiResource kind, String namespace, String name)
            throws IOException {
        return LedgerRequests.read(() ->
                client.genericKubernetesResources(kind.context())
                        .inNamespace(namespace)
                        .withName(name)
                        .get());
    }

    @Override
    public Optional<CurrentPod> pod(String namespace, String name) throws IOException {
        return get(Kinds.POD, namespace, name).map(this::pod);
    }

    private CurrentPod pod(GenericKubernetesResource stored) {
        return pod(ObjectTree.of(Kinds.POD, stored));
    }

    private CurrentPod pod(Map<String, Object> tree) {
        PodState pod = ((ObservedObject.OfPod) READER.read(tree).orElseThrow()).pod();
        Field metadata = Field.root(tree).at("metadata");
        return new CurrentPod(
                pod,
                metadata.at("resourceVersion").text(),
                Exemption.of(metadata.at("annotations").texts()),
                storage.stream()
                        .filter(profile -> profile.needs(pod))
                        .flatMap(profile -> profile.drivers().stream())
                        .collect(Collectors.toSet()));
    }

    @Override
    public List<CurrentPod> selected(DataPlacementPolicy policy) throws IOException {
        LabelSelector selector = policy.spec().selector();
        var labels =
                new LabelSelectorBuilder()
                        .withMatchLabels(selector.matchLabels())
                        .withMatchExpressions(
                                selector.matchExpressions().stream()
                                        .map(each ->
                                                new LabelSelectorRequirement(
                                                        each.key(),
                                                        each.operator().name(),
                                                        each.values()))
                                        .toList())
                        .build();

        return list(pods(policy.namespace()).withLabelSelector(labels));
    }

    @Override
    public List<CurrentPod> unbound(String namespace) throws IOException {
        List<CurrentPod> found = new ArrayList<>();
        ListRequest list =
                ListRequest.of(Kinds.POD, namespace)
                        .where("spec.nodeName=")
                        .without(ObjectReader.UNREAD.of(Kinds.POD));
        var _ = LedgerRequests.read(() -> list.all(client, tree -> found.add(pod(tree))));
        return found;
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource,
                    GenericKubernetesResourceList,
                    Resource<GenericKubernetesResource>>
            pods(String namespace) {
        return client.genericKubernetesResources(Kinds.POD.context()).inNamespace(namespace);
    }

    private List<CurrentPod> list(Listable<GenericKubernetesResourceList> pods) throws IOException {
        List<CurrentPod> found = new ArrayList<>();
        ListOptionsBuilder next = new ListOptionsBuilder().withLimit(PAGE);
        while (true) {
            GenericKubernetesResourceList page =
                    LedgerRequests.read(() -> pods.list(next.build())).orElseThrow();
            page.getItems().forEach(pod -> found.add(pod(pod)));
            @Nullable String more = page.getMetadata().getContinue();
            if (more == null || more.isEmpty()) {
                return found;
            }
            next.withContinue(more);
        }
    }

    @Override
    public Optional<ReportState> report(String namespace, String name) throws IOException {
        try {
            return get(Kinds.REPORT, namespace, name)
                    .map(stored -> READER.read(ObjectTree.of(Kinds.REPORT, stored)).orElseThrow())
                    .map(object -> ((ObservedObject.OfReport) object).report());
        } catch (MalformedObjectException e) {
            throw new IOException(
                    "report %s/%s cannot be read: %s".formatted(namespace, name, e.getMessage()),
                    e);
        }
    }

    @Override
    public Optional<CurrentClaim> claim(String namespace, String name) throws IOException {
        return get(Kinds.CLAIM, namespace, name)
                .map(stored ->
                        new CurrentClaim(
                                ((ObservedObject.OfClaim)
                                                READER.read(ObjectTree.of(Kinds.CLAIM, stored))
                                                        .orElseThrow())
                                        .claim(),
                                stored.getMetadata().getResourceVersion()));
    }

    @Override
    public Optional<CurrentVolume> volume(String name) throws IOException {
        return LedgerRequests.read(() -> client.persistentVolumes().withName(name).get())
                .map(volume ->
                        new CurrentVolume(
                                Optional.ofNullable(volume.getSpec().getClaimRef())
                                        .map(ObjectReference::getUid)
                                        .orElse(""),
                                volume.getMetadata().getResourceVersion()));
    }

    @Override
    public Optional<Instant> leaseRenewed(String node) throws IOException {
        return LedgerRequests.read(
                        () -> client.leases().inNamespace("kube-node-lease").withName(node).get())
                .map(Lease::getSpec)
                .map(spec -> spec.getRenewTime())
                .map(ZonedDateTime::toInstant);
    }

    @Override
    public <T> Map<String, T> each(Collection<String> names, Read<T> read) throws IOException {
        if (names.size() <= 1) {
            return CurrentState.super.each(names, read);
        }
        Queue<String> left = new ConcurrentLinkedQueue<>(names);
        Map<String, T> found = new ConcurrentHashMap<>();
        Callable<Map<String, T>> reader =
                () -> {
                    try {
                        for (String name = left.poll(); name != null; name = left.poll()) {
                            Optional<T> object = read.of(name);
                            if (object.isPresent()) {
                                found.put(name, object.get());
                            }
                        }
                        return found;
                    } finally {
                        // After one failure the others need not go on.
                        left.clear();
                    }
                };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<?> done :
                    threads.invokeAll(
                            Collections.nCopies(Math.min(AT_A_TIME, names.size()), reader))) {
                done.get();
            }
            return found;
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public DatabaseFacts facts(ClusterView view, PolicyMembers policy) {
        return HealthSigns.refreshed(view, policy, Presets.builtIn(), resources.get());
    }

    @Override
    public List<DisruptionBudget> budgets(String namespace) throws IOException {
        return LedgerRequests.read(() ->
                        client.policy().v1().podDisruptionBudget().inNamespace(namespace).list())
                .map(all -> all.getItems().stream().map(this::tree).toList())
                .map(all -> BudgetReader.among(all).in(namespace))
                .orElse(List.of());
    }

    private Map<?, ?> tree(Object typed) {
        return client.getKubernetesSerialization().convertValue(typed, Map.class);
    }

    @Override
    public Optional<CurrentPod> touch(CurrentPod pod, String key, String value) throws IOException {
        ObjectMeta metadata =
                touched(pod.pod().name(), pod.version())
                        .withNamespace(pod.pod().namespace())
                        .withUid(pod.pod().uid())
                        .addToAnnotations(key, value)
                        .build();
        return LedgerRequests.write(() -> patch(Kinds.POD, metadata)).map(this::pod);
    }

    @Override
    public void cancel(String namespace, String claim, Ledger.ClaimEntry entry) throws IOException {
        // The permission to patch these comes with Holdfast's own kube-scheduler only.
        var _ =
                LedgerRequests.unless(
                        Set.of(
                                HttpURLConnection.HTTP_CONFLICT,
                                HttpURLConnection.HTTP_NOT_FOUND,
                                HttpURLConnection.HTTP_FORBIDDEN),
                        () ->
                                entry.volume().isEmpty()
                                        ? patch(
                                                Kinds.CLAIM,
                                                touched(claim, entry.version())
                                                        .withNamespace(namespace)
                                                        .build())
                                        : patch(
                                                Kinds.VOLUME,
                                                touched(entry.volume(), entry.version()).build()));
    }

    private static ObjectMetaBuilder touched(String name, String version) {
        return new ObjectMetaBuilder()
                .withName(name)
                .withResourceVersion(version)
                .addToAnnotations(WellKnown.REPLACES, version);
    }

    private GenericKubernetesResource patch(ApiResource kind, ObjectMeta metadata) {
        return ApiPatch.target(client, kind, metadata.getNamespace(), metadata.getName())
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        client.getKubernetesSerialization().asJson(Map.of("metadata", metadata)));
    }
}
