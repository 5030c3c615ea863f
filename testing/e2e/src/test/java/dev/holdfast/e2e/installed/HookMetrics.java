package dev.holdfast.e2e.installed;

import dev.holdfast.harness.Cluster;
import java.util.HashMap;
import java.util.Map;

/** What the API server counts about the webhooks for bindings, over all its processes. */
final class HookMetrics {
    private static final String PREFIX = "apiserver_admission_webhook_";

    private final Cluster cluster;
    private Map<String, Double> earlier = Map.of();

    HookMetrics(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Call it before the API server stops: it begins at 0 then. */
    void keep() {
        earlier = now();
    }

    private Map<String, Double> now() {
        Map<String, Double> counts = new HashMap<>(earlier);
        cluster.kubectl("get", "--raw=/metrics")
                .orThrow()
                .output()
                .lines()
                .filter(line -> line.startsWith(PREFIX) && line.contains("\"bindings"))
                .forEach(line -> {
                    int end = line.lastIndexOf(' ');
                    counts.merge(
                            line.substring(PREFIX.length(), end),
                            Double.parseDouble(line.substring(end)),
                            Double::sum);
                });
        return counts;
    }

    /** Bindings that went on because no instance answered in time. */
    double unguarded() {
        return now().entrySet().stream()
                .filter(count -> count.getKey().startsWith("fail_open_count"))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    /**
     * For how long the API server waited for the webhook until now.
     *
     * @param bindings by Holdfast's kube-schedulers that were allowed
     */
    record Waited(double seconds, double bindings) {
        /** The mean, in milliseconds. */
        double millisSince(Waited before) {
            return 1000 * (seconds - before.seconds) / (bindings - before.bindings);
        }
    }

    Waited waited() {
        return new Waited(allowed("sum"), allowed("count"));
    }

    private double allowed(String what) {
        return now().entrySet().stream()
                .filter(count -> count.getKey().startsWith("admission_duration_seconds_" + what))
                .filter(count -> count.getKey().contains("\"bindings.holdfast.dev\""))
                .filter(count -> count.getKey().contains("rejected=\"false\""))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }
}
