package dev.holdfast.app.ask;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.config.Kubeconfig;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.serving.ListenAt;
import dev.holdfast.web.api.AnswerEndpoints;
import dev.holdfast.web.api.ApiVersion;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The option {@code --server}, with which a command sends its question to a running Holdfast and
 * prints the reply. The user then needs no permission to list the cluster.
 */
final class ServerOptions {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Option(
            names = "--server",
            paramLabel = "URL",
            description =
                    "query this Holdfast instead of the cluster. The URL needs https://, except on this machine, as in http://localhost:9445")
    private Optional<URI> server = Optional.empty();

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "a file with a Kubernetes token for --server (default: the kubeconfig's token)")
    private Optional<Path> tokenFile = Optional.empty();

    @Option(
            names = "--certificate-authority",
            paramLabel = "FILE",
            description = "also trust the CA in this PEM file for --server")
    private Optional<Path> authority = Optional.empty();

    /** Returns whether {@code --server} was given. */
    boolean isAsked() {
        return server.isPresent();
    }

    /**
     * Prints what the server answers, and returns its exit code.
     *
     * @throws CommandFailed when it has no answer
     */
    int ask(
            ClusterOptions source,
            List<Path> files,
            String path,
            Map<String, String> query,
            OutputOptions output,
            PrintWriter out)
            throws CommandFailed {
        HttpResponse<String> answer =
                answer(
                        source,
                        files,
                        path
                                + "?"
                                + encoded(query)
                                + (output.coloured() ? "&color=true" : "")
                                + (output.isVerbose() ? "&verbose=true" : ""),
                        request -> request.header("Accept", output.format().mediaType()));
        try {
            int exitCode =
                    Integer.parseInt(String.valueOf(answer.header(AnswerEndpoints.EXIT_CODE)));
            out.print(answer.body());
            out.flush();
            return exitCode;
        } catch (NumberFormatException _) {
            throw noResult();
        }
    }

    /**
     * Posts a document, and returns the server's answer.
     *
     * @param answers reads the parsed body; returns empty if it is not an answer
     * @throws CommandFailed when it has no answer
     */
    <R> R ask(
            ClusterOptions source,
            String path,
            Map<String, String> query,
            Map<String, Object> document,
            Function<Object, Optional<R>> answers)
            throws CommandFailed {
        HttpResponse<String> answer =
                answer(
                        source,
                        List.of(),
                        path + "?" + encoded(query),
                        request ->
                                request.post(
                                        "application/json", OutputFormat.json.write(document)));
        try {
            return Optional.ofNullable(new JsonMapper().readValue(answer.body(), Object.class))
                    .flatMap(answers)
                    .orElseThrow(this::noResult);
        } catch (JacksonException _) {
            throw noResult();
        }
    }

    private static String encoded(Map<String, String> query) {
        return query.entrySet().stream()
                .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    private CommandFailed noResult() {
        return new CommandFailed(
                ExitCode.DATA, server.orElseThrow() + " has sent no result of Holdfast");
    }

    /** Sends a request, and returns a successful response. */
    private HttpResponse<String> answer(
            ClusterOptions source,
            List<Path> files,
            String path,
            UnaryOperator<HttpRequest.Builder> asking)
            throws CommandFailed {
        source.checkForServer(files);
        URI url = server.orElseThrow();
        try (KubernetesClient client = ClusterClient.of(config(url, source))) {
            HttpClient http = client.getHttpClient();
            HttpRequest request =
                    asking.apply(
                                    http.newHttpRequestBuilder()
                                            .uri(url.toString().replaceFirst("/+$", "") + path))
                            .build();
            HttpResponse<String> answer =
                    http.sendAsync(request, String.class).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            if (!answer.isSuccessful()) {
                throw refused(url, answer);
            }
            @Nullable String version = answer.header(ApiVersion.HEADER);
            if (!ApiVersion.OWN.equals(version)) {
                throw new CommandFailed(
                        ExitCode.DATA,
                        "%s runs %s, and this command is %s; use the command of that version, or ask without --server"
                                .formatted(
                                        url,
                                        version == null
                                                ? "Holdfast 0.11.0 or older, or another program"
                                                : "Holdfast " + Printable.escape(version),
                                        ApiVersion.OWN));
            }
            return answer;
        } catch (KubernetesClientException e) {
            throw new CommandFailed(
                    ExitCode.DATA, "a certificate cannot be read: " + ApiErrors.of(e));
        } catch (ExecutionException e) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE, url + " cannot be asked: " + ApiErrors.of(e));
        } catch (TimeoutException _) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    url + " did not answer within " + LIMIT.toSeconds() + " seconds");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.UNAVAILABLE, url + " was interrupted");
        }
    }

    /**
     * Returns the client's configuration. The kubeconfig's token and authority are used unless
     * options give others.
     */
    private Config config(URI url, ClusterOptions source) throws CommandFailed {
        boolean local = url.getHost() != null && ListenAt.isLoopback(url.getHost());
        if (!"https".equals(url.getScheme()) && !(local && "http".equals(url.getScheme()))) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--server must begin with https://, so that nobody reads your token on its way;"
                            + " http:// is for this machine, as with kubectl port-forward");
        }
        Config config = Config.empty();
        config.setMasterUrl(url.toString());
        config.setRequestRetryBackoffLimit(0);
        if (authority.isPresent()) {
            config.setCaCertData(read(authority.get()));
        } else if ("https".equals(url.getScheme())) {
            source.kubeconfig().flatMap(Kubeconfig::authority).ifPresent(config::setCaCertData);
        }
        if (tokenFile.isPresent()) {
            config.setOauthToken(read(tokenFile.get()).strip());
        } else {
            Optional<Kubeconfig> kubeconfig = source.kubeconfig();
            if (kubeconfig.isPresent()) {
                kubeconfig.get().token().ifPresent(config::setOauthToken);
            }
        }
        return config;
    }

    private static String read(Path file) throws CommandFailed {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.DATA, file + " cannot be read: " + e);
        }
    }

    private static CommandFailed refused(URI url, HttpResponse<String> answer) {
        String message;
        try {
            message = new JsonMapper().readTree(answer.body()).path("message").asString("");
        } catch (JacksonException _) {
            message =
                    answer.code() == HttpURLConnection.HTTP_UNAUTHORIZED
                            ? "the token is missing or wrong"
                            : "it may be older than this command";
        }
        return new CommandFailed(
                answer.code() >= HttpURLConnection.HTTP_INTERNAL_ERROR
                        ? ExitCode.UNAVAILABLE
                        : ExitCode.DATA,
                url
                        + " answered "
                        + answer.code()
                        + ": "
                        + message
                        + (answer.code() == HttpURLConnection.HTTP_UNAUTHORIZED
                                ? "; give one with --token-file FILE"
                                : ""));
    }
}
