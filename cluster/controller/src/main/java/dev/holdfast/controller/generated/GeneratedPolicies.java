package dev.holdfast.controller.generated;

import dev.holdfast.controller.Reconciler;
import dev.holdfast.controller.event.GenerationEvents;
import dev.holdfast.controller.generated.NamespacePolicies.Result;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.generate.Generation;
import dev.holdfast.presets.recognition.ReadPods;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The controller that generates a DataPlacementPolicy for each database in a protected namespace.
 * Its keys are namespaces. {@link Generation} computes the desired policies, and {@link
 * NamespacePolicies} writes them.
 *
 * <p>A namespace is skipped until its next resync while its {@link Fingerprint} and its presets'
 * inputs are unchanged. All that a new leader needs is stored on the policies.
 */
public final class GeneratedPolicies extends Reconciler {
    /** Between two reconciles of one namespace. */
    static final Duration MIN_INTERVAL = Duration.ofMillis(500);

    /** How often a namespace is reconciled even if nothing seems to change. */
    private static final Duration RESYNC = Duration.ofMinutes(30);

    private final Supplier<List<Preset>> presets;
    private final List<String> zones;
    private final KubernetesClient impatient;
    private final PresetResources watched;
    private final NamespacePolicies.Dependencies dependencies;
    private final GenerationMeters meters;
    private final LongSupplier nanos;

    private final Map<String, NamespacePolicies> namespaces = new HashMap<>();
    private final Map<String, LastReconcile> lastReconciles = new HashMap<>();
    private final Map<String, Set<String>> uncovered = new ConcurrentHashMap<>();

    private @Nullable Predicate<PodState> isReadByPreset;

    /** A namespace with this fingerprint and these inputs needs no work before this time. */
    private record LastReconcile(long fingerprint, PresetInputs inputs, long until) {}

    /** What became of a write. */
    enum Write {
        MADE,
        CHANGED,
        DELETED,
        FAILED
    }

    /**
     * The caller closes the client.
     *
     * @param presets asked only once a namespace is protected
     * @param zones the zones that each policy is to list; may be empty
     * @param watched the objects of each kind whose watch stands
     * @param mayWrite whether this instance leads, and its view is fresh
     * @param nanos a clock that only goes forward
     */
    public GeneratedPolicies(
            KubernetesClient client,
            Supplier<List<Preset>> presets,
            List<String> zones,
            PresetResources watched,
            GenerationEvents events,
            BooleanSupplier mayWrite,
            MeterRegistry registry,
            LongSupplier nanos) {
        super("generate policies", MIN_INTERVAL, mayWrite, nanos);
        this.presets = presets;
        this.zones = zones;
        this.impatient = ClusterClient.impatient(client);
        this.watched = watched;
        this.meters = new GenerationMeters(registry);
        this.dependencies =
                new NamespacePolicies.Dependencies(
                        new PolicyStore(client), watched, events, meters::count, mayWrite, nanos);
        this.nanos = nanos;
    }

    /**
     * Whether the leader has seen this pending pod, and no policy is coming that it would be worth
     * waiting for. Any thread may ask.
     */
    public boolean leavesOut(PodState pod) {
        return uncovered.getOrDefault(pod.namespace(), Set.of()).contains(pod.uid());
    }

    @Override
    protected Collection<String> allKeys(ClusterView view) {
        return namespaces(view);
    }

    @Override
    protected Collection<String> keysOf(Changed change) {
        return change.namespaces();
    }

    @Override
    protected void reset() {
        List.copyOf(namespaces.keySet()).forEach(this::forget);
    }

    @Override
    protected Optional<Duration> reconcile(ClusterView view, String namespace) throws IOException {
        @Nullable LastReconcile last = lastReconciles.remove(namespace);
        if (view.protection(namespace).isEmpty() && view.generatedPolicies(namespace).isEmpty()) {
            forget(namespace);
            return Optional.empty();
        }
        if (view.isHalfRead(namespace) || awaitsPolicy(view, namespace)) {
            return Optional.of(NamespacePolicies.RETRY);
        }
        long now = nanos.getAsLong();
        if (last == null
                || last.fingerprint != fingerprint(view, namespace)
                || last.inputs.haveChanged()
                || now - last.until >= 0) {
            PresetInputs inputs = new PresetInputs(impatient, watched, namespace);
            Result result = generate(view, namespace, inputs);
            // The policies that were just created are no reason to reconcile again.
            ClusterView expected = view.applyEach(result.created(), Change.PolicyPut::new);
            last =
                    new LastReconcile(
                            fingerprint(expected, namespace),
                            inputs,
                            now + result.requeueAfter().toNanos());
        }
        lastReconciles.put(namespace, last);
        return Optional.of(Duration.ofNanos(last.until - now));
    }

    /** A policy that can be read is pending only until its namespace is listed. */
    private static boolean awaitsPolicy(ClusterView view, String namespace) {
        return view.pending(namespace).stream().anyMatch(pending -> pending.policy().isPresent());
    }

    private long fingerprint(ClusterView view, String namespace) {
        if (isReadByPreset == null) {
            isReadByPreset = new ReadPods(presets.get());
        }
        return Fingerprint.of(view, namespace, isReadByPreset);
    }

    private Result generate(ClusterView view, String namespace, PresetInputs inputs)
            throws IOException {
        NamespacePolicies policies =
                namespaces.computeIfAbsent(
                        namespace, _ -> new NamespacePolicies(namespace, dependencies));
        Generation generation = Generation.of(view, namespace, presets.get(), inputs, zones);
        inputs.finish();
        Result result =
                policies.reconcile(
                        view, generation, inputs.hasUnwatched() ? NamespacePolicies.RETRY : RESYNC);
        uncovered.put(namespace, result.uncovered());
        meters.show(namespace, result.leftOut(), result.failing(), result.notEnforced());
        return result;
    }

    @Override
    protected void failed(String namespace) {
        meters.count(Write.FAILED);
        meters.showFailure(namespace);
    }

    private void forget(String namespace) {
        namespaces.remove(namespace);
        lastReconciles.remove(namespace);
        uncovered.remove(namespace);

        meters.forget(namespace);
    }
}
