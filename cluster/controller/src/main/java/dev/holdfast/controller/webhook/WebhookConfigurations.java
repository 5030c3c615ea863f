package dev.holdfast.controller.webhook;

import dev.holdfast.cluster.live.ChangeWatch;
import dev.holdfast.controller.LeaderTask;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles Holdfast's MutatingWebhookConfigurations and its ValidatingWebhookConfiguration with
 * the policies, so that the API server calls Holdfast only about the objects that concern it. A
 * configuration is read when it may have changed, and written only if it differs.
 */
public final class WebhookConfigurations implements LeaderTask {
    /** How often the stored configurations are checked for changes by others. */
    static final Duration READ_INTERVAL = Duration.ofSeconds(8);

    /**
     * They are read this often even if their watch reports nothing. A watch misses some changes, as
     * after etcd was restored.
     */
    static final Duration RESYNC_INTERVAL = Duration.ofMinutes(1);

    /** The pause after a request that failed. */
    static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /**
     * With thousands of policies a reconcile is slow, for the API server too. The pause after it is
     * this many times its duration.
     */
    private static final int PAUSE_FACTOR = 4;

    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(WebhookConfigurations.class);

    private final ConfigurationObjects objects;
    private final ValidatingEntries validating;
    private final Optional<ChangeWatch> watch;
    private final WebhookSettings settings;
    private final Supplier<Optional<WebhookAccess>> access;
    private final LongSupplier nanos;
    private final PolicyCoverage coverage;
    private final EnforcedDrivers drivers;
    private volatile Optional<String> readBack = Optional.empty();

    /** What all entries had after the last reconcile; empty if that failed. */
    private volatile Optional<WebhookAccess> written = Optional.empty();

    /** What the entries were made from; empty when they must be looked at again. */
    private Optional<WebhookAccess> last = Optional.empty();

    private @Nullable CachedEntries cached;
    private String user = "";
    private long notBefore;
    private long readAt;
    private long quietAt;
    private volatile String problem = "";

    /**
     * The mutating entries, and what they were made from. To make those of thousands of policies
     * takes a second.
     */
    private record CachedEntries(
            WebhookAccess access,
            List<DataPlacementPolicy> policies,
            List<ConfigurationPart> parts) {}

    WebhookConfigurations(
            ConfigurationObjects objects,
            Optional<ChangeWatch> watch,
            WebhookSettings settings,
            Supplier<Optional<WebhookAccess>> access,
            LongSupplier nanos) {
        this.objects = objects;
        this.watch = watch;
        this.validating = new ValidatingEntries(objects, nanos);
        this.settings = settings;
        this.access = access;
        this.nanos = nanos;
        this.notBefore = nanos.getAsLong();
        this.coverage = new PolicyCoverage(objects, settings, nanos);
        this.drivers =
                new EnforcedDrivers(
                        settings.storage().stream()
                                .flatMap(profile -> profile.drivers().stream())
                                .collect(Collectors.toSet()));
    }

    /**
     * Returns the task for a real API server. The caller closes the client.
     *
     * @param access what the entries say beside the policies; nothing is written while it is absent
     */
    public static WebhookConfigurations of(
            KubernetesClient client,
            WebhookSettings settings,
            Supplier<Optional<WebhookAccess>> access) {
        return new WebhookConfigurations(
                new ConfigurationObjects(client, System::nanoTime),
                Optional.of(ConfigurationObjects.watch(client)),
                settings,
                access,
                System::nanoTime);
    }

    /** The task that keeps the entry for nodes where pods were preempted; for another thread. */
    public LeaderTask forClearedNodes(Supplier<List<String>> nodes) {
        return _ -> validating.reconcileCleared(nodes.get());
    }

    /**
     * The bundle that every entry had when they were last read; empty when they differed, and while
     * this instance does not lead.
     */
    public Optional<String> readBack() {
        return readBack;
    }

    /** Whether all entries have the path and the roots that they should have now. */
    public boolean haveCurrentAccess() {
        return written.isPresent() && written.equals(access.get());
    }

    /** Which policies the stored entries cover. */
    public PolicyCoverage coverage() {
        return coverage;
    }

    /** What could not be written, as it was logged; empty when everything was. */
    public String problem() {
        return problem;
    }

    @Override
    public void changed(Changed change) {
        Set<String> namespaces = new HashSet<>(change.objects());
        namespaces.addAll(change.workloads());
        if (drivers.add(change.now(), namespaces)) {
            last = Optional.empty();
        }
        namespaces.removeIf(namespace -> hasSamePolicies(change, namespace));
        if (!namespaces.isEmpty()) {
            last = Optional.empty();
            Set<String> outdated = new HashSet<>();
            namespaces.forEach(
                    namespace -> outdated.addAll(withChangedSelector(change, namespace)));
            coverage.remove(outdated);
        }
    }

    /** Most changes are of members only, and must not compare all policies of their namespace. */
    private static boolean hasSamePolicies(Changed change, String namespace) {
        ClusterView before = change.before();
        ClusterView now = change.now();
        return before.pending(namespace).equals(now.pending(namespace))
                && before.policiesChangedIn(now, namespace).stream()
                        .map(name -> namespace + "/" + name)
                        .allMatch(key ->
                                before.policy(key)
                                        .map(PolicyMembers::policy)
                                        .equals(now.policy(key).map(PolicyMembers::policy)));
    }

    /**
     * Returns the policies that are gone or have a new selector, so that their stored entries are
     * out of date.
     */
    private static Set<String> withChangedSelector(Changed change, String namespace) {
        Set<String> renewed = new HashSet<>();
        Set<DataPlacementPolicy> now = readable(change.now(), namespace);
        for (DataPlacementPolicy old : readable(change.before(), namespace)) {
            if (now.stream()
                    .noneMatch(policy ->
                            policy.name().equals(old.name())
                                    && policy.spec().selector().equals(old.spec().selector()))) {
                renewed.add(old.key());
            }
        }
        return renewed;
    }

    @Override
    public void standBy(ClusterView view) {
        validating.forget();
        watch.ifPresent(ChangeWatch::stop);
        coverage.forget();
        written = Optional.empty();
        last = Optional.empty();
        readBack = Optional.empty();
    }

    @Override
    public void lead(ClusterView view) {
        Optional<WebhookAccess> now = access.get();
        long since = nanos.getAsLong() - readAt;
        coverage.advance(since, /* reconciled= */ last.isPresent());
        boolean known =
                last.isPresent()
                        && last.equals(now)
                        && since < RESYNC_INTERVAL.toNanos()
                        && isQuiet();
        if (known || now.isEmpty() || nanos.getAsLong() - notBefore < 0) {
            return;
        }
        long begun = nanos.getAsLong();
        Reconcile reconcile = new Reconcile(now.get());
        drivers.recount(view);
        reconcile.run(readable(view));
        readAt = nanos.getAsLong();
        quietAt = readAt;
        notBefore = readAt + Math.min(PAUSE_FACTOR * (readAt - begun), MAX_PAUSE.toNanos());
        coverage.noteWritten(reconcile.policies);
        readBack =
                reconcile.bundles.size() == 1
                        ? reconcile.bundles.stream().findFirst()
                        : Optional.empty();
        last = now;
        if (!reconcile.problem.isEmpty()) {
            last = Optional.empty();
            readBack = Optional.empty();
            notBefore = readAt + RETRY_DELAY.toNanos();
            if (!reconcile.problem.equals(problem)) {
                LOG.atWarn().log("could not write {}", reconcile.problem);
            }
        }
        problem = reconcile.problem;
        written = last;
    }

    /**
     * Whether the watch has seen no change. It covers only the first mutating configuration, so
     * further ones are always read.
     */
    private boolean isQuiet() {
        if (nanos.getAsLong() - quietAt < READ_INTERVAL.toNanos()) {
            return true;
        }
        quietAt = nanos.getAsLong();
        return cached != null
                && cached.parts.size() == 1
                && watch.filter(ChangeWatch::isQuiet).isPresent();
    }

    /** The newest version of each policy that can be read, in the order of their keys. */
    private static List<DataPlacementPolicy> readable(ClusterView view) {
        Map<String, DataPlacementPolicy> policies = new TreeMap<>();
        view.forEachPolicy(members -> policies.put(members.policy().key(), members.policy()));
        view.forEachPending(pending ->
                pending.policy().ifPresent(policy -> policies.put(policy.key(), policy)));
        return List.copyOf(policies.values());
    }

    private static Set<DataPlacementPolicy> readable(ClusterView view, String namespace) {
        Set<DataPlacementPolicy> policies = new HashSet<>();
        view.policies(namespace).forEach(members -> policies.add(members.policy()));
        view.pending(namespace).forEach(each -> each.policy().ifPresent(policies::add));
        return policies;
    }

    /**
     * One reconcile of all configurations. One that cannot be written does not keep the others
     * waiting.
     */
    private final class Reconcile {
        private final WebhookAccess access;
        private final Set<String> policies = new HashSet<>();
        private final Set<String> bundles = new HashSet<>();

        /** What went wrong first; empty when nothing did. */
        private String problem = "";

        private Reconcile(WebhookAccess access) {
            this.access = access;
        }

        private void run(List<DataPlacementPolicy> wanted) {
            Webhooks webhooks = new Webhooks(settings, access, wanted, drivers.used());
            // Holdfast and its kube-scheduler are one pod, so one user.
            boolean known =
                    attempt("the entries for bindings", WebhookConfigurations.this::learnUser);
            tryWrite(
                    "ValidatingWebhookConfiguration " + ValidatingEntries.NAME,
                    () -> validating.reconcile(webhooks, user));
            if (!known) {
                return;
            }
            if (cached == null
                    || !cached.access.equals(access)
                    || !cached.policies.equals(wanted)) {
                cached = new CachedEntries(access, wanted, webhooks.mutating(user));
            }
            List<ConfigurationPart> parts = cached.parts;
            for (int i = 0; i < parts.size(); i++) {
                ConfigurationPart part = parts.get(i);
                String name = name(i);
                if (tryWrite(
                        "MutatingWebhookConfiguration " + name,
                        () -> objects.reconcileMutating(name, part.entries()))) {
                    policies.addAll(part.policies());
                    if (i == 0) {
                        coverage.noteGuarded(wanted);
                    }
                }
            }
            // An entry of a surplus configuration may belong in one whose write has failed.
            if (problem.isEmpty()) {
                attempt("the entries for pods", () -> deleteFrom(parts.size()));
            }
        }

        private boolean tryWrite(String object, Supplier<Set<String>> write) {
            return attempt("the " + object, () -> bundles.addAll(write.get()));
        }

        private boolean attempt(String what, Runnable write) {
            try {
                write.run();
                return true;
            } catch (KubernetesClientException e) {
                // The API server may repeat what it was given.
                String cause =
                        access.path().isEmpty()
                                ? ApiErrors.of(e)
                                : ApiErrors.of(e).replace(access.path(), "/...");
                problem = problem.isEmpty() ? what + ": " + cause : problem;
                return false;
            }
        }
    }

    private void deleteFrom(int part) {
        int spare = part;
        // RBAC lets the leader read no configuration beyond these.
        while (spare < ConfigurationPart.MAX_CONFIGURATIONS
                && objects.deleteMutating(name(spare))) {
            spare++;
        }
    }

    private void learnUser() {
        if (user.isEmpty()) {
            user = objects.user();
        }
    }

    /**
     * The API server calls webhooks in the order of these names. Holdfast comes last, so that its
     * selectors see the labels that other webhooks add.
     */
    private static String name(int part) {
        return "zz-holdfast-pods" + (part == 0 ? "" : "-" + (part + 1));
    }
}
