package dev.holdfast.presets.report;

import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A reporter is a program that asks a database about its replicas, and writes the answer as a
 * report. This record has what a reporter needs to reach one database: its pods, port, TLS settings
 * and login. Secrets are only named here, and are in the pods' namespace.
 *
 * @param name the name of the report, unique in the namespace
 * @param database what people call its software
 * @param pods its members, sorted by name; at least one
 * @param port a number or the name of a container's port; empty: the software's usual one
 * @param mistake why the database must not be asked, as a clause
 * @param unlisted resources that may have other settings, and could not be read
 * @param presetSecrets the Secrets of the login that the preset names itself, rather than finding
 *     them in the pods
 */
public record AskableDatabase(
        String name,
        String database,
        String reporter,
        List<PodState> pods,
        Optional<String> port,
        Optional<Tls> tls,
        Optional<Text> user,
        Optional<Text> password,
        Map<String, String> options,
        Optional<String> mistake,
        List<String> unlisted,
        Set<String> presetSecrets) {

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
     * A key of a Secret.
     *
     * @param find a regular expression whose first group is the text
     */
    public record InSecret(String name, String key, Optional<String> find) implements Text {}

    /** The first of these keys that may be read. */
    public record FirstOf(List<InSecret> secrets) implements Text {}

    /** TLS, with the client's certificate and key if it needs them. */
    public record Tls(
            Optional<Text> authority,
            Optional<String> serverName,
            Optional<Text> certificate,
            Optional<Text> key) {}

    /** Returns only the name, because the pods' variables may have passwords. */
    @Override
    public String toString() {
        return name;
    }
}
