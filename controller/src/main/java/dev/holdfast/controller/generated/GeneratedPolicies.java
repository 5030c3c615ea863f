package dev.holdfast.controller.generated;

import dev.holdfast.controller.Agenda;
import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.event.GenerationEvents;
import dev.holdfast.controller.generated.NamespaceKeeper.Result;
import dev.holdfast.controller.protect.PresetInputs;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.generate.Generation;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a policy for each database of the protected namespaces, one namespace at a time. {@link
 * Generation} decides which. It remembers nothing that a new leader would need.
 */
public final class GeneratedPolicies implements LeaderTask {
    /** Between two looks at one namespace. */
    static final Duration GAP = Duration.ofMillis(500);

    /** A namespace is looked at so often even if nothing seems to change. */
    private static final Duration RESYNC = Duration.ofMinutes(30);

    /** After so long the next namespace waits for a newer view. */
    private static final Duration SLICE = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(GeneratedPolicies.class);

    private final Supplier<List<Preset>> presets;
    private final PresetInputs inputs;
    private final NamespaceKeeper.Tools tools;
    private final GenerationMeters meters;
    private final LongSupplier nanos;

    /** Namespaces in which something has changed. */
    private final Agenda changed;

    /** Those that are due whether or not. They wait for the others. */
    private final Agenda timers;

    private final Map<String, NamespaceKeeper> keepers = new HashMap<>();
    private final Map<String, Long> fingerprints = new HashMap<>();
    private final Map<String, Set<String>> uncovered = new ConcurrentHashMap<>();
    private boolean leading;
    private long polled;

    /** What became of a write. */
    enum Write {
        MADE,
        CHANGED,
        DELETED,
        FAILED
    }

    /**
     * The client stays the caller's.
     *
     * @param presets asked only once a namespace is protected
     * @param mayWrite whether this instance leads, and its view is fresh
     * @param nanos a clock that only goes forward
     */
    public GeneratedPolicies(
            KubernetesClient client,
            Supplier<List<Preset>> presets,
            GenerationEvents events,
            BooleanSupplier mayWrite,
            MeterRegistry registry,
            LongSupplier nanos) {
        this.presets = presets;
        this.inputs = new PresetInputs(client, nanos);
        this.meters = new GenerationMeters(registry);
        this.tools =
                new NamespaceKeeper.Tools(
                        new PolicyStore(client), events, meters::count, mayWrite, nanos);
        this.nanos = nanos;
        this.changed = new Agenda(GAP, nanos);
        this.timers = new Agenda(GAP, nanos);
        this.polled = nanos.getAsLong();
    }

    /**
     * Whether the leader has seen this pending pod, and no policy is coming that it would be worth
     * waiting for. Any thread may ask.
     */
    public boolean leavesOut(PodState pod) {
        return uncovered.getOrDefault(pod.namespace(), Set.of()).contains(pod.uid());
    }

    @Override
    public void changed(Changed change) {
        if (leading) {
            changed.add(change.objects());
            changed.add(change.busy());
        }
    }

    @Override
    public void lead(ClusterView view) {
        if (!leading) {
            leading = true;
            Set<String> all = new HashSet<>();
            view.forEachProtected((namespace, _) -> all.add(namespace));
            view.forEachPolicy(members -> all.add(members.policy().namespace()));
            timers.add(all);
        }
        long start = nanos.getAsLong();
        while (nanos.getAsLong() - start < SLICE.toNanos()) {
            @Nullable String news = changed.next();
            @Nullable String namespace = news == null ? timers.next() : news;
            if (namespace == null) {
                break;
            }
            visit(view, namespace, news == null);
        }
        if (start - polled >= SLICE.toNanos()) {
            polled = start;
            timers.add(inputs.poll());
        }
    }

    @Override
    public void follow(ClusterView view) {
        if (leading) {
            leading = false;
            changed.clear();
            timers.clear();
            List.copyOf(keepers.keySet()).forEach(this::forget);
        }
    }

    private void visit(ClusterView view, String namespace, boolean due) {
        try {
            if (view.protection(namespace).isEmpty() && view.kept(namespace).isEmpty()) {
                forget(namespace);
            } else if (view.isHalfRead(namespace) || awaitsPolicy(view, namespace)) {
                timers.addAfter(namespace, Optional.of(NamespaceKeeper.RETRY));
                fingerprints.remove(namespace);
            } else {
                Long now = Fingerprint.of(view, namespace);
                if (!now.equals(fingerprints.put(namespace, now)) || due) {
                    look(view, namespace);
                }
            }
        } catch (RuntimeException e) {
            LOG.atError()
                    .setCause(e)
                    .addKeyValue("namespace", namespace)
                    .log("no policies can be generated; this is a bug");
            failed(namespace, NamespaceKeeper.RETRY.multipliedBy(4));
        }
    }

    /** A policy that can be read is pending only until its namespace is listed. */
    private static boolean awaitsPolicy(ClusterView view, String namespace) {
        return view.pending(namespace).stream().anyMatch(pending -> pending.policy().isPresent());
    }

    private void look(ClusterView view, String namespace) {
        NamespaceKeeper keeper =
                keepers.computeIfAbsent(namespace, _ -> new NamespaceKeeper(namespace, tools));
        PresetInputs.Reading reading = inputs.read(namespace);
        Generation generation = Generation.of(view, namespace, presets.get(), reading);
        Optional<String> failure = reading.failure();
        if (failure.isPresent()) {
            LOG.atWarn()
                    .addKeyValue("namespace", namespace)
                    .log("the generated policies stay as they are: {}", failure.get());
            failed(namespace, NamespaceKeeper.SOON.multipliedBy(5));
            return;
        }
        Result result = keeper.carryOut(view, generation, RESYNC);
        uncovered.put(namespace, result.uncovered());
        meters.show(namespace, result.leftOut(), result.failing(), result.notEnforced());
        timers.addAfter(namespace, Optional.of(result.again()));
    }

    private void failed(String namespace, Duration again) {
        meters.count(Write.FAILED);
        meters.showFailure(namespace);
        timers.addAfter(namespace, Optional.of(again));
    }

    private void forget(String namespace) {
        keepers.remove(namespace);
        fingerprints.remove(namespace);
        uncovered.remove(namespace);
        inputs.forget(namespace);
        meters.forget(namespace);
        timers.addAfter(namespace, Optional.empty());
    }
}
