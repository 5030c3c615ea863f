package dev.holdfast.controller.webhook;

import dev.holdfast.controller.WebhookCoverage;
import dev.holdfast.controller.WebhookRefusal;
import dev.holdfast.policy.DataPlacementPolicy;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells for which policies the API server calls Holdfast's webhooks, from what {@link
 * WebhookConfigurations} has written and when. Only the leader's thread changes it; any thread may
 * call the public methods.
 */
public final class PolicyCoverage {
    /** How long the API server may take to begin calling a new entry. */
    static final Duration PROPAGATION_DELAY = Duration.ofSeconds(1);

    /**
     * A new leader that cannot read the configurations waits this long before it reports entries as
     * missing.
     */
    static final Duration FIRST_READ_GRACE = Duration.ofSeconds(15);

    private final ConfigurationObjects objects;
    private final WebhookSettings settings;
    private final LongSupplier nanos;
    private volatile Set<String> covered = Set.of();

    /** By the key of an enforced policy: since when its {@link PlacementEntries} are stored. */
    private volatile Map<String, Long> guardedSince = Map.of();

    /**
     * False until this leader has read the configurations, or has given up; {@link #covered} means
     * nothing before.
     */
    private volatile boolean decided;

    private long lastStandbyAt;

    /** Policies whose entries were in place at the last reconcile. */
    private Set<String> written = Set.of();

    PolicyCoverage(ConfigurationObjects objects, WebhookSettings settings, LongSupplier nanos) {
        this.objects = objects;
        this.settings = settings;
        this.nanos = nanos;
        this.lastStandbyAt = nanos.getAsLong();
    }

    /**
     * Whether the API server asks Holdfast about new pods of a policy, by its key. False while this
     * instance does not lead.
     */
    public boolean covers(String policy) {
        return covered.contains(policy);
    }

    /** As {@link #covers}, with the reason where the API server does not ask. */
    public WebhookCoverage of(String policy) {
        if (!settings.prepares(policy.substring(0, policy.indexOf('/')))) {
            return WebhookCoverage.EXCLUDED;
        }
        // In this order: the leader's thread writes them in the other.
        WebhookCoverage otherwise = decided ? WebhookCoverage.MISSING : WebhookCoverage.UNDECIDED;
        return covers(policy) ? WebhookCoverage.COVERED : otherwise;
    }

    /** Returns which entries for a policy, by its key, the API server has refused or narrowed. */
    public Optional<WebhookRefusal> refusal(String policy) {
        // Only an enforced policy needs the entry for volumes.
        return objects.refusal(policy.substring(0, policy.indexOf('/')))
                .filter(it -> !it.isBearable() || guardedSince.containsKey(policy));
    }

    /**
     * Whether the API server asks Holdfast before the members of an enforced policy get their
     * places, by its key. False while this instance does not lead.
     */
    public boolean guards(String policy) {
        @Nullable Long since = guardedSince.get(policy);
        return since != null
                && nanos.getAsLong() - since >= PROPAGATION_DELAY.toNanos()
                && refusal(policy).map(WebhookRefusal::isBearable).orElse(true);
    }

    /** Each policy keeps its own time, so a stream of new policies delays none of the earlier. */
    void noteGuarded(List<DataPlacementPolicy> policies) {
        long now = nanos.getAsLong();
        guardedSince =
                CoveredPolicies.of(policies, settings).enforced().stream()
                        .map(DataPlacementPolicy::key)
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        key -> key, key -> guardedSince.getOrDefault(key, now)));
    }

    void noteWritten(Set<String> policies) {
        written = Set.copyOf(policies);
    }

    /**
     * Counts the written entries as covered, once the API server has had time to call them.
     *
     * @param sinceReconcile in nanoseconds
     * @param reconciled whether that reconcile succeeded, and no policy has changed since
     */
    void advance(long sinceReconcile, boolean reconciled) {
        boolean propagated = sinceReconcile >= PROPAGATION_DELAY.toNanos();
        if (propagated) {
            covered = written;
        }
        if (!decided) {
            decided =
                    (reconciled && propagated)
                            || nanos.getAsLong() - lastStandbyAt >= FIRST_READ_GRACE.toNanos();
        }
    }

    /**
     * Removes the policies whose entries are out of date, and those whose entries have not
     * propagated. The next reconcile notes them again.
     */
    void remove(Set<String> outdated) {
        Set<String> kept = new HashSet<>(covered);
        kept.removeAll(outdated);
        covered = Set.copyOf(kept);
        written = covered;
    }

    /** Forgets everything, because another instance leads. */
    void forget() {
        decided = false;
        lastStandbyAt = nanos.getAsLong();
        written = Set.of();
        covered = Set.of();
        guardedSince = Map.of();
    }
}
