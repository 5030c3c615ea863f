package dev.holdfast.app.config;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.extender.FailurePolicy;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.ServiceAccount;
import dev.holdfast.serving.ListenAt;
import dev.holdfast.serving.ListenerLimits;
import dev.holdfast.view.Schedulers;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The API server's webhooks.
 *
 * @param listen with certificates of our own authority where it has no {@code tls}
 * @param failurePolicy what happens to pods of policies with {@code Enforce} while no instance
 *     answers; those of others are always created
 * @param schedulerName what members get instead of {@code replaceSchedulers}; empty leaves it
 * @param schedulerAliases further names that it serves
 * @param replaceSchedulers those of {@link Schedulers#of} when absent
 * @param schedulerLease the Lease of that scheduler, in the instance's namespace
 * @param service how the API server reaches the webhooks, in the instance's namespace
 * @param url how it reaches them instead, where it is not in the cluster's network
 * @param caBundle the authority of the certificate in {@code listen.tls}
 * @param operators service accounts that are operators of all policies
 * @param refuseDescheduling whether the descheduler is also refused useless evictions of pods under
 *     {@code Warn} and {@code Preferred}
 * @param schedulerConfig the KubeSchedulerConfiguration of the scheduler {@code schedulerName}
 */
public record AdmissionConfig(
        ListenConfig listen,
        LimitsConfig limits,
        @Schema.Default("\"Fail\"") FailurePolicy failurePolicy,
        @Schema.Default('"' + SCHEDULER_NAME + '"') String schedulerName,
        @Schema.Size(max = Configuration.UNBOUNDED) List<String> schedulerAliases,
        @Schema.Size(max = Configuration.UNBOUNDED) Optional<List<String>> replaceSchedulers,
        Optional<String> schedulerLease,
        Service service,
        Optional<HookUrl> url,
        Optional<Path> caBundle,
        @Schema.Size(max = Configuration.UNBOUNDED) List<Operator> operators,
        @Schema.Default("true") boolean refuseDescheduling,
        Optional<Path> schedulerConfig) {
    /** The default name of the Service. Certificates have it also where no webhooks are served. */
    public static final String SERVICE_NAME = "holdfast";

    /** The default name of Holdfast's own kube-scheduler. */
    public static final String SCHEDULER_NAME = "holdfast-scheduler";

    /** Two objects of 3 MiB, and what is around them. */
    private static final int BODY_BYTES = 7 * 1024 * 1024;

    /** Below the timeout of the webhooks. */
    private static final Duration DEADLINE = Duration.ofSeconds(4);

    /** Bindings and evictions mostly wait for the API server. */
    private static final int THREADS = 32;

    private static final int WAITING = 512;

    public AdmissionConfig {
        replaceSchedulers = replaceSchedulers.map(List::copyOf);
        operators = List.copyOf(operators);
        schedulerAliases = List.copyOf(schedulerAliases);
        if (schedulerAliases.contains(Schedulers.DEFAULT)) {
            throw new IllegalArgumentException(
                    "schedulerAliases has "
                            + Schedulers.DEFAULT
                            + ", which the cluster's own kube-scheduler serves; remove it");
        }
        if (caBundle.isPresent() && listen.tls().isEmpty()) {
            throw new IllegalArgumentException("caBundle goes with listen.tls only");
        }
    }

    /** A Service by its name. */
    public record Service(
            @Schema.Default('"' + SERVICE_NAME + '"') String name,
            @Schema.Range(min = 1, max = 65535) @Schema.Default("443") int port) {}

    /** A service account. */
    public record Operator(@Schema.Required String namespace, @Schema.Required String name) {}

    /** Kubernetes takes https without a query or a fragment only; the webhooks add their path. */
    public record HookUrl(URI uri) {
        public HookUrl {
            if (!"https".equals(uri.getScheme())
                    || uri.getHost() == null
                    || uri.getRawQuery() != null
                    || uri.getRawFragment() != null) {
                throw new IllegalArgumentException("must be https://HOST:PORT, not " + uri);
            }
        }
    }

    /** The address, with the defaults. */
    public ListenAt listenAt() {
        return listen.orElse("0.0.0.0", 10250);
    }

    /** The limits, with the defaults. */
    public ListenerLimits listenerLimits() {
        return limits.orElse(
                new ListenerLimits(
                        BODY_BYTES,
                        ListenerLimits.DEFAULT.inFlight(),
                        ListenerLimits.DEFAULT.connections(),
                        ListenerLimits.DEFAULT.bodyTime(),
                        ListenerLimits.DEFAULT.firstRequest(),
                        ListenerLimits.DEFAULT.idle(),
                        DEADLINE,
                        THREADS,
                        WAITING));
    }

    /**
     * Reads whether {@link #schedulerConfig} has the profile for bin packing. A pod that named a
     * missing profile would stay Pending, so a file that cannot be read has none.
     */
    public boolean hasBinPackingProfile() {
        try {
            return schedulerConfig.isPresent()
                    && ConfigurationFile.tree(schedulerConfig.get()) instanceof Map<?, ?> tree
                    && Field.root(tree).at("profiles").items().stream()
                            .anyMatch(profile ->
                                    profile.at("schedulerName")
                                            .text()
                                            .equals(schedulerName + Schedulers.BIN_PACKING));
        } catch (InvalidConfiguration | MalformedObjectException _) {
            return false;
        }
    }

    /** The user names by which the API server knows the operators. */
    public Set<String> operatorUsers() {
        return operators.stream()
                .map(operator -> ServiceAccount.user(operator.namespace(), operator.name()))
                .collect(Collectors.toUnmodifiableSet());
    }
}
