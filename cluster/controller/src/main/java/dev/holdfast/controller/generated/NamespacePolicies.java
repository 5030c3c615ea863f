package dev.holdfast.controller.generated;

import dev.holdfast.controller.event.GenerationEvents;
import dev.holdfast.controller.generated.GeneratedPolicies.Write;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiFailure;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.presets.facts.MoveWish;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.generate.GeneratedPolicy;
import dev.holdfast.presets.generate.Generation;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.rules.PolicyWait;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the generated policies of one namespace. A {@link Generation} is the desired state.
 * This class creates, updates and deletes DataPlacementPolicies to match it, and records Events
 * about them.
 *
 * <p>Between reconciles it remembers which warnings it has recorded, and which changes are waiting
 * for the {@link #STABILIZATION_WINDOW}. Not thread-safe.
 */
final class NamespacePolicies {
    /**
     * How long a cause that may be temporary must persist before a policy is weakened or deleted.
     */
    static final Duration STABILIZATION_WINDOW = Duration.ofSeconds(20);

    /** The delay after a write conflict, or while this instance may not write. */
    static final Duration SHORT_RETRY = Duration.ofSeconds(1);

    /** The delay after the API server rejected a write. Slower retries are multiples of it. */
    static final Duration RETRY = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(NamespacePolicies.class);

    private final String namespace;
    private final Dependencies dependencies;

    /** Since when a policy has been waiting for {@link #STABILIZATION_WINDOW}, by its name. */
    private final Map<String, Long> stabilizingSince = new HashMap<>();

    /** The warnings that were written and still hold. */
    private Set<List<String>> recordedWarnings = Set.of();

    /**
     * The names of users' policies that were already checked for the leader's label and
     * annotations.
     */
    private Set<String> releasedPolicies = Set.of();

    /** What all namespaces share. */
    record Dependencies(
            PolicyStore store,
            PresetResources watched,
            GenerationEvents events,
            Consumer<Write> counter,
            BooleanSupplier mayWrite,
            LongSupplier nanos) {}

    /**
     * What one reconcile has found.
     *
     * @param requeueAfter when the next one is due, even if nothing changes
     * @param uncovered the uids of the pending pods that get no policy, or one that is a guess
     */
    record Result(
            Duration requeueAfter,
            int leftOut,
            int failing,
            int notEnforced,
            Set<String> uncovered,
            List<DataPlacementPolicy> created) {}

    NamespacePolicies(String namespace, Dependencies dependencies) {
        this.namespace = namespace;
        this.dependencies = dependencies;
    }

    /**
     * Creates, updates and deletes policies until the namespace matches {@code generation}.
     *
     * @param resyncAfter when the next reconcile is due if nothing is left to do
     */
    Result reconcile(ClusterView view, Generation generation, Duration resyncAfter) {
        return new Reconciliation(view, resyncAfter).run(generation);
    }

    static String whyNotEnforced(Enforcement ofPolicy, String guess, List<String> unread) {
        List<String> rights =
                unread.stream()
                        .map(it ->
                                it.equals(PresetResources.Kind.CONFIG_MAP.resource())
                                        ? it + " (the chart's value readConfigMaps)"
                                        : it)
                        .toList();
        String right =
                rights.isEmpty()
                        ? ""
                        : " Holdfast may not list %s, where its preset looks for settings."
                                .formatted(String.join(", ", rights));
        return "%s only warns, because %s.%s To enforce it, correct its spec and set enforcement: Enforce; %s."
                .formatted(
                        ofPolicy == Enforcement.Warn ? "The policy" : "One role",
                        guess,
                        right,
                        PolicyRemedy.TAKEOVER);
    }

    /** One reconcile of the namespace. It collects the {@link Result}. */
    private final class Reconciliation {
        private final ClusterView view;
        private final Set<List<String>> warnings = new HashSet<>();
        private final List<DataPlacementPolicy> expectedPolicies = new ArrayList<>();
        private final List<DataPlacementPolicy> created = new ArrayList<>();
        private Duration requeueAfter;
        private int failing;
        private int notEnforced;

        Reconciliation(ClusterView view, Duration requeueAfter) {
            this.view = view;
            this.requeueAfter = requeueAfter;
        }

        Result run(Generation generation) {
            stabilizingSince
                    .keySet()
                    .retainAll(
                            generation.policies().stream()
                                    .filter(outcome -> !outcome.later().equals(outcome.now()))
                                    .map(Generation.Outcome::name)
                                    .collect(Collectors.toSet()));
            generation.policies().forEach(this::reconcilePolicy);
            releaseTakenOver();
            // A single pod needs no policy.
            List<Generation.LeftOut> leftOut =
                    generation.leftOut().stream().filter(left -> !left.single()).toList();
            for (Generation.LeftOut left : leftOut) {
                String note = "%s gets no policy. %s".formatted(left.name(), left.why());
                warnOnce(
                        left.name(),
                        note,
                        () -> dependencies.events.warn(left.pod(), "PolicyNotGenerated", note));
            }
            recordedWarnings = warnings;
            return new Result(
                    requeueAfter, leftOut.size(), failing, notEnforced, uncovered(), created);
        }

        private void reconcilePolicy(Generation.Outcome outcome) {
            Optional<GeneratedPolicy> desired =
                    hasStabilized(outcome) ? outcome.later() : outcome.now();
            String name = outcome.name();
            try {
                write(outcome.stored(), desired);
            } catch (KubernetesClientException e) {
                handleWriteFailure(name, e);
                if (isRefusal(e)) {
                    return;
                }
            }
            desired.ifPresent(policy -> {
                expectedPolicies.add(policy.policy());
                policy.guess()
                        .filter(_ ->
                                view.protection(namespace).equals(Optional.of(Enforcement.Enforce)))
                        .ifPresent(guess -> {
                            notEnforced++;
                            warn(
                                    name,
                                    "PolicyNotEnforced",
                                    whyNotEnforced(
                                            policy.policy().spec().enforcement(),
                                            guess,
                                            policy.generatedState().unread()));
                        });
            });
            if (!outcome.unread().isEmpty()) {
                warn(
                        name,
                        "PolicyNotFollowing",
                        "The policy stays as it is, because Holdfast cannot list %s any more. Grant the permission, or delete the policy to get one that does without."
                                .formatted(String.join(", ", outcome.unread())));
            }
        }

        private boolean hasStabilized(Generation.Outcome outcome) {
            if (outcome.later().equals(outcome.now())) {
                return false;
            }
            long now = dependencies.nanos.getAsLong();
            Duration left =
                    STABILIZATION_WINDOW.minusNanos(
                            now - stabilizingSince.computeIfAbsent(outcome.name(), _ -> now));
            if (left.isPositive()) {
                requeueWithin(left);
            }
            return !left.isPositive();
        }

        private void write(
                Optional<DataPlacementPolicy> stored, Optional<GeneratedPolicy> desired) {
            if (stored.isPresent()
                    && desired.filter(it -> it.isStoredAs(stored.get())).isPresent()) {
                return;
            }
            if (!dependencies.mayWrite.getAsBoolean()) {
                requeueWithin(SHORT_RETRY);
            } else if (stored.isEmpty()) {
                dependencies.store.create(desired.orElseThrow());
                created.add(desired.get().policy());
                recordWrite(
                        Write.MADE,
                        desired.get().policy(),
                        "PolicyGenerated",
                        "Holdfast generated this policy for %s: %s.");
            } else if (desired.isPresent()) {
                dependencies.store.update(stored.get(), desired.get());
                recordWrite(
                        Write.CHANGED,
                        desired.get().policy(),
                        "PolicyChanged",
                        "The policy follows %s: %s.");
                ScaleDownWarning.warning(view, stored.get(), desired.get().policy())
                        .ifPresent(note -> warn(stored.get().name(), "ScaleDownFailsGoal", note));
            } else if (view.protection(namespace).isPresent()
                    && view.policy(stored.get().key()).isPresent()
                    && view.pods(namespace, stored.get().spec().selector()).isEmpty()
                    && dependencies.store.isBeingRestored(stored.get())) {
                requeueWithin(RETRY.multipliedBy(4));
            } else {
                dependencies.store.delete(stored.get());
                recordWrite(
                        Write.DELETED,
                        stored.get(),
                        "PolicyDeleted",
                        "Holdfast deleted its policy for %s (%s), because "
                                + whyDeleted(stored.get())
                                + ".");
            }
        }

        private String whyDeleted(DataPlacementPolicy stored) {
            if (view.protection(namespace).isEmpty()) {
                return "the namespace is not protected any more";
            }
            return view.policy(namespace, stored.name()) == null
                    ? "another policy selects its pods"
                    : "the database is gone, or needs no generated policy any more";
        }

        /**
         * Counts and logs a successful write, and records an Event for it.
         *
         * @param format a format with two arguments: the database software, then the roles' factors
         *     and the enforcement
         */
        private void recordWrite(
                Write write, DataPlacementPolicy policy, String reason, String format) {
            String sizes =
                    policy.spec().roles().stream()
                            .map(role ->
                                    role.name() + " with factor " + role.replication().factor())
                            .collect(Collectors.joining(", "));
            String note =
                    format.formatted(
                            policy.generatedState().orElseThrow().database(),
                            sizes + "; " + policy.spec().enforcement());
            dependencies.counter.accept(write);
            LOG.atInfo().addKeyValue("policy", policy.key()).log("{}", note);
            dependencies.events.normal(namespace, policy.name(), reason, note);
        }

        /**
         * Counts, logs and reports a failed write, and schedules the retry. A conflict is only
         * retried.
         */
        private void handleWriteFailure(String name, KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                requeueWithin(SHORT_RETRY);
                return;
            }
            String cause = ApiErrors.message(e);
            requeueWithin(isRefusal(e) ? RETRY : SHORT_RETRY.multipliedBy(2));
            failing++;
            dependencies.counter.accept(Write.FAILED);
            LOG.atWarn()
                    .addKeyValue("policy", namespace + "/" + name)
                    .log("could not write a generated policy: {}", cause);
            warn(
                    name,
                    "PolicyWriteFailed",
                    "Holdfast could not write this policy, and tries again: " + cause);
        }

        /**
         * Whether the API server rejected the write itself, so that a prompt retry would fail too.
         */
        private static boolean isRefusal(KubernetesClientException e) {
            return e.getCode() != HttpURLConnection.HTTP_CONFLICT
                    && ApiFailure.of(e) != ApiFailure.TEMPORARY;
        }

        private void releaseTakenOver() {
            Set<String> userPolicies =
                    view.policies(namespace).stream()
                            .map(PolicyMembers::policy)
                            .filter(policy -> policy.generatedState().isEmpty())
                            .map(DataPlacementPolicy::name)
                            .collect(Collectors.toSet());
            try {
                if (!releasedPolicies.containsAll(userPolicies)
                        && dependencies.mayWrite.getAsBoolean()) {
                    for (String name : dependencies.store.release(namespace, this::asksForMoves)) {
                        dependencies.events.normal(
                                namespace,
                                name,
                                "PolicyTakenOver",
                                "Somebody edited or applied this policy, so Holdfast does not change it any more, and restarts members only if it has moveBack. Delete it to get a generated one again.");
                    }
                }
                releasedPolicies = userPolicies;
            } catch (KubernetesClientException e) {
                LOG.atWarn()
                        .addKeyValue("namespace", namespace)
                        .log(
                                "could not remove the label and annotations of a generated policy: {}",
                                e.getMessage());
                requeueWithin(e.getCode() == HttpURLConnection.HTTP_CONFLICT ? SHORT_RETRY : RETRY);
            }
        }

        private boolean asksForMoves(DataPlacementPolicy policy) {
            return MoveWish.of(
                            view,
                            dependencies.watched,
                            namespace,
                            view.pods(namespace, policy.spec().selector()).stream()
                                    .filter(PolicyMembers::counts)
                                    .toList())
                    == MoveWish.ASKED;
        }

        private void warn(String policy, String reason, String note) {
            warnOnce(policy, note, () -> dependencies.events.warn(namespace, policy, reason, note));
        }

        private void warnOnce(String name, String note, BooleanSupplier event) {
            List<String> warning = List.of(name, note);
            if (recordedWarnings.contains(warning) || event.getAsBoolean()) {
                warnings.add(warning);
            } else {
                requeueWithin(RETRY.multipliedBy(4));
            }
        }

        private void requeueWithin(Duration time) {
            requeueAfter = time.compareTo(requeueAfter) < 0 ? time : requeueAfter;
        }

        /** While one restored member lacks its owner, the policy of the others may still come. */
        private Set<String> uncovered() {
            List<PodState> pending = view.pendingPods(namespace);
            boolean restoring =
                    pending.stream().anyMatch(pod -> PolicyWait.wasMember(pod) && lacksOwner(pod));
            return pending.stream()
                    .filter(pod -> !lacksOwner(pod) && !(restoring && PolicyWait.wasMember(pod)))
                    .filter(pod ->
                            expectedPolicies.stream().noneMatch(policy -> places(policy, pod)))
                    .map(PodState::uid)
                    .collect(Collectors.toUnmodifiableSet());
        }

        /** A pod may be in the view before its StatefulSet is. */
        private boolean lacksOwner(PodState pod) {
            return PolicyWait.awaitsOwner(pod)
                    || (pod.ordinal().isPresent()
                            && view.owner(namespace, pod.owner().orElseThrow().name()) == null);
        }

        private static boolean places(DataPlacementPolicy policy, PodState pod) {
            boolean selected =
                    PolicyMembers.counts(pod) && policy.spec().selector().matches(pod.labels());
            return policy.generatedState().orElseThrow().guess().isEmpty()
                    && policy.spec().roles().stream()
                            .anyMatch(role ->
                                    (selected
                                                    && role.selector()
                                                            .map(its -> its.matches(pod.labels()))
                                                            .orElse(true))
                                            || role.initializers()
                                                    .filter(its -> its.matches(pod.labels()))
                                                    .isPresent());
        }
    }
}
