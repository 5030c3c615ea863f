package dev.holdfast.app.act;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.live.ListedObjects;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.config.Kubeconfig;
import dev.holdfast.operations.move.ApiServerMember;
import dev.holdfast.operations.move.MemberParking;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code holdfast unpark}. It judges nothing, so it needs no permission to read the cluster. */
@Command(
        name = "unpark",
        header = "Start a parked member again",
        description = "Starts a parked member again. Other parked members stay parked.",
        footerHeading = "%nExamples:%n",
        footer = {"  holdfast unpark db/pay-1"},
        mixinStandardHelpOptions = true)
public final class UnparkCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "NAMESPACE/POD", description = MemberOptions.POD)
    private String name = "";

    @Mixin private MemberOptions target = new MemberOptions();

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "use the cluster of this file (default: as kubectl finds it)")
    private Optional<Path> kubeconfig = Optional.empty();

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "use the cluster of this context of the kubeconfig")
    private Optional<String> context = Optional.empty();

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "the namespace of POD (default: the context's)")
    private Optional<String> namespace = Optional.empty();

    @Override
    public Integer call() throws CommandFailed, Unanswerable {
        Kubeconfig cluster = Kubeconfig.of(kubeconfig, context);
        try (KubernetesClient client = cluster.client(1)) {
            Optional<String> bare =
                    name.contains("/") ? PodName.afterKind(name) : Optional.of(name);
            Optional<PodName> usual =
                    bare.flatMap(its ->
                            namespace.or(cluster::namespace).map(home -> new PodName(home, its)));
            PodName pod =
                    usual.isPresent()
                                    && !(name.contains("/")
                                            && ListedObjects.has(
                                                    client,
                                                    Kinds.POD,
                                                    PodName.of(name).namespace(),
                                                    usual.get().name()))
                            ? usual.get()
                            : PodName.of(name);
            new MemberParking(
                            target.steps(
                                    new ApiServerMember(client, pod), spec.commandLine().getOut()))
                    .unpark(target.dryRun);
        }
        return ExitCode.OK;
    }
}
