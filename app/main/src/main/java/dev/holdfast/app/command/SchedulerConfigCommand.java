package dev.holdfast.app.command;

import dev.holdfast.app.config.Configuration;
import dev.holdfast.app.config.ConfigurationFile;
import dev.holdfast.app.config.ExtenderConfig;
import dev.holdfast.app.config.InvalidConfiguration;
import dev.holdfast.app.status.InstalledHoldfast;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.config.Kubeconfig;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code holdfast scheduler-config}. */
@Command(
        name = "scheduler-config",
        header = "Print a configuration for kube-scheduler",
        description =
                "Prints a KubeSchedulerConfiguration that calls Holdfast. With --distribution, the file is for the cluster's own kube-scheduler, and is made from the installed chart. Otherwise it is for a second scheduler.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  holdfast scheduler-config --distribution kubeadm  # holds a private key",
            "  holdfast scheduler-config > second-scheduler.yaml"
        },
        mixinStandardHelpOptions = true)
public final class SchedulerConfigCommand implements Callable<Integer> {
    private static final String PLAIN_URL = "http://127.0.0.1:9446/extender";

    /** The other options say what {@code --distribution} reads from the installation. */
    private static final Set<String> WITH_DISTRIBUTION =
            Set.of(
                    "--distribution",
                    "--kubeconfig",
                    "--context",
                    "--namespace",
                    "--url",
                    "--scheduler-kubeconfig",
                    "--no-leader-elect");

    @Spec private CommandSpec spec;

    @Option(
            names = "--distribution",
            paramLabel = "NAME",
            description =
                    "kubeadm (also for kind), k3s, rke2 or talos: print the whole file for the cluster's own kube-scheduler")
    private Optional<Distribution> distribution = Optional.empty();

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description =
                    "with --distribution: the cluster of this file (default: as kubectl finds it)")
    private Optional<Path> cluster = Optional.empty();

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "with --distribution: the cluster of this context")
    private Optional<String> context = Optional.empty();

    @Option(
            names = "--existing",
            description = "print only the part to add to an existing kube-scheduler configuration")
    private boolean existing;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "the configuration file of holdfast serve. Its deadline sets kube-scheduler's timeout")
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--url",
            defaultValue = PLAIN_URL,
            description = "the URL of Holdfast's extender (default: ${DEFAULT-VALUE})")
    private String url = "";

    @Option(
            names = "--name",
            defaultValue = "holdfast-scheduler",
            description = "the scheduler's name (default: ${DEFAULT-VALUE})")
    private String name = "";

    @Option(
            names = {"-n", "--namespace"},
            defaultValue = "holdfast",
            description =
                    "the namespace of Holdfast and of the scheduler's Lease (default: ${DEFAULT-VALUE})")
    private String namespace = "";

    @Option(
            names = "--scheduler-kubeconfig",
            description = "the path of kube-scheduler's kubeconfig (default: its service account)")
    private Optional<String> kubeconfig = Optional.empty();

    @Option(
            names = "--ca-file",
            description = "the CA file for an https --url, as a path that kube-scheduler can read")
    private Optional<String> caFile = Optional.empty();

    @Option(names = "--cert-file", description = "client certificate of kube-scheduler")
    private Optional<String> certFile = Optional.empty();

    @Option(names = "--key-file", description = "the key of that client certificate")
    private Optional<String> keyFile = Optional.empty();

    @Option(
            names = "--server-name",
            description = "the name in Holdfast's certificate, if an https --url has an IP address")
    private Optional<String> serverName = Optional.empty();

    @Option(
            names = "--no-leader-elect",
            negatable = true,
            description =
                    "turn off leader election; do this only if you run one copy of this scheduler")
    private boolean noLeaderElect;

    @Option(
            names = "--ignorable",
            description =
                    "let kube-scheduler place database pods without Holdfast while Holdfast is down (use with failurePolicy: Ignore)")
    private boolean ignorable;

    @Override
    public Integer call() throws CommandFailed {
        String text = distribution.isPresent() ? installed(distribution.get()) : fromOptions();
        PrintWriter out = spec.commandLine().getOut();
        out.print(text);
        out.flush();
        return ExitCode.OK;
    }

    private String installed(Distribution kind) throws CommandFailed {
        ParseResult given = spec.commandLine().getParseResult();
        for (OptionSpec option : given.matchedOptions()) {
            if (!WITH_DISTRIBUTION.contains(option.longestName())) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        option.longestName()
                                + " does not go with --distribution, which reads the installation; leave one out");
            }
        }
        if (given.hasMatchedOption("--url") && !url.startsWith("https://")) {
            throw new CommandFailed(ExitCode.USAGE, "--distribution needs an https --url, or none");
        }
        Kubeconfig api = Kubeconfig.of(cluster, context);
        try (KubernetesClient reader = api.client(1)) {
            InstalledHoldfast holdfast =
                    InstalledHoldfast.find(
                            reader,
                            Optional.of(namespace)
                                    .filter(_ -> given.hasMatchedOption("--namespace")));
            return new ClusterSchedulerFile(
                            kubeconfig.isPresent()
                                    ? kubeconfig.get()
                                    : kind.kubeconfigIn(
                                            reader.getKubernetesVersion().getGitVersion()),
                            !noLeaderElect,
                            given.hasMatchedOption("--url") ? url : holdfast.extenderUrl(),
                            holdfast.extender(),
                            holdfast.certificates())
                    .text();
        } catch (KubernetesClientException e) {
            throw api.unavailable(e);
        }
    }

    private String fromOptions() throws CommandFailed {
        if (cluster.isPresent() || context.isPresent()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--kubeconfig and --context need --distribution; the kubeconfig of kube-scheduler is --scheduler-kubeconfig");
        }
        boolean https = url.startsWith("https://");
        if (https && caFile.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "an https --url needs --ca-file: without it kube-scheduler verifies nobody");
        }
        if (!https
                && Stream.of(caFile, certFile, keyFile, serverName).anyMatch(Optional::isPresent)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--ca-file, --cert-file, --key-file and --server-name need an https --url, not "
                            + url);
        }
        if (certFile.isPresent() != keyFile.isPresent()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--cert-file and --key-file come together or not at all");
        }
        ExtenderConfig extender = configuration().extender();
        return existing ? part(extender) : whole(extender);
    }

    private Configuration configuration() throws CommandFailed {
        try {
            return config.isPresent()
                    ? ConfigurationFile.read(config.get())
                    : Configuration.defaults();
        } catch (InvalidConfiguration e) {
            throw e.asFailure();
        }
    }

    private String whole(ExtenderConfig extender) {
        return """
        # Start with:
        #   kube-scheduler --config=THIS_FILE
        # From 1.33 to 1.38, add --feature-gates=SchedulerPopFromBackoffQ=false. A version that lacks the gate does not start.
        # Without it, pods that start elsewhere wake every refused member at once: 20 refused members and 150
        # other pods were seen to make 1,545 filter calls, with it 40.
        # Its identity needs the ClusterRoles system:kube-scheduler and system:volume-scheduler, the Role
        # extension-apiserver-authentication-reader in kube-system, and a Role for its lease %4$s in %1$s.
        # The installation from manifests/ has such a scheduler and its roles already.
        # A pod comes here by spec.schedulerName: %4$s. Holdfast is asked about all of this scheduler's pods.
        apiVersion: kubescheduler.config.k8s.io/v1
        kind: KubeSchedulerConfiguration
        clientConnection:
          # Empty: the service account of its pod.
          kubeconfig: "%2$s"
          acceptContentTypes: ""
          contentType: application/vnd.kubernetes.protobuf
          # The default of 50 requests a second binds at most 50 pods a second.
          qps: 500
          burst: 1000
        leaderElection:
          leaderElect: %3$s
          resourceLock: leases
          # Its own lease: with the default name it would take the lease of the cluster's kube-scheduler.
          resourceName: %4$s
          resourceNamespace: %1$s
          leaseDuration: 15s
          renewDeadline: 10s
          retryPeriod: 2s
        # How long a pod waits after an attempt that failed, doubled each time. A refused binding or an answer "not ready"
        # costs this much; nothing shortens it.
        podInitialBackoffSeconds: 1
        podMaxBackoffSeconds: 10
        delayCacheUntilActive: false
        enableProfiling: false
        enableContentionProfiling: false
        parallelism: 16
        # kube-scheduler looks at a sample of the nodes before it asks extenders: at 5,000 nodes a tenth of them. With all
        # nodes, the ones with a member's data are always offered. Only this scheduler's own pods pay for it.
        percentageOfNodesToScore: 100
        profiles:
        - schedulerName: %4$s
          percentageOfNodesToScore: 100
        # For pods that asked for GKE's bin packing. They get it if admission.schedulerConfig names this file.
        - schedulerName: %4$s-bin-packing
          percentageOfNodesToScore: 100
          pluginConfig:
          - {name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated}}}
        %5$s\
        """
                .formatted(
                        namespace,
                        kubeconfig.orElse(""),
                        !noLeaderElect,
                        name,
                        extenders(extender));
    }

    private String part(ExtenderConfig extender) {
        return """
        # Add this to the configuration of the kube-scheduler that is there.
        # Mind: any extender switches opportunistic batching off for all profiles of that process, and kube-scheduler asks
        # about a sample of the nodes only, unless percentageOfNodesToScore is 100. An own second scheduler
        # (holdfast scheduler-config, without --existing) leaves all other pods alone.
        %s\
          # Only pods with this resource, quantity "0", as request and limit are asked about.
          managedResources:
          - name: %s
            # Quantity 0 fits every node. true would replace the ignoredResources that a profile may have.
            ignoredByScheduler: false
        """
                .formatted(extenders(extender), WellKnown.MEMBER);
    }

    private String extenders(ExtenderConfig extender) {
        return """
        extenders:
        - urlPrefix: %1$s
          filterVerb: filter
          prioritizeVerb: prioritize
          preemptVerb: preempt
          # Empty: kube-scheduler binds.
          bindVerb: ""
          # Scores are 0 to 10, times weight, times 10. The in-tree plugins add up to 1,200 or 1,300 points: with weight 5
          # the best node wins although it is fuller than others, and a pod's own preferences still count.
          # From 14 on it would outweigh all of them together.
          weight: 5
        %2$s  # Above the service's own deadline of %4$d ms: it answers, or says that it cannot, before kube-scheduler gives up.
          httpTimeout: %5$dms
          # Names only: with whole nodes kube-scheduler scores every node as idle (and sends megabytes).
          nodeCacheCapable: true
          # false: while Holdfast is down members wait, and no other pod notices. true: they are placed without it.
          ignorable: %3$s
        """
                .formatted(
                        url,
                        tls(),
                        ignorable,
                        extender.listenerLimits().deadline().toMillis(),
                        extender.httpTimeout().toMillis());
    }

    private String tls() {
        if (caFile.isEmpty()) {
            return "  enableHTTPS: false\n";
        }
        StringBuilder tls = new StringBuilder("  enableHTTPS: true\n  tlsConfig:\n");
        tls.append("    # Read once: a new root needs a restart of kube-scheduler.\n");
        caFile.ifPresent(file -> tls.append("    caFile: ").append(file).append('\n'));
        certFile.ifPresent(file -> tls.append("    # Read again for each new connection.\n"));
        certFile.ifPresent(file -> tls.append("    certFile: ").append(file).append('\n'));
        keyFile.ifPresent(file -> tls.append("    keyFile: ").append(file).append('\n'));
        serverName.ifPresent(host -> tls.append("    serverName: ").append(host).append('\n'));
        return tls.append("    insecure: false\n").toString();
    }
}
