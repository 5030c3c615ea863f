package dev.holdfast.operations.report;

import dev.holdfast.reporters.targets.Secrets;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Secrets that hold the credentials of databases. It gets each by name and never lists
 * them, so RBAC can grant single Secrets.
 *
 * @param who the account to name in the message about a missing permission
 */
public record ClusterSecrets(KubernetesClient client, String who) implements Secrets {
    /** Tenants write the names, and one with a slash would lead to another namespace. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][-a-z0-9.]{0,252}");

    @Override
    public Map<String, byte[]> read(String namespace, String name) throws IOException {
        if (!isName(name)) {
            throw new IOException("the settings name a Secret whose name is not valid");
        }
        @Nullable Secret secret = get(namespace, name);
        if (secret == null) {
            throw new IOException("there is no Secret %s/%s".formatted(namespace, name));
        }
        Map<String, byte[]> data = new HashMap<>();
        secret.getData().forEach((key, text) -> data.put(key, Base64.getDecoder().decode(text)));
        return data;
    }

    /** Whether a Secret or a ConfigMap can have this name. */
    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** The client's exception may quote the Secret, so it is not passed on. */
    private @Nullable Secret get(String namespace, String name) throws IOException {
        try {
            return client.secrets().inNamespace(namespace).withName(name).get();
        } catch (KubernetesClientException e) {
            String secret = "Secret " + namespace + "/" + name;
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                throw new IOException(
                        ("%s may not be read; bind %s to this Role: kubectl create role read-%s"
                                        + " -n %s --verb=get --resource=secrets --resource-name=%3$s")
                                .formatted(secret, who, name, namespace));
            }
            throw new IOException(
                    secret
                            + " cannot be read: the API server "
                            + (e.getCode() > 0 ? "answered " + e.getCode() : "does not answer"));
        }
    }
}
