package dev.holdfast.app.command;

import dev.holdfast.certs.StoredAuthority;
import dev.holdfast.controller.certificate.AuthorityStore;
import dev.holdfast.controller.certificate.ExtenderSecret;
import dev.holdfast.controller.certificate.SecretStore;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.ApiErrors;
import dev.holdfast.kube.config.Kubeconfig;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code holdfast certs}. */
@Command(
        name = "certs",
        header = "Show or renew the certificate authority",
        description = "Shows and renews the certificate authority of an installation.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {"  holdfast certs status"},
        mixinStandardHelpOptions = true)
public final class CertsCommand implements Runnable {
    private static final String OURS = "zz-holdfast";

    @Spec private CommandSpec spec;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "the kubeconfig to use (default: as kubectl finds it)")
    private Optional<Path> kubeconfig = Optional.empty();

    @Option(
            names = {"-n", "--namespace"},
            defaultValue = "holdfast",
            scope = ScopeType.INHERIT,
            description = "Holdfast's namespace (default: ${DEFAULT-VALUE})")
    private String namespace = "";

    @Option(
            names = "--secret",
            defaultValue = "holdfast-ca",
            scope = ScopeType.INHERIT,
            description =
                    "the Secret with the certificate authority (certificates.secret). repair also takes "
                            + ExtenderSecret.NAME
                            + " (default: ${DEFAULT-VALUE})")
    private String secret = "";

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Which command? status, rotate or repair");
    }

    @Command(
            name = "status",
            description = "Lists the root certificates, when they expire, and who trusts them.",
            mixinStandardHelpOptions = true)
    int status() throws CommandFailed {
        requireRotatingAuthority();
        return with(client -> {
            CertsReport report =
                    CertsReport.of(store(client).read().data(), hooks(client), Instant.now());
            print(report.toString());
            return report.problems().isEmpty() ? ExitCode.OK : ExitCode.NO;
        });
    }

    @Command(
            name = "rotate",
            description =
                    "Switches to the next root certificate now, instead of at the yearly rotation.",
            mixinStandardHelpOptions = true)
    int rotate() throws CommandFailed {
        requireRotatingAuthority();
        return with(client -> {
            request(client, StoredAuthority.ROTATE);
            print(
                    """
                    The next root signs as soon as every webhook configuration has it.
                    See: holdfast certs status
                    """);
            return ExitCode.OK;
        });
    }

    @Command(
            name = "repair",
            description =
                    "Creates a new certificate authority, for example after its Secret was stolen.",
            mixinStandardHelpOptions = true)
    int repair(
            @Option(
                            names = "--yes",
                            description =
                                    "confirm that calls to Holdfast may fail until the callers trust the new certificate authority")
                    boolean yes)
            throws CommandFailed {
        if (secret.equals(ExtenderSecret.NAME)) {
            return repairExtenderSecret(yes);
        }
        if (!yes) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the API server refuses Holdfast for some seconds, until it trusts the new authority; repeat with --yes");
        }
        return with(client -> {
            request(client, StoredAuthority.REPAIR);
            print(
                    """
                    The leader makes a new authority now.
                    See: holdfast certs status
                    """);
            return ExitCode.OK;
        });
    }

    private int repairExtenderSecret(boolean yes) throws CommandFailed {
        if (!yes) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the calls of kube-scheduler fail until you give it a new configuration; repeat with --yes");
        }
        return with(client -> {
            request(client, StoredAuthority.REPAIR);
            print(
                    """
                    The leader makes new certificates within 10 s.
                    Then run holdfast scheduler-config --distribution again, and give its file to each kube-scheduler.
                    """);
            return ExitCode.OK;
        });
    }

    private void requireRotatingAuthority() throws CommandFailed {
        if (secret.equals(ExtenderSecret.NAME)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the certificates in "
                            + secret
                            + " do not rotate; holdfast status says whether they work, and holdfast certs repair replaces them");
        }
    }

    private void print(String text) {
        PrintWriter out = spec.commandLine().getOut();
        out.print(text);
        out.flush();
    }

    private interface Work {
        int in(KubernetesClient client) throws CommandFailed;
    }

    private int with(Work work) throws CommandFailed {
        try (KubernetesClient client = Kubeconfig.of(kubeconfig, Optional.empty()).client()) {
            return work.in(client);
        } catch (KubernetesClientException e) {
            throw new CommandFailed(ExitCode.UNAVAILABLE, "the API server: " + ApiErrors.of(e));
        }
    }

    private SecretStore store(KubernetesClient client) {
        return new SecretStore(client, namespace, secret);
    }

    /** The leader reads it within seconds, and its next write takes it away. */
    private void request(KubernetesClient client, String what) throws CommandFailed {
        SecretStore store = store(client);
        AuthorityStore.Content content = store.read();
        if (content.version().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    "there is no Secret " + namespace + "/" + secret + "; see -n and --secret");
        }
        Map<String, String> data = new HashMap<>(content.data());
        data.put(StoredAuthority.REQUEST, what);
        if (!store.write(content.version(), data)) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE, "somebody else has just written the Secret; try again");
        }
    }

    private static List<CertsReport.Hooks> hooks(KubernetesClient client) {
        List<CertsReport.Hooks> hooks = new ArrayList<>();
        var registration = client.admissionRegistration().v1();
        registration.mutatingWebhookConfigurations().list().getItems().stream()
                .filter(CertsCommand::isOurs)
                .map(each ->
                        hooks(
                                each,
                                each.getWebhooks().stream()
                                        .map(MutatingWebhook::getClientConfig)
                                        .toList()))
                .forEach(hooks::add);
        registration.validatingWebhookConfigurations().list().getItems().stream()
                .filter(CertsCommand::isOurs)
                .map(each ->
                        hooks(
                                each,
                                each.getWebhooks().stream()
                                        .map(ValidatingWebhook::getClientConfig)
                                        .toList()))
                .forEach(hooks::add);
        return hooks;
    }

    private static boolean isOurs(HasMetadata object) {
        return object.getMetadata().getName().startsWith(OURS);
    }

    private static CertsReport.Hooks hooks(HasMetadata object, List<WebhookClientConfig> clients) {
        return new CertsReport.Hooks(
                object.getMetadata().getName(),
                clients.stream().map(CertsCommand::bundle).toList());
    }

    private static String bundle(WebhookClientConfig client) {
        return client.getCaBundle() == null
                ? ""
                : new String(
                        Base64.getDecoder().decode(client.getCaBundle()), StandardCharsets.UTF_8);
    }
}
