package dev.holdfast.reporters.targets;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How the members of a database are reached. It names Secrets, and has none of their contents.
 *
 * @param port a number or the name of a container's port; empty: the software's usual one
 * @param tls empty: plain connections
 * @param options what only one reporter understands, such as a mechanism of SASL
 */
public record DatabaseAccess(
        Optional<String> port,
        Optional<Tls> tls,
        Optional<Text> user,
        Optional<Text> password,
        Map<String, String> options) {

    /** The usual port, without TLS and without a login. */
    public static final DatabaseAccess PLAIN =
            new DatabaseAccess(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Map.of());

    public DatabaseAccess {
        options = Map.copyOf(options);
    }

    /** Where a text comes from. */
    public sealed interface Text {}

    /** A text that stands in a preset, a pod or a ConfigMap. It may be a password. */
    public record Literal(String text) implements Text {
        @Override
        public String toString() {
            return "Literal";
        }
    }

    /**
     * A key of a Secret. It has no namespace: the Secret is always in that of the pods.
     *
     * @param find a regular expression whose first group is the text, where the key holds a file
     */
    public record InSecret(String name, String key, Optional<String> find) implements Text {}

    /** The first of these keys that may be read. A failure names the first. */
    public record FirstOf(List<InSecret> secrets) implements Text {}

    /**
     * TLS, with all certificates and keys as PEM.
     *
     * @param authority signs the members' certificates; empty: the JVM's own authorities
     * @param serverName what they are verified against; {@code $(POD)} stands for a pod's name.
     *     Empty: the name by which the database knows a member, or else its name in the cluster's
     *     DNS or its address
     * @param certificate the client's
     */
    public record Tls(
            Optional<Text> authority,
            Optional<String> serverName,
            Optional<Text> certificate,
            Optional<Text> key) {}
}
