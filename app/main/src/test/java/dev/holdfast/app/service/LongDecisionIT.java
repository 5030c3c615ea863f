package dev.holdfast.app.service;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.Dump;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.WorkLimit;
import dev.holdfast.view.ClusterView;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** A policy that takes too long for the event loop: 40 members, and 8 goals of several failures. */
final class LongDecisionIT {
    private static final String NODE =
"""
- {apiVersion: v1, kind: Node, metadata: {name: n%d, labels: {topology.kubernetes.io/zone: z%d}}, status: {conditions: [{type: Ready, status: "True"}]}}
""";
    private static final String POD =
"""
- {apiVersion: v1, kind: Pod, metadata: {name: db-%d, namespace: db, labels: {app: db}}, spec: {nodeName: "%s"}, status: {conditions: [{type: Ready, status: "True"}]}}
""";
    private static final String POLICY =
"""
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata: {name: db, namespace: db}
  spec:
    enforcement: Enforce
    selector: {matchLabels: {app: db}}
    roles: [{replication: {factor: 40}, quorum: {read: 2, write: 2}, survive: [%s]}]
""";
    private static final String REQUEST =
"""
{"Pod": {"metadata": {"name": "db-39", "namespace": "db", "labels": {"app": "db"}}}, "NodeNames": ["n59"]}
""";

    private static String each(int count, String between, IntFunction<String> text) {
        return IntStream.range(0, count).mapToObj(text).collect(joining(between));
    }

    @Test
    void isAnsweredInFull(@TempDir Path folder) throws Exception {
        Path state =
                Files.writeString(
                        folder.resolve("state.yaml"),
                        "kind: List\nitems:\n"
                                + each(60, "", i -> NODE.formatted(i, i % 20))
                                + each(40, "", i -> POD.formatted(i, i < 39 ? "n" + i : ""))
                                + POLICY.formatted(
                                        each(
                                                8,
                                                ", ",
                                                i ->
                                                        "{lose: {zone: 3, node: %d}}"
                                                                .formatted(i + 1))));
        ClusterView view = Dump.read(state).view();
        assertThat(
                        Placement.decide(
                                WorkLimit.QUICK,
                                view,
                                Objects.requireNonNull(view.pod("db", "db-39")),
                                Instant.now()))
                .isEmpty();

        try (Running running = Running.onDump(state)) {
            HttpResponse<String> answer = running.post("/extender/filter", REQUEST);

            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            assertThat(JsonMapper.shared().readTree(answer.body()).get("NodeNames")).hasSize(1);
            assertThat(running.post("/extender/prioritize", REQUEST).statusCode()).isEqualTo(200);
        }
    }
}
