package dev.holdfast.benchmarks.burst;

import dev.holdfast.harness.Cluster;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a control plane has done so far.
 *
 * @param requests of the API server, by verb, resource and status code
 * @param kibibytes of the API server's responses, by verb and resource. Watches are not counted
 * @param millis of processor time, by program; Holdfast and the echo are {@code java}
 */
record Costs(
        Map<String, Double> requests, Map<String, Double> kibibytes, Map<String, Double> millis) {
    private static final Pattern RESPONSES =
            Pattern.compile(
                    "apiserver_response_sizes_sum\\{.*,resource=\"(\\w+)\".*verb=\"(GET|LIST)\".*} (\\S+)");

    private static final Pattern REQUESTS =
            Pattern.compile(
                    "apiserver_request_total\\{code=\"(\\d+)\".*,resource=\"(\\w+)\".*subresource=\"(\\w*)\",verb=\"(\\w+)\".*} (\\S+)");

    /** Smaller shares of a member are left out. */
    private static final double LEAST = 0.01;

    static Costs of(Cluster cluster) {
        Map<String, Double> requests = new TreeMap<>();
        String metrics = cluster.kubectl("get", "--raw=/metrics").orThrow().output();
        Map<String, Double> kibibytes = new TreeMap<>();
        metrics.lines()
                .map(RESPONSES::matcher)
                .filter(Matcher::matches)
                .forEach(line ->
                        kibibytes.merge(
                                line.group(2) + " " + line.group(1),
                                Double.parseDouble(line.group(3)) / 1024,
                                Double::sum));
        metrics.lines()
                .map(REQUESTS::matcher)
                .filter(Matcher::matches)
                .forEach(line ->
                        requests.merge(
                                "%s %s/%s %s"
                                        .formatted(
                                                line.group(4),
                                                line.group(2),
                                                line.group(3),
                                                line.group(1))
                                        .replace("/ ", " "),
                                Double.valueOf(line.group(5)),
                                Double::sum));
        Map<String, Double> millis = new TreeMap<>();
        ProcessHandle.current()
                .descendants()
                .map(ProcessHandle::info)
                .forEach(process ->
                        process.command()
                                .ifPresent(command ->
                                        millis.merge(
                                                Path.of(command).getFileName().toString(),
                                                process.totalCpuDuration()
                                                        .map(time -> (double) time.toMillis())
                                                        .orElse(0.0),
                                                Double::sum)));
        return new Costs(requests, kibibytes, millis);
    }

    /** Three lines with what each member has cost since an earlier time. */
    String eachSince(Costs before, int members) {
        return "  requests for each: %s%n  response KiB for each: %s%n  processor ms for each: %s"
                .formatted(
                        each(before.requests, requests, members),
                        each(before.kibibytes, kibibytes, members),
                        each(before.millis, millis, members));
    }

    private static String each(Map<String, Double> before, Map<String, Double> now, int members) {
        return now.entrySet().stream()
                .map(each ->
                        Map.entry(
                                each.getKey(),
                                (each.getValue() - before.getOrDefault(each.getKey(), 0.0))
                                        / members))
                .filter(each -> each.getValue() >= LEAST)
                .map(each -> String.format(Locale.ROOT, "%s: %.2f", each.getKey(), each.getValue()))
                .collect(Collectors.joining(", "));
    }
}
