package dev.holdfast.cluster.live;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.view.ClusterView;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The view of a running cluster. Nodes, PersistentVolumes, StorageClasses, policies and reports are
 * watched everywhere; pods, claims and StatefulSets in the namespaces that have a policy, are
 * protected, or have a database that others need, so that a cluster costs no more than its database
 * namespaces. Of every object only what rules read is kept. All events go through one queue to one
 * thread, which publishes the view in a volatile field: readers never wait.
 *
 * <p>A policy enters the view when the first lists of its namespace are in. Objects that cannot be
 * read are reported by {@link #refused} and leave what was known of them before in place.
 */
public final class LiveView implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LiveView.class);
    private static final Duration END = Duration.ofSeconds(5);

    private final LiveOptions options;
    private final ViewUpdater updater;
    private final ViewWatches watches;
    private final Thread thread;
    private final KubernetesClient impatient;
    private final ScheduledExecutorService prober = executor("holdfast-view-probe");
    private final ScheduledExecutorService looker = executor("holdfast-view-look");
    private final AtomicBoolean looking = new AtomicBoolean();
    private final ServedResources served;

    /** Whether the last look has shown that the API server answers, so that no probe must. */
    private final AtomicBoolean heard = new AtomicBoolean();

    private final AtomicLong restores = new AtomicLong();
    private volatile boolean startsOver;
    private volatile Optional<TreeWatch> requiredPods = Optional.empty();
    private long revision;

    /** Why the API server did not answer the last probe; the log has it once. */
    private @Nullable String unreachable;

    private LiveView(
            KubernetesClient client, LiveOptions options, FactMaker facts, ViewListener listener) {
        this.impatient = ClusterClient.impatient(client);
        this.options = options;
        this.served =
                new ServedResources(
                        impatient,
                        Stream.concat(
                                options.profiles().stream()
                                        .flatMap(profile -> profile.resources().stream()),
                                Stream.of(Kinds.REPORT)));
        this.updater = new ViewUpdater(client, options, facts, restores::get, listener);
        this.watches = updater.watches();
        this.thread = Thread.ofPlatform().name("holdfast-view").daemon().unstarted(updater);
    }

    private static ScheduledExecutorService executor(String name) {
        return Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name(name).daemon().factory());
    }

    /** Starts to watch; does not wait. The client stays the caller's. */
    public static LiveView start(
            KubernetesClient client, LiveOptions options, ViewListener listener) {
        return start(client, options, FactMaker.NONE, listener);
    }

    /** The same for a view that has what presets know. */
    static LiveView start(
            KubernetesClient client, LiveOptions options, FactMaker facts, ViewListener listener) {
        LiveView live = new LiveView(client, options, facts, listener);
        live.thread.start();
        if (options.command().isEmpty()) {
            var _ =
                    live.prober.scheduleWithFixedDelay(
                            live::probe, 0, options.probe().toMillis(), TimeUnit.MILLISECONDS);
        }
        return live;
    }

    /** From now on it also watches each namespace where a waiting pod has the label Required. */
    public void followRequiredPods(KubernetesClient client) {
        if (!options.watchesEveryPod()) {
            ListRequest waiting =
                    ListRequest.of(Kinds.POD, "")
                            .where("spec.nodeName=")
                            .labelled(
                                    Optional.of(
                                            WellKnown.LOCALITY
                                                    + " in (Required,required,REQUIRED)"));
            requiredPods =
                    Optional.of(
                            new TreeWatch(
                                    client,
                                    waiting,
                                    pod -> updater.sawRequiredPod(ObjectId.of(pod).namespace()),
                                    _ -> {}));
        }
    }

    ViewUpdater updater() {
        return updater;
    }

    /** The newest view; empty until {@link #notReady} is. */
    public ClusterView view() {
        return updater.view();
    }

    /**
     * Why the view is not complete yet; empty from when it first was, but while everything is
     * listed again after etcd was restored.
     */
    public Optional<String> notReady() {
        return startsOver
                ? Optional.of("etcd was restored, and everything is listed again")
                : Optional.ofNullable(updater.missing());
    }

    /**
     * How long the API server has not answered, or a resource that every rule needs could not be
     * watched: nodes, PersistentVolumes, StorageClasses and policies, and pods, claims and
     * StatefulSets of each namespace whose policies are in the view. Some seconds at most while
     * nothing is wrong.
     */
    public Duration silence() {
        return watches.health().silence();
    }

    /**
     * Why the view is not to be believed any more, a text that does not vary while the cause stays;
     * empty while {@link #silence} is below the limit.
     */
    public Optional<String> tooOld() {
        return Optional.ofNullable(watches.health().tooOld());
    }

    /**
     * Whether the policies of {@link #view} are to be believed, also if it is too old otherwise.
     */
    public boolean knowsPolicies() {
        return watches.health().knowsPolicies(watches.all());
    }

    /**
     * How many times etcd was restored from a backup. Whoever watches the API server beside this
     * view must list again then.
     */
    public long restores() {
        return restores.get();
    }

    /** What a pod may wait for. */
    public FreshCopies fresh() {
        return updater.fresh();
    }

    /** What presets read besides the view. */
    public OperatorObjects objects() {
        return updater.objects();
    }

    /** How each watched resource and each REST server is. */
    public List<SourceState> sources() {
        long answered = watches.health().answered();
        List<SourceState> states = new ArrayList<>(watches.copies().unknown());
        watches.all().forEach(source -> states.add(source.state(answered)));
        watches.rest().forEach(source -> states.add(SourceState.of(source)));
        return states;
    }

    /** The objects that cannot be read, policies above all, with all that is wrong with them. */
    public Map<ObjectId, List<Problem>> refused() {
        return updater.refused();
    }

    private void probe() {
        try {
            if (!heard.getAndSet(false) || looking.get()) {
                impatient.getKubernetesVersion();
                watches.health().answeredNow();
            }
            if (unreachable != null) {
                unreachable = null;
                LOG.atInfo().log("the API server answers");
            }
            if (looking.compareAndSet(false, true)) {
                looker.execute(this::look);
            }
        } catch (KubernetesClientException e) {
            String cause = ApiErrors.of(e);
            watches.health().unanswered(cause);
            if (!cause.equals(unreachable)) {
                unreachable = cause;
                LOG.atWarn()
                        .log(
                                "cannot reach the API server at {}: {}; trying again",
                                impatient.getMasterUrl(),
                                cause);
            }
        } catch (RuntimeException e) {
            LOG.atWarn().setCause(e).log("probe of the API server failed");
        }
    }

    /** What is slow or fails here keeps neither probes nor other resources waiting. */
    private void look() {
        try {
            lookAtRevision();
            served.look(this::isFailing, updater::tell);
            watches.all().forEach(source -> source.ask(impatient, ResourceWatch.LAST_ATTEMPT));
            requiredPods.ifPresent(TreeWatch::look);
        } catch (RuntimeException e) {
            LOG.atWarn().setCause(e).log("the discovery of storage systems failed");
        } finally {
            looking.set(false);
        }
    }

    /**
     * The revision of etcd, which all lists tell, only goes back when etcd is restored from a
     * backup. Watches that go on from what they saw before then miss what happens, and do not hear
     * of objects that the backup does not have.
     */
    private void lookAtRevision() {
        for (ResourceWatch source : watches.all()) {
            // Versions compare only within one resource: pods may have an etcd of their own.
            if (source.resource().equals(Kinds.NODE)) {
                revision = Math.max(revision, source.revision());
            }
        }
        long now;
        try {
            now =
                    Long.parseLong(
                            impatient
                                    .nodes()
                                    .list(new ListOptionsBuilder().withLimit(1L).build())
                                    .getMetadata()
                                    .getResourceVersion());
        } catch (KubernetesClientException | NumberFormatException e) {
            LOG.atDebug().setCause(e).log("the revision is unknown");
            return;
        }
        watches.health().answeredNow();
        heard.set(true);
        if (now < revision) {
            LOG.atWarn()
                    .addKeyValue("revision", now)
                    .addKeyValue("before", revision)
                    .log("etcd went back to an earlier state; everything is listed again");
            startsOver = true;
            restores.incrementAndGet();
            try {
                watches.all().forEach(ResourceWatch::startOver);
                requiredPods.ifPresent(TreeWatch::startOver);
            } finally {
                startsOver = false;
            }
        }
        revision = now;
    }

    private boolean isFailing(ApiResource resource) {
        return watches.all().stream()
                .anyMatch(source -> source.resource().equals(resource) && source.problem() != null);
    }

    /** Ends all watches; the last view stays. */
    @Override
    public void close() {
        prober.shutdownNow();
        looker.shutdownNow();
        requiredPods.ifPresent(TreeWatch::close);
        thread.interrupt();
        try {
            if (!thread.join(END)) {
                LOG.atWarn().log("the updater of the view did not end");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
