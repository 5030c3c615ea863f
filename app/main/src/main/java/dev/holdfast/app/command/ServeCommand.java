package dev.holdfast.app.command;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.holdfast.app.config.Configuration;
import dev.holdfast.app.config.ConfigurationFile;
import dev.holdfast.app.config.ConfigurationKeys;
import dev.holdfast.app.config.InvalidConfiguration;
import dev.holdfast.app.service.Service;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.serving.log.LogQueue;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code holdfast serve}. */
@Command(
        name = "serve",
        header = "Run the extender, the webhooks and the controller",
        description = "Serves kube-scheduler's calls, on a cluster or on a dump of one.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  holdfast serve --kubeconfig ~/.kube/config",
            "  holdfast serve --state cluster.yaml"
        },
        mixinStandardHelpOptions = true)
public final class ServeCommand implements Callable<Integer> {
    private static final long LEAST_FILES = 256;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "a YAML configuration file; options override it")
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--state",
            paramLabel = "FILE|DIR",
            description = "serve on a dump instead of an API server; may be repeated")
    private List<Path> state = new ArrayList<>();

    @Option(
            names = "--profile",
            paramLabel = "FILE",
            description =
                    "a profile for a storage system that Holdfast does not know. Overrides source.profiles; may be repeated")
    private List<Path> profiles = new ArrayList<>();

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = "the kubeconfig to use")
    private Optional<Path> kubeconfig = Optional.empty();

    @Option(
            names = "--extender-port",
            paramLabel = "PORT",
            description = "port for kube-scheduler (default 9446)")
    private Optional<Integer> extenderPort = Optional.empty();

    @Option(
            names = "--probes-port",
            paramLabel = "PORT",
            description =
                    "port of the probes. It also serves metrics if it listens on loopback (default 9440)")
    private Optional<Integer> probesPort = Optional.empty();

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT",
            description =
                    "port that serves metrics over TLS to callers with a token (default 9444; off when listening on loopback)")
    private Optional<Integer> metricsPort = Optional.empty();

    @Option(
            names = "--anonymous-metrics",
            description = "serve metrics without a token, on the port of the probes")
    private boolean anonymousMetrics;

    @Option(
            names = "--page-port",
            paramLabel = "PORT",
            description = "port of the web UI (default 9445)")
    private Optional<Integer> pagePort = Optional.empty();

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "the address to listen on, for all ports except the web UI's")
    private Optional<String> host = Optional.empty();

    @Override
    public Integer call() throws CommandFailed {
        return serve(settings(), Service::start);
    }

    /** Starts a service, and returns once its listeners are open. */
    interface Starter {
        Service start(Configuration configuration) throws CommandFailed;
    }

    /** Serves until the process is told to end; then drains. */
    static int serve(ConfigurationKeys settings, Starter starter) throws CommandFailed {
        Configuration configuration;
        try {
            configuration = settings.configuration();
        } catch (IllegalArgumentException e) {
            // The file was checked alone, so a flag is wrong.
            throw CommandFailed.because(ExitCode.USAGE, e);
        }
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                && system.getMaxFileDescriptorCount() < LEAST_FILES) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    "only %d files and connections may be open, and %d are needed; raise ulimit -n"
                            .formatted(system.getMaxFileDescriptorCount(), LEAST_FILES));
        }
        Service service = starter.start(configuration);
        CountDownLatch ended = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(
                        Thread.ofPlatform()
                                .unstarted(() -> {
                                    service.drain();
                                    LogQueue.end();
                                    ended.countDown();
                                }));
        try {
            ended.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.OK;
    }

    /** The keys of the file, and those of the flags over them. */
    ConfigurationKeys settings() throws CommandFailed {
        ConfigurationKeys settings;
        try {
            settings =
                    config.isPresent()
                            ? ConfigurationFile.settings(config.get())
                            : ConfigurationKeys.NONE;
        } catch (InvalidConfiguration e) {
            throw e.asFailure();
        }
        Map<String, Optional<?>> flags = new LinkedHashMap<>();
        flags.put("source.state", names(state));
        flags.put("source.profiles", names(profiles));
        flags.put("source.kubeconfig", kubeconfig.map(Path::toString));
        flags.put("extender.listen.host", host);
        flags.put("extender.listen.port", extenderPort);
        flags.put("probes.host", host);
        flags.put("probes.port", probesPort);
        flags.put("metrics.port", metricsPort);
        flags.put("metrics.anonymous", anonymousMetrics ? Optional.of(true) : Optional.empty());
        flags.put("dryRun.listen.port", pagePort);
        // A flag does not turn the webhooks on.
        if (settings.get("admission").isPresent()) {
            flags.put("admission.listen.host", host);
        }
        for (Map.Entry<String, Optional<?>> flag : flags.entrySet()) {
            if (flag.getValue().isPresent()) {
                settings = settings.with(flag.getKey(), flag.getValue().get());
            }
        }
        return settings;
    }

    private static Optional<List<String>> names(List<Path> files) {
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(files.stream().map(Path::toString).toList());
    }
}
