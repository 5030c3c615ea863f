package dev.holdfast.placement;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.allowed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.Amount;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A job that fills a member's volume before the member exists runs where the member may run. */
class InitializerTest {
    private static final String INITIALIZERS =
            "initializers: {matchLabels: {job: init}}, survive: [{lose: {zone: 1}}]";

    private final SmallCluster cluster = new SmallCluster().nodes("a1", "a2", "b1", "c1");

    /** Where a pod of a Job that mounts a claim may run. */
    private Set<String> allowedFor(String claim) {
        PodState job =
                PodState.pending("ns", "fill-x7k2p")
                        .with(pod -> {
                            pod.labels = Map.of("job", "init");
                            pod.owner = Optional.of(new PodState.Owner("Job", "fill"));
                            pod.claims = List.of(new PodState.Mount("data", claim));
                        });
        return allowed(cluster.view(), Placement.decide(cluster.view(), job, NOW));
    }

    @Test
    void claimNamesTheMemberWhoseNameChoosesTheGroup() {
        cluster.enforce(
                "%s, replication: {by: Pattern, pattern: '^(shard-[0-9]+)-[0-9]+$', factor: 3}"
                        .formatted(INITIALIZERS));
        cluster.db("shard-0-0@a1", "shard-0-2@b1", "shard-1-0@b1", "shard-1-2@c1");

        assertThat(allowedFor("data-shard-0-1")).containsExactly("c1");
        assertThat(allowedFor("data-shard-1-1")).containsExactly("a1", "a2");
    }

    @Test
    void labelsOfTheClaimChooseTheGroup() {
        cluster.enforce(
                "%s, replication: {by: Labels, labels: [shard], factor: 3}"
                        .formatted(INITIALIZERS));
        Map<String, String> labels = Map.of("app", "db", "shard", "x");
        cluster.pod("one", "a1", labels).pod("two", "b1", labels);

        assertThat(allowedFor("three")).isEmpty();
        assertThat(allowedFor(claim("three", labels))).containsExactly("c1");
    }

    private String claim(String name, Map<String, String> labels) {
        cluster.claim(name, labels, Optional.empty());
        return name;
    }

    @Test
    void pendingMemberThatMountsTheClaimIsNotCountedTwice() {
        cluster.enforce(INITIALIZERS + ", replication: {factor: 3}")
                .db("db-0@a1", "db-1@b1", "db-2")
                .mount("db-2", claim("disk", Map.of()));

        assertThat(allowedFor("disk")).containsExactly("c1");
    }

    @Test
    void dataLocalityOfTheMemberHolds() {
        cluster.enforce(INITIALIZERS + ", replication: {factor: 3}, dataLocality: {mode: Required}")
                .db("db-0")
                .replicated("db-0", Amount.Word.One, "c1");

        assertThat(allowedFor("data-db-0")).containsExactly("c1");
    }

    @Test
    void jobWithTheLabelsOfMembersIsNotCounted() {
        cluster.enforce(INITIALIZERS + ", replication: {factor: 3}").db("db-0@a1", "db-1@b1");
        cluster.pod("fill-x7k2p", "c1", Map.of("app", "db", "job", "init"));
        cluster.db("db-2");
        assertThat(allowed(cluster, "db-2")).hasSizeGreaterThan(1);

        cluster.change(
                "fill-x7k2p", pod -> pod.owner = Optional.of(new PodState.Owner("Job", "fill")));

        assertThat(allowed(cluster, "db-2")).containsExactly("c1");
    }
}
