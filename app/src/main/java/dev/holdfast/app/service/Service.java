package dev.holdfast.app.service;

import dev.holdfast.app.ask.AnswerEndpoints;
import dev.holdfast.app.ask.Reviews;
import dev.holdfast.app.config.Configuration;
import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.app.exit.ExitCode;
import dev.holdfast.app.page.Access;
import dev.holdfast.app.page.Answers;
import dev.holdfast.app.page.LocalAccess;
import dev.holdfast.app.page.Pages;
import dev.holdfast.app.page.ReviewEndpoint;
import dev.holdfast.app.page.Snapshot;
import dev.holdfast.app.page.TokenAccess;
import dev.holdfast.cluster.live.ClusterClient;
import dev.holdfast.cluster.storage.Profiles;
import dev.holdfast.dryrun.preset.Presets;
import dev.holdfast.eviction.Eviction;
import dev.holdfast.extender.Extender;
import dev.holdfast.serving.Endpoint;
import dev.holdfast.serving.Limits;
import dev.holdfast.serving.ListenAt;
import dev.holdfast.serving.Shell;
import dev.holdfast.view.ViewState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running service: everything that {@code serve} starts, wired together. */
public final class Service implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Service.class);

    /** How old the page's answers may be. */
    private static final Duration FRESH = Duration.ofSeconds(5);

    private final Configuration configuration;
    private final Shell shell;
    private final ClusterSource source;
    private final PolicyCensus census;
    private final WarmUp warmUp;
    private final SamplingWatch sampling;
    private final OldGeneration old;
    private final int extenderPort;
    private final Optional<Integer> admissionPort;
    private final Optional<Integer> pagePort;
    private final Snapshot.Source clusters;
    private final int probesPort;

    private final Optional<Guarding> guarding;

    private Service(Configuration configuration, Shell shell, ClusterSource source, int probesPort)
            throws Shell.OpenFailed {
        this.configuration = configuration;
        this.shell = shell;
        this.source = source;
        this.probesPort = probesPort;
        this.guarding =
                configuration
                        .admission()
                        .flatMap(_ -> source.client())
                        .map(client -> new Guarding(source, client, configuration));
        Extender extender =
                new Extender(
                        guarding.<Supplier<ViewState>>map(guard -> guard::withRecentBindings)
                                .orElse(source::state),
                        ExtenderEndpoints::decide,
                        (view, victims) -> Eviction.mayPreempt(view, victims, Instant.now()),
                        configuration.extender().failurePolicy());
        this.sampling = SamplingWatch.start(source.events(), shell.registry());
        List<Endpoint> endpoints = ExtenderEndpoints.of(extender, sampling::saw, shell.registry());
        this.extenderPort =
                shell.openCalls(
                        extenderAddress(),
                        configuration.extender().limits(),
                        "extender",
                        endpoints);
        this.admissionPort =
                configuration.admission().isPresent()
                        ? Optional.of(openAdmission(configuration.admission().get()))
                        : Optional.empty();
        this.clusters = new ServedClusters(source);
        this.pagePort =
                configuration.dryRun().isPresent()
                        ? Optional.of(openPage(configuration.dryRun().get()))
                        : Optional.empty();
        this.census = PolicyCensus.start(source::state, shell.registry());
        this.warmUp =
                WarmUp.start(configuration.warmUp(), source::state, shell, rehearsals(extender));
        this.old = OldGeneration.watch();
        shell.health().require("view", source::notReady);
        shell.health().require("warm-up", warmUp::notReady);
    }

    private List<WarmUp.Rehearsal> rehearsals(Extender extender) {
        List<WarmUp.Rehearsal> all = new ArrayList<>(ExtenderEndpoints.rehearsing(extender));
        configuration
                .admission()
                .ifPresent(_ ->
                        all.addAll(
                                AdmissionEndpoints.rehearsing(
                                        source::state, source::schedulers, guarding)));
        return all;
    }

    private int openAdmission(Configuration.Admission admission) throws Shell.OpenFailed {
        ListenAt listen = admission.listen();
        boolean own = listen.tls().isEmpty();
        return shell.openCalls(
                own ? managed(listen, false) : listen,
                admission.limits(),
                AdmissionEndpoints.SERVICE,
                AdmissionEndpoints.of(source::state, source::schedulers, guarding),
                own
                        ? source.certificates().orElseThrow().hookKey()::open
                        : UnaryOperator.identity());
    }

    private int openPage(Configuration.DryRun dryRun) throws Shell.OpenFailed {
        ListenAt listen = dryRun.isManaged() ? managed(dryRun.listen(), false) : dryRun.listen();
        Access access =
                source.client()
                        .<Access>map(client ->
                                new TokenAccess(
                                        ClusterClient.impatient(client),
                                        listen.tls().isPresent(),
                                        cookieKey()))
                        .orElseGet(LocalAccess::new);
        List<Endpoint> endpoints =
                new ArrayList<>(Pages.of(access, new Answers(clusters, FRESH, System::nanoTime)));
        endpoints.add(
                ReviewEndpoint.of(
                        access,
                        clusters,
                        new Reviews(
                                Profiles.with(configuration.source().profiles()),
                                Presets.builtIn())));
        endpoints.addAll(AnswerEndpoints.of(access, clusters));
        try {
            return shell.openCalls(listen, dryRun.limits(), Pages.SERVICE, endpoints);
        } catch (Shell.OpenFailed e) {
            if (!listen.equals(Configuration.DryRun.DEFAULT.listen())) {
                throw e;
            }
            // A script that starts several instances may set only the other ports.
            LOG.warn("{}; the page takes a free port", e.getMessage());
            ListenAt free = new ListenAt(listen.host(), 0, listen.tls());
            return shell.openCalls(free, dryRun.limits(), Pages.SERVICE, endpoints);
        }
    }

    /** Without an authority this instance is the only one that knows who signed in. */
    private Supplier<String> cookieKey() {
        String own = UUID.randomUUID().toString().replace("-", "");
        return () ->
                source.certificates()
                        .flatMap(tls -> tls.secretFor("cookies of the page"))
                        .orElse(own);
    }

    private ListenAt extenderAddress() {
        ListenAt listen = configuration.extender().listen();
        return configuration.certificates().extender() ? managed(listen, true) : listen;
    }

    /** The same address with certificates of our own authority. */
    private ListenAt managed(ListenAt listen, boolean ofClients) {
        ManagedTls.Listener tls = source.certificates().orElseThrow().listener(ofClients);
        shell.health().require("authority", tls::notReady);
        return new ListenAt(listen.host(), listen.port(), Optional.of(tls));
    }

    /**
     * Starts everything; returns when the listeners are open, ready or not. Until then {@code
     * /readyz} says that the service starts.
     *
     * @throws CommandFailed when an address is taken, or a file cannot be read
     */
    public static Service start(Configuration configuration) throws CommandFailed {
        Shell shell = new Shell();
        configuration.extender().doubt().ifPresent(LOG::warn);
        try {
            shell.health().require("start", () -> Optional.of("the service starts"));
            int probes = shell.openProbes(configuration.probes(), Limits.DEFAULT);
            ClusterSource source = ClusterSource.open(configuration, shell.registry());
            Service service = opened(configuration, shell, source, probes);
            shell.health().require("start", Optional::empty);
            LOG.atInfo()
                    .addKeyValue("extender", service.extenderPort)
                    .addKeyValue("admission", service.admissionPort.orElse(0))
                    .addKeyValue("page", service.pagePort.orElse(0))
                    .addKeyValue("probes", service.probesPort)
                    .log("listening");
            return service;
        } catch (Shell.OpenFailed e) {
            shell.close();
            throw CommandFailed.because(ExitCode.UNAVAILABLE, e);
        } catch (CommandFailed | RuntimeException e) {
            shell.close();
            throw e;
        }
    }

    private static Service opened(
            Configuration configuration, Shell shell, ClusterSource source, int probes)
            throws Shell.OpenFailed {
        try {
            return new Service(configuration, shell, source, probes);
        } catch (Shell.OpenFailed | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    /** The extender's port. */
    public int extenderPort() {
        return extenderPort;
    }

    /** The port of the API server's hooks; empty when none are served. */
    public Optional<Integer> admissionPort() {
        return admissionPort;
    }

    /** The port of the page and the dry-run API; empty when they are not served. */
    public Optional<Integer> pagePort() {
        return pagePort;
    }

    /** The cluster as the page shows it. */
    public Snapshot.Source clusters() {
        return clusters;
    }

    /** The port of probes and metrics. */
    public int probesPort() {
        return probesPort;
    }

    /** Why the service is not ready, by what it waits for; empty when it is. */
    public Map<String, String> notReady() {
        return shell.health().reasons();
    }

    /** The cluster as far as the service knows it now. */
    public ViewState state() {
        return source.state();
    }

    /** Ends gracefully: not ready at once, requests that have begun are finished. */
    public void drain() {
        stopChores();
        shell.drain(configuration.drain().grace(), configuration.drain().limit());
        source.close();
    }

    @Override
    public void close() {
        stopChores();
        shell.close();
        source.close();
    }

    private void stopChores() {
        warmUp.close();
        census.close();
        sampling.close();
        old.close();
        guarding.ifPresent(Guarding::close);
    }
}
