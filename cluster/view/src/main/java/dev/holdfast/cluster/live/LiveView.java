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
 * The scheduler extender and the webhooks must answer at once, without asking the API server. They
 * read a view, an immutable snapshot of the cluster, which this class keeps current by watches. It
 * also probes the API server, so that callers can tell when the view is too old.
 *
 * <p>Nodes, PersistentVolumes, StorageClasses, policies and reports are watched everywhere. Pods,
 * claims and StatefulSets are watched in the namespaces that have a policy, are protected, place
 * pods beside their volumes, or have a database that others need. So a cluster costs no more than
 * those namespaces. Of every object only what rules read is kept. All events go through one queue
 * to one thread, which publishes the view in a volatile field: readers never wait.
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

    /** A client that does not retry failed requests, since the probe repeats them anyway. */
    private final KubernetesClient impatient;

    private final ScheduledExecutorService prober = executor("holdfast-view-probe");
    private final ScheduledExecutorService looker = executor("holdfast-view-look");
    private final AtomicBoolean looking = new AtomicBoolean();
    private final ServedResources served;

    /**
     * Whether the last {@link #look} got an answer from the API server, so that the next probe
     * needs no request.
     */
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
                                        .flatMap(profile ->
                                                Stream.concat(
                                                        profile.resources().stream(),
                                                        profile.settings().stream())),
                                Stream.of(Kinds.REPORT)));
        this.updater = new ViewUpdater(client, options, facts, restores::get, listener);
        this.watches = updater.watches();
        this.thread = Thread.ofPlatform().name("holdfast-view").daemon().unstarted(updater);
    }

    private static ScheduledExecutorService executor(String name) {
        return Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name(name).daemon().factory());
    }

    /** Starts to watch, without waiting. The caller remains responsible for closing the client. */
    public static LiveView start(
            KubernetesClient client, LiveOptions options, ViewListener listener) {
        return start(client, options, FactMaker.NONE, listener);
    }

    /** Starts to watch, and keeps the database facts from {@code facts} in the view. */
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

    /**
     * From now on, also watches each namespace in which an unscheduled pod has the locality label
     * {@code Required}.
     */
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

    /** Returns the newest view. It is incomplete while {@link #notReady} gives a reason. */
    public ClusterView view() {
        return updater.view();
    }

    /**
     * Returns why the view is not complete yet. Once it was complete, the result is empty, except
     * while everything is listed again after a restore of etcd.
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
     * Returns why the view is too old to believe, in a text that stays the same while the cause
     * does. Empty while {@link #silence} is below {@link LiveOptions#lostAfter}.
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

    /**
     * Returns what lets a pod's scheduling wait for the newest data about the copies of its
     * volumes.
     */
    public FreshCopies fresh() {
        return updater.fresh();
    }

    /** Returns the objects that presets read besides the view, such as operators' resources. */
    public OperatorObjects objects() {
        return updater.objects();
    }

    /** Returns the health of each watched resource and each REST server. */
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

    /** Checks that the API server answers, and starts a {@link #look} unless one is running. */
    private void probe() {
        try {
            // Only whether the request succeeds matters. It is skipped if the last look has ended
            // with an answer.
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

    /**
     * Checks for a restore of etcd, for new or removed resources, and for broken watches. It has
     * its own thread, so that a slow or failed request here delays no probe and no watch.
     */
    private void look() {
        try {
            lookAtRevision();
            served.look(this::isFailing, updater::tell);
            // Find out why any watch is down, and restart those that do not come back.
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
