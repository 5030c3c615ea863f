package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ClusterClient;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which cluster is meant, and how to reach it. Its clients share one credential, so a plugin runs
 * again only when that has expired or is refused. Thread-safe.
 */
public final class Kubeconfig {
    private final KubeconfigContext context;
    private final ApiRoute route;
    private final Impersonation impersonation;
    private final CredentialCache credentials;

    private Kubeconfig(KubeconfigContext context, ProcessEnvironment environment)
            throws CommandFailed {
        this.context = context;
        this.route = ApiRoute.to(context.cluster(), environment);
        this.impersonation = Impersonation.of(context.user());
        this.credentials =
                new CredentialCache(
                        // Like kubectl, we send no credential without TLS.
                        route.server().isTls()
                                ? new KubeconfigUser(context, environment.clock())
                                : () -> Credential.NONE,
                        environment.clock());
    }

    /**
     * The cluster of a kubeconfig. No plugin runs yet.
     *
     * @param file empty: as kubectl finds it, or the cluster that this runs in
     * @param context empty: the current one
     * @throws CommandFailed when it has a mistake; with {@link ExitCode#USAGE} when there is none
     */
    public static Kubeconfig of(Optional<Path> file, Optional<String> context)
            throws CommandFailed {
        return of(file, context, ProcessEnvironment.ofProcess());
    }

    static Kubeconfig of(
            Optional<Path> file, Optional<String> context, ProcessEnvironment environment)
            throws CommandFailed {
        Optional<Kubeconfig> found = find(file, context, environment);
        if (found.isEmpty()) {
            throw missing(files(file, environment), environment);
        }
        return found.get();
    }

    /**
     * The same, for whoever can do without: empty when no cluster is asked for and none is current.
     *
     * @throws CommandFailed when there is a mistake
     */
    public static Optional<Kubeconfig> find(Optional<Path> file, Optional<String> context)
            throws CommandFailed {
        return file.isPresent() || context.isPresent()
                ? Optional.of(of(file, context))
                : find(file, context, ProcessEnvironment.ofProcess());
    }

    private static Optional<Kubeconfig> find(
            Optional<Path> file, Optional<String> context, ProcessEnvironment environment)
            throws CommandFailed {
        List<Path> files = files(file, environment);
        Optional<KubeconfigContext> found =
                files.isEmpty() ? Optional.empty() : KubeconfigContext.read(files, context);
        if (found.isEmpty() && file.isEmpty() && context.isEmpty()) {
            found = KubeconfigContext.ofPod(environment);
        }
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(new Kubeconfig(found.get(), environment));
    }

    /** Only a file that is named by an option must exist. */
    private static List<Path> files(Optional<Path> file, ProcessEnvironment environment) {
        return file.map(List::of)
                .orElseGet(() -> environment.kubeconfigs().stream().filter(Files::exists).toList());
    }

    private static CommandFailed missing(List<Path> files, ProcessEnvironment environment) {
        if (!files.isEmpty()) {
            return KubeconfigContext.mistake(
                    files, "has no current context; run: kubectl config use-context NAME");
        }
        String places =
                environment.kubeconfigs().stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(", "));
        String inPod =
                environment.variable("KUBERNETES_SERVICE_HOST").isEmpty()
                        ? ""
                        : ", or automountServiceAccountToken: true for this pod";
        return new CommandFailed(
                ExitCode.USAGE, "there is no kubeconfig at " + places + "; set KUBECONFIG" + inPod);
    }

    /** The namespace that the context names. A pod's own namespace is none. */
    public Optional<String> namespace() {
        return Optional.of(context.namespace())
                .filter(name -> !name.isEmpty() && !context.files().isEmpty());
    }

    /** The cluster's certificate authority, as PEM. */
    public Optional<String> authority() {
        return route.authority();
    }

    /**
     * The user's token, if the user has one.
     *
     * @throws CommandFailed when its file or its plugin fails
     */
    public Optional<String> token() throws CommandFailed {
        return credentials.await().token();
    }

    /**
     * A new client; the caller closes it.
     *
     * @throws CommandFailed when there is no credential
     */
    public KubernetesClient client() throws CommandFailed {
        return client(Config.DEFAULT_REQUEST_RETRY_BACKOFFLIMIT);
    }

    /** The same, with a limit on how often a failed request is tried again. */
    public KubernetesClient client(int retries) throws CommandFailed {
        // Outside of any request, whose time limit is too short to sign in.
        credentials.await();
        Config config = route.config();
        config.setRequestRetryBackoffLimit(retries);
        config.setNamespace(context.namespace().isEmpty() ? null : context.namespace());
        Authentication authentication = new Authentication(credentials);
        KubernetesClient client =
                ClusterClient.of(
                        config,
                        connections -> {
                            route.configure(connections);
                            authentication.startFrom(connections.getSslOptions());
                        },
                        requests ->
                                requests.addOrReplaceInterceptor(
                                                TokenRefreshInterceptor.NAME, authentication)
                                        .addOrReplaceInterceptor("AS", impersonation));
        authentication.serve(client);
        return client;
    }

    /** Says which cluster failed, on which way, and what to check. */
    public CommandFailed unavailable(KubernetesClientException failure) {
        return new CommandFailed(
                ExitCode.UNAVAILABLE,
                "the cluster at "
                        + route
                        + " cannot be read: "
                        + ApiErrors.of(failure)
                        + advice(failure));
    }

    private String advice(KubernetesClientException failure) {
        if (failure.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            return "; sign in again, or check the credential of " + context.user().where();
        }
        if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(CertificateException.class::isInstance)) {
            return "; check certificate-authority and tls-server-name of "
                    + context.cluster().where();
        }
        return failure.getCode() > 0
                ? ""
                : route.proxy().map(via -> "; check " + via.source()).orElse("");
    }
}
