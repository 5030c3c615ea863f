package dev.holdfast.dryrun.advice;

import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Examples;
import dev.holdfast.reason.NodeClosure;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageCommands;
import dev.holdfast.replica.DisksToAdd;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.StorageSystemState.Hosts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice to start db-0 empty in zone c, where a node there takes no copy of a volume. */
final class MoveAdviceTest {
    private static final String THREE = "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";

    private final SmallCluster cluster =
            new SmallCluster("db")
                    .nodes("a1", "a2", "b1", "c1", "c2")
                    .db("db-0@a1", "db-1@a2", "db-2@b1")
                    .storageClass("disks", false, "a", "b", "c")
                    .claimingOwner(true, "disks")
                    .enforce(THREE);

    /** Returns the first advice where each member has one copy, and a node of zone c takes none. */
    private AdviceStep adviceWithClosed(String node, Optional<Hosts> hosts) {
        cluster.pinned("db-0", "a1")
                .pinned("db-1", "a2")
                .pinned("db-2", "b1")
                .put(
                        new Change.StorageSystemPut(
                                new StorageSystemState(
                                        "storage",
                                        List.of(),
                                        Set.of(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        hosts,
                                        /* outside= */ false,
                                        Set.of(node),
                                        Optional.empty())));
        AdviceStep step =
                Examples.advice(cluster)
                        .goals()
                        .getFirst()
                        .suggestions()
                        .getFirst()
                        .steps()
                        .getFirst();
        assertThat(step.text()).startsWith("replace db-0 by an empty member on c1");
        return step;
    }

    @ParameterizedTest
    @ValueSource(strings = {"Warn", "Enforce"})
    void noMemberIsEmptiedForANodeThatTakesNoCopy(String enforcement) {
        cluster.policy(
                "p",
                "{enforcement: %s, selector: {matchLabels: {app: db}}, roles: [{%s}]}"
                        .formatted(enforcement, THREE));

        AdviceStep step = adviceWithClosed("c1", Optional.empty());

        assertThat(step.command()).isEmpty();
        assertThat(step.caution())
                .contains(
                        "c1 takes no copy now, so the new volume would be on another node. First let storage put new copies on c1, and check again.");
    }

    @Test
    void anotherNodeThatTakesNoCopyIsNamedBesideTheCommand() {
        AdviceStep step = adviceWithClosed("c2", Optional.empty());

        assertThat(step.isDoneByCommand()).isTrue();
        assertThat(step.caution().orElseThrow())
                .contains("That cannot be undone", "may also choose c2", "cordon that node");
    }

    @Test
    void theCommandForAWipedDiskDoesNotPassForTheReplacement() {
        Hosts hosts = hosts(Map.of("c1", NodeClosure.UNREADY), "c1");

        AdviceStep step = adviceWithClosed("c1", Optional.of(hosts));

        assertThat(step.command()).contains("add c1 d");
        assertThat(step.isDoneByCommand()).isFalse();
        assertThat(step.caution().orElseThrow())
                .endsWith("The command for the disk does not replace the member.");
    }

    @Test
    void aFullNodeIsNamedBesideAWipedOne() {
        cluster.nodes("c3");
        Hosts hosts = hosts(Map.of("c2", NodeClosure.UNREADY, "c3", NodeClosure.FULL), "c2");

        assertThat(adviceWithClosed("c2", Optional.of(hosts)).caution().orElseThrow())
                .contains("remove disk d of c2", "may also choose c2, c3");
    }

    @Test
    void aWipeThatTheStorageSystemHasNotNoticedIsNamedToo() {
        cluster.put(
                new Change.ListedPut(
                        List.of(new ListedFact.WipedDisks("c1", NOW.getEpochSecond()))));

        adviceWithClosed("a1", Optional.of(hosts(Map.of(), "none")));
        Function<Instant, Optional<String>> first =
                time ->
                        DisksToAdd.forNewVolumes(
                                        cluster.view().at(time), cluster.pod("db-0"), List.of("c1"))
                                .map(Remedy::action);

        assertThat(first.apply(NOW.plusSeconds(35)).orElseThrow())
                .contains("remove the wiped disks of c1 in storage and add them anew");
        assertThat(first.apply(NOW.plusSeconds(7200))).isEmpty();
    }

    private static Hosts hosts(Map<String, NodeClosure> closed, String wiped) {
        return new Hosts(
                "storage",
                "host-",
                closed,
                Map.of(wiped, List.of("d")),
                Optional.of(new Commands()),
                Set.of(),
                Map.of(),
                Optional.empty(),
                Optional.empty());
    }

    private record Commands() implements StorageCommands {
        @Override
        public String addAnew(String namespace, String node, String disk) {
            return "add " + node + " " + disk;
        }

        @Override
        public String followPod(String namespace, String volume, OptionalInt copies) {
            return "follow " + volume;
        }
    }
}
