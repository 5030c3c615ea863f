package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** The credential of a context's user, as the kubeconfig and the files that it names are now. */
final class KubeconfigUser implements Credential.Source {
    /** kubelet replaces a pod's token two minutes or more before it expires. */
    private static final Duration READ_AGAIN = Duration.ofMinutes(1);

    private final KubeconfigContext context;
    private final InstantSource clock;

    private boolean first = true;

    KubeconfigUser(KubeconfigContext context, InstantSource clock) {
        this.context = context;
        this.clock = clock;
    }

    @Override
    public Credential get() throws CommandFailed {
        KubeconfigEntry user = first ? context.user() : context.currentUser();
        first = false;
        if (user.has("exec") && user.has("auth-provider")) {
            throw user.mistake("has both exec and auth-provider; remove one");
        }
        String authorization = authorization(user);
        Optional<ClientCertificate> certificate = certificate(user);
        if (user.has("exec") && authorization.isEmpty() && certificate.isEmpty()) {
            return new ExecPlugin(user.entry("exec"), context.cluster(), ExecPlugin.LIMIT).run();
        }
        return new Credential(authorization, certificate, clock.instant().plus(READ_AGAIN));
    }

    private String authorization(KubeconfigEntry user) throws CommandFailed {
        String token = token(user);
        if (token.isEmpty() && user.has("username")) {
            return HttpClientUtils.basicCredentials(user.text("username"), user.text("password"));
        }
        return Credential.bearer(
                token.isEmpty() && user.has("auth-provider")
                        ? AuthProvider.token(context, user.entry("auth-provider"), clock.instant())
                        : token,
                user);
    }

    /** The file wins. {@code token} stands in while the file is missing or empty. */
    private static String token(KubeconfigEntry user) throws CommandFailed {
        if (user.has("tokenFile")) {
            try {
                String token = user.content("tokenFile");
                if (token.isBlank()) {
                    throw user.mistake("tokenFile " + user.path("tokenFile") + " is empty");
                }
                return token;
            } catch (CommandFailed e) {
                if (!user.has("token")) {
                    throw e;
                }
            }
        }
        return user.text("token");
    }

    private static Optional<ClientCertificate> certificate(KubeconfigEntry user)
            throws CommandFailed {
        Optional<String> certificate = user.pem("client-certificate");
        if (certificate.isEmpty()) {
            return Optional.empty();
        }
        String key =
                user.pem("client-key")
                        .orElseThrow(() ->
                                user.mistake(
                                        "has a client certificate but no key; add client-key or"
                                                + " client-key-data"));
        return Optional.of(ClientCertificate.read(certificate.get(), key, user));
    }
}
