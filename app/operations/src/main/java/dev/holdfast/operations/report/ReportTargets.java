package dev.holdfast.operations.report;

import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.report.AskableDatabase;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import dev.holdfast.view.PodState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Converts a database that a preset has recognized, and its pods, into a {@code Target}: the
 * addresses, ports and credentials that a reporter needs to connect. The module {@code reporters}
 * knows neither presets nor Kubernetes objects.
 */
final class ReportTargets {
    private static final ValuePath ADDRESS = ValuePath.of("status.podIP");
    private static final ValuePath ADDRESSES = ValuePath.of("status.podIPs[ip].ip");
    private static final ValuePath HOST_NETWORK = ValuePath.of("spec.hostNetwork");
    private static final ValuePath HOSTNAME = ValuePath.of("spec.hostname");
    private static final ValuePath SUBDOMAIN = ValuePath.of("spec.subdomain");
    private static final ValuePath PORTS = ValuePath.of("spec.containers[ports].ports[name]");

    private ReportTargets() {}

    /**
     * Converts a pod.
     *
     * @param tree the pod's JSON, which has the addresses and ports that {@code PodState} lacks
     */
    static Pod pod(PodState pod, Map<?, ?> tree) {
        Map<String, Integer> ports = new HashMap<>();
        for (Object each : PORTS.readAll(tree)) {
            if (each instanceof Map<?, ?> port
                    && port.get("containerPort") instanceof Number number) {
                ports.putIfAbsent(String.valueOf(port.get("name")), number.intValue());
            }
        }
        String hostname = HOSTNAME.text(tree);
        return new Pod(
                pod.name(),
                pod.uid(),
                pod.ready() && !pod.terminating(),
                pod.readySince(),
                addresses(tree),
                isOnHost(tree),
                hostname.isEmpty() ? pod.name() : hostname,
                SUBDOMAIN.text(tree),
                pod.labels(),
                ports);
    }

    /** The addresses of a pod, unless they are those of its node. */
    static List<String> ownAddresses(Map<?, ?> tree) {
        return isOnHost(tree) ? List.of() : addresses(tree);
    }

    private static List<String> addresses(Map<?, ?> tree) {
        return Stream.of(ADDRESS, ADDRESSES)
                .flatMap(path -> path.readAll(tree).stream())
                .map(String::valueOf)
                .filter(address -> !address.isEmpty())
                .distinct()
                .toList();
    }

    private static boolean isOnHost(Map<?, ?> tree) {
        return HOST_NETWORK.text(tree).equals("true");
    }

    static Target of(
            AskableDatabase database,
            Function<PodState, Pod> pods,
            Optional<Set<String>> onlySecrets) {
        return new Target(
                database.pods().getFirst().namespace(),
                database.name(),
                database.database(),
                database.reporter(),
                database.pods().stream().map(pods).toList(),
                new DatabaseAccess(
                        database.port(),
                        database.tls().map(ReportTargets::tls),
                        database.user().map(ReportTargets::text),
                        database.password().map(ReportTargets::text),
                        database.options()),
                database.mistake(),
                hint(database.unlisted()),
                onlySecrets);
    }

    private static Optional<String> hint(List<String> unread) {
        String permission =
                unread.contains(PresetResources.Kind.CONFIG_MAP.resource())
                        ? " (the chart's value readConfigMaps allows that)"
                        : "";
        return unread.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "settings may be missing, because %s could not be read%s"
                                .formatted(String.join(" and ", unread), permission));
    }

    private static DatabaseAccess.Tls tls(AskableDatabase.Tls tls) {
        return new DatabaseAccess.Tls(
                tls.authority().map(ReportTargets::text),
                tls.serverName(),
                tls.certificate().map(ReportTargets::text),
                tls.key().map(ReportTargets::text));
    }

    private static DatabaseAccess.Text text(AskableDatabase.Text text) {
        return switch (text) {
            case AskableDatabase.Literal(String value) -> new DatabaseAccess.Literal(value);
            case AskableDatabase.InSecret secret -> secret(secret);
            case AskableDatabase.FirstOf(List<AskableDatabase.InSecret> secrets) ->
                    new DatabaseAccess.FirstOf(
                            secrets.stream().map(ReportTargets::secret).toList());
        };
    }

    private static DatabaseAccess.InSecret secret(AskableDatabase.InSecret secret) {
        return new DatabaseAccess.InSecret(secret.name(), secret.key(), secret.find());
    }
}
