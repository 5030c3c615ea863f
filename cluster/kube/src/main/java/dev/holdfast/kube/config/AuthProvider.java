package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.fabric8.kubernetes.client.utils.OpenIDConnectionUtils;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * A user's {@code auth-provider}, which exec plugins have replaced. fabric8 renews an expired token
 * of {@code oidc} and writes it into the kubeconfig, as kubectl does.
 */
final class AuthProvider {
    private AuthProvider() {}

    static String token(KubeconfigContext context, KubeconfigEntry provider, Instant now)
            throws CommandFailed {
        KubeconfigEntry stored = provider.entry("config");
        boolean oidc = provider.text("name").equals("oidc");
        String token =
                stored.text(oidc || !stored.has("access-token") ? "id-token" : "access-token");
        if (!oidc || !stored.has("refresh-token") || holds(token, now)) {
            return token;
        }
        try {
            Config config = Config.empty();
            KubeConfigUtils.merge(
                    config,
                    context.name(),
                    context.files().stream()
                            .map(file -> KubeConfigUtils.parseConfig(file.toFile()))
                            .toArray(io.fabric8.kubernetes.api.model.Config[]::new));
            return renewed(config);
        } catch (RuntimeException _) {
            // Its message may quote the kubeconfig.
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    provider.where()
                            + ": the id-token has expired, and "
                            + stored.text("idp-issuer-url")
                            + " gave no new one; any kubectl command renews it, or says why not");
        }
    }

    /** Whether a JWT is valid for some more seconds. */
    private static boolean holds(String token, Instant now) {
        String[] parts = token.split("\\.", -1);
        try {
            return parts.length == 3
                    && SecretDocument.read(Base64.getUrlDecoder().decode(parts[1])).get("exp")
                            instanceof Number expires
                    && now.plusSeconds(10).getEpochSecond() < expires.longValue();
        } catch (IllegalArgumentException | SecretDocument.Unreadable _) {
            return false;
        }
    }

    private static String renewed(Config config) {
        return Objects.requireNonNull(
                OpenIDConnectionUtils.resolveOIDCTokenFromAuthConfig(
                                config,
                                config.getAuthProvider().getConfig(),
                                HttpClientUtils.getHttpClientFactory().newBuilder())
                        .orTimeout(30, TimeUnit.SECONDS)
                        .join());
    }
}
