package dev.holdfast.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.controller.LeaderTask.Changed;
import dev.holdfast.controller.Scene;
import dev.holdfast.controller.WebhookCoverage;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.policy.document.PolicyEncoder;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.pod.PodTrait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** A leader that keeps the status of one policy. Time is in seconds after the start. */
abstract class StatusScene {
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");
    static final ObjectId ID = new ObjectId("holdfast.dev", "DataPlacementPolicy", "db", "db");

    final AtomicLong seconds = new AtomicLong();

    /** What the wall clock has gained on the process's own. */
    Duration jump = Duration.ZERO;

    final Map<ObjectId, List<Problem>> refused = new HashMap<>();
    final FakeStore store = new FakeStore();
    WebhookCoverage coverage = WebhookCoverage.COVERED;
    Schedulers schedulers = Schedulers.of("");
    final PolicyStatuses statuses =
            new PolicyStatuses(
                    store,
                    () -> refused,
                    Optional.of(_ -> coverage.with(Optional.empty())),
                    () -> schedulers,
                    this::tell,
                    (_, _, _, reason, note) -> this.troubles.add(reason + ": " + note),
                    () -> true,
                    () -> seconds.get() * 1_000_000_000,
                    () -> START.plusSeconds(seconds.get()).plus(jump));
    final List<String> events = new ArrayList<>();
    final List<String> troubles = new ArrayList<>();
    boolean mayTell = true;
    ClusterView last = ClusterView.EMPTY;

    private boolean tell(String namespace, String name, boolean atRisk, String note) {
        return mayTell
                && events.add(namespace + "/" + name + (atRisk ? " at risk: " : " safe: ") + note);
    }

    /** Keeps what the API server would: the tree. */
    static final class FakeStore implements PolicyStatuses.Store {
        final List<PolicyStatus> written = new ArrayList<>();
        Optional<Map<String, Object>> tree = Optional.empty();
        int reads;

        /** Fields that the CustomResourceDefinition does not know. */
        Set<String> pruned = Set.of();

        @Override
        public Optional<PolicyStatus> read(String namespace, String name) {
            reads++;
            return tree.flatMap(status -> PolicyDecoder.status(Map.of("status", status)));
        }

        @Override
        public void write(
                String namespace, String name, PolicyStatus status, Optional<String> checkedAt) {
            assertThat(read(namespace, name).flatMap(PolicyStatus::checkedAt)).isEqualTo(checkedAt);
            reads--;
            written.add(status);
            Map<String, Object> stored = new HashMap<>(PolicyEncoder.encode(status));
            stored.keySet().removeAll(pruned);
            tree = Optional.of(stored);
        }

        Condition condition(String type) {
            return written.getLast().conditions().stream()
                    .filter(condition -> condition.type().equals(type))
                    .findFirst()
                    .orElseThrow();
        }
    }

    static ClusterView withMembers(String... nodes) {
        ClusterView view = Scene.empty("Warn", "Off");
        for (int i = 0; i < nodes.length; i++) {
            view =
                    view.apply(
                            new Change.PodPut(
                                    Scene.member("db-" + i, Optional.of(nodes[i]))
                                            .with(pod -> {
                                                pod.claims = List.of();
                                                pod.set(PodTrait.MEMBER_RESOURCE, true);
                                            })));
        }
        return view;
    }

    void lead(ClusterView view) {
        statuses.changed(new Changed(last, view, Set.of(), Set.of("db"), Set.of()));
        last = view;
        statuses.lead(view);
    }

    static ClusterView withUnready(ClusterView view, String name) {
        PodState pod = Objects.requireNonNull(view.pod("db", name));
        return view.apply(new Change.PodPut(pod.with(draft -> draft.ready = false)));
    }
}
