package dev.holdfast.e2e.installed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.object.DrainLease;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.eviction.volume.WipedNode;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.Thorough;
import dev.holdfast.harness.longhorn.LonghornModel.DrainPolicy;
import dev.holdfast.harness.longhorn.LonghornObjects;
import dev.holdfast.harness.longhorn.SimulatedLonghorn;
import dev.holdfast.view.ClusterView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guard, the scheduler and {@code holdfast drain} beside a simulated Longhorn. */
@SharedInstallation
final class LonghornKT {
    private static final String SINGLE = "replication: {factor: 1}, survive: [{lose: {node: 1}}]";
    private static final String CLAIM = "data-db-0";

    private final Cluster cluster;
    private final Installed holdfast;
    private final List<String> nodes;

    LonghornKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        this.nodes = cluster.addZones(1);
    }

    @AfterEach
    void leaveNoDrain() {
        cluster.client().leases().inNamespace("kube-system").withName("holdfast-drain").delete();
    }

    private String start(String role, int members) {
        String namespace = holdfast.namespaceWithRole(role);
        cluster.createStatefulSet(
                holdfast.members(namespace, members).claiming("data", "longhorn", "1Gi"));
        cluster.in(namespace).awaitServing(members);
        return namespace;
    }

    private List<String> awaitCopies(SimulatedLonghorn longhorn, String namespace, int count) {
        cluster.await(
                () -> longhorn.withLastWrite(namespace, CLAIM).size() == count,
                count + " disks have the last write");
        return longhorn.withLastWrite(namespace, CLAIM);
    }

    private CommandResult drainStorage(String node) {
        return cluster.kubectl("drain", node, "--pod-selector=longhorn.io/node", "--timeout=4s");
    }

    @Test
    void ofTwoNodesWithTheCopiesOneIsDrainedAndTheOtherOnceTheCopiesAreRebuilt() {
        List<String> storage = nodes.subList(0, 2);
        cluster.kubectl("cordon", nodes.getLast()).orThrow();
        SimulatedLonghorn longhorn = cluster.addLonghorn("longhorn", 2);
        longhorn.rebuilds(false);
        String namespace = start(SINGLE, 1);
        awaitCopies(longhorn, namespace, 2);
        holdfast.awaitCondition(namespace, "BesideData", true);
        cluster.kubectl("uncordon", nodes.getLast()).orThrow();
        storage.forEach(node -> cluster.kubectl("cordon", node).orThrow());
        cluster.in(namespace).deletePod("db-0");
        cluster.in(namespace).awaitServing(1);
        holdfast.awaitCondition(namespace, "BesideData", false);
        longhorn.change(model -> model.set(DrainPolicy.ALWAYS_ALLOW));

        var drains =
                storage.stream()
                        .map(node ->
                                CompletableFuture.supplyAsync(
                                        () -> drainStorage(node), Thread::startVirtualThread))
                        .toList();

        assertThat(drains).extracting(drain -> drain.join().exitCode()).containsOnlyOnce(0, 1);
        int kept = drains.getFirst().join().exitCode() == 0 ? 1 : 0;
        assertThat(drains.get(kept).join().errors())
                .contains("HF4001: " + namespace + "/db (db) would lose Reads and Writes");
        assertThat(awaitCopies(longhorn, namespace, 1)).containsExactly(storage.get(kept));

        cluster.kubectl("uncordon", storage.get(1 - kept)).orThrow();
        cluster.in(LonghornObjects.NAMESPACE).awaitServing(3);
        longhorn.rebuilds(true);
        assertThat(awaitCopies(longhorn, namespace, 2)).isEqualTo(storage);
        cluster.await(
                () -> drainStorage(storage.get(kept)).exitCode() == 0,
                "the hold ends before its five minutes");
    }

    @Test
    void aDrainLetsLonghornMoveTheLastCopyBeforeItTakesTheNode() {
        SimulatedLonghorn longhorn = cluster.addLonghorn("longhorn", 1);
        String namespace = start(SINGLE, 1);
        String node = awaitCopies(longhorn, namespace, 1).getFirst();
        assertThat(holdfast.run("drain", node, "--dry-run").exitCode()).isEqualTo(ExitCode.NO);
        longhorn.change(
                model -> model.set(DrainPolicy.BLOCK_FOR_EVICTION_IF_CONTAINS_LAST_REPLICA));

        var drain = holdfast.run("drain", node, "--timeout=1m");

        assertThat(drain.exitCode()).as(drain.out() + drain.err()).isZero();
        assertThat(longhorn.withLastWrite(namespace, CLAIM)).hasSize(1).doesNotContain(node);
    }

    @Test
    @Thorough
    void aPendingMemberFollowsItsDataToANewCopy() {
        SimulatedLonghorn longhorn = cluster.addLonghorn("longhorn", 2);
        String namespace =
                start(
                        "replication: {factor: 1}, survive: [{lose: {node: 1}, after: Failover}], dataLocality: {mode: Required}",
                        1);
        List<String> holders = awaitCopies(longhorn, namespace, 2);
        String third =
                nodes.stream().filter(node -> !holders.contains(node)).findFirst().orElseThrow();
        holdfast.awaitCondition(namespace, "BesideData", true);
        holders.forEach(node -> cluster.kubectl("cordon", node).orThrow());
        cluster.in(namespace).deletePod("db-0");
        cluster.await(
                () ->
                        cluster.kubectl(
                                        "get",
                                        "pod",
                                        "db-0",
                                        "-n",
                                        namespace,
                                        "-o",
                                        "jsonpath={.status.phase} {.spec.affinity}")
                                .output()
                                .matches("Pending .*matchFields.*"),
                "the replacement is pinned to the cordoned nodes");

        longhorn.change(model -> {
            // Longhorn attaches a volume by itself to rebuild it offline.
            String volume = model.volumes().getFirst();
            model.setReplicas(volume, 3);
            model.attach(volume, third);
            model.rebuild();
            model.rebuild();
            model.detach(volume);
        });
        awaitCopies(longhorn, namespace, 3);

        cluster.in(namespace).awaitServing(1);
        assertThat(
                        cluster.client()
                                .pods()
                                .inNamespace(namespace)
                                .withName("db-0")
                                .get()
                                .getSpec()
                                .getNodeName())
                .isEqualTo(third);
    }

    @Test
    @Thorough
    void aMemberWaitsWhileItsOnlyOpenNodeHasNoDriverAndStartsWhenItHas() {
        String bare = nodes.getLast();
        cluster.kubectl("label", "node", bare, SimulatedLonghorn.WITHOUT + "=true").orThrow();
        cluster.addLonghorn("longhorn", 2);
        String namespace = start(SINGLE, 1);
        cluster.kubectl("cordon", nodes.get(0), nodes.get(1)).orThrow();
        cluster.await(
                () ->
                        holdfast.tryEviction(namespace, "db-0")
                                .errors()
                                .contains("db-0 cannot run on another node"),
                "the eviction is refused");

        cluster.in(namespace).deletePod("db-0");
        cluster.in(namespace).awaitMessage("db-0", " HF1009: ");
        cluster.kubectl("label", "node", bare, SimulatedLonghorn.WITHOUT + "-").orThrow();

        cluster.in(namespace)
                .awaitPod(
                        "db-0",
                        pod -> bare.equals(pod.getSpec().getNodeName()),
                        "is on the node that got the driver");
    }

    @Test
    @Thorough
    void aReplacementNamesAllMissingPermissionsBeforeItsFirstChange() throws IOException {
        SimulatedLonghorn longhorn = cluster.addLonghorn("longhorn", 2);
        String node = awaitCopies(longhorn, start(SINGLE, 1), 2).getFirst();
        String roles =
                documentedRoles()
                        .replaceAll(
                                ".*(\\[nodes], verbs: \\[patch]|\\[replicas]|\\[leases], verbs: \\[get]).*\n",
                                "")
                        .replace(", backingimages", "");

        var drain =
                Run.of(
                        "drain",
                        node,
                        "--replace",
                        "--kubeconfig=" + userWith("reader", roles),
                        "--",
                        "true");

        assertThat(drain.exitCode()).as(drain.out() + drain.err()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(drain.err())
                .contains(
                        "get leases in namespace kube-node-lease",
                        "list backingimages.longhorn.io",
                        "patch nodes.longhorn.io",
                        "delete replicas.longhorn.io");
        assertThat(cluster.kubectl("get", "node", node).output())
                .doesNotContain("SchedulingDisabled");
    }

    /** Longhorn does not notice that the Replica of a detached volume was wiped. */
    @Test
    void theCopiesOfAReplacedNodeAreLostForLaterCommandsUntilSomebodyVouches(@TempDir Path work)
            throws Exception {
        SimulatedLonghorn longhorn = cluster.addLonghorn("longhorn", 2);
        String namespace = start(SINGLE, 1);
        List<String> copies = awaitCopies(longhorn, namespace, 2);
        cluster.in(namespace).kubectl("delete", "dpp", "--all").orThrow();
        cluster.in(namespace).kubectl("delete", "statefulset", "db").orThrow();
        cluster.await(() -> cluster.in(namespace).pods().isEmpty(), "the pod is gone");
        cluster.await(
                () ->
                        cluster.kubectl("get", "volumes.longhorn.io", "-A", "-o=json")
                                .output()
                                .contains("detached"),
                "the volume is detached");
        String other = copies.getLast();

        ClusterView view =
                Dump.read(Files.writeString(work.resolve("dump.yaml"), holdfast.run("dump").out()))
                        .view();
        WipedNode wiped = WipedNode.of(view, copies.getFirst(), Instant.now()).afterReturn(view);

        cluster.apply(
                "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: holdfast-drain, namespace: kube-system, annotations: {holdfast.dev/wiped: '%s'}}, spec: {}}"
                        .formatted(DrainLease.encode(List.of(wiped))));

        assertThat(holdfast.run("drain-check", other, "--replace").exitCode())
                .isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(holdfast.run("dump").out()).contains("holdfast.dev/wiped");
        var second =
                holdfast.run(
                        "drain", other, "--replace", "--start-over", "--timeout=1s", "--", "true");
        assertThat(second.exitCode()).isEqualTo(ExitCode.NO);

        Matcher vouch = Pattern.compile("vouch for it: kubectl (.*)").matcher(second.err());
        assertThat(vouch.find()).as(second.err()).isTrue();
        cluster.kubectl(vouch.group(1).split(" ")).orThrow();
        assertThat(holdfast.run("drain-check", other, "--replace").exitCode()).isZero();
    }

    @Test
    @Thorough
    void aDrainSeesAVolumeThatOnlyLonghornKnows() {
        SimulatedLonghorn longhorn = cluster.addLonghorn("longhorn", 2);
        List<String> copies = awaitCopies(longhorn, start(SINGLE, 1), 2);
        String node =
                nodes.stream().filter(name -> !copies.contains(name)).findFirst().orElseThrow();
        longhorn.change(model -> {
            model.set(DrainPolicy.ALWAYS_ALLOW);
            model.create("kept", List.of(node));
            model.attach("kept", node);
            model.detach("kept");
        });
        cluster.await(
                () ->
                        holdfast.run("drain-check", node, "--replace").exitCode()
                                == ExitCode.CANNOT_TELL,
                "the volume keeps its node");

        var drain = holdfast.run("drain", node, "--replace", "--timeout=1s", "--", "true");

        assertThat(drain.exitCode()).as(drain.out() + drain.err()).isEqualTo(ExitCode.NO);
        assertThat(drain.err()).contains("volume kept of longhorn, which has no PersistentVolume");
    }

    /** Gives a new user the roles {@code holdfast-drain} of a manual. */
    private Path userWith(String user, String roles) {
        cluster.apply(roles);
        cluster.kubectl(
                        "create",
                        "clusterrolebinding",
                        user,
                        "--clusterrole=holdfast-drain",
                        "--user=" + user)
                .orThrow();
        cluster.kubectl(
                        "create",
                        "rolebinding",
                        user,
                        "-n",
                        "kube-system",
                        "--role=holdfast-drain",
                        "--user=" + user)
                .orThrow();
        return cluster.kubeconfigFor(user);
    }

    private static String documentedRoles() throws IOException {
        return Files.readString(Terminal.ROOT.resolve("manifests/examples/roles/drain.yaml"));
    }

    private static String block(String page, String start) throws IOException {
        String text = Files.readString(Terminal.ROOT.resolve("docs").resolve(page));
        int from = text.indexOf('\n', text.indexOf(start)) + 1;
        return text.substring(from, text.indexOf("```", from));
    }

    /**
     * Prepares the manual's recipe. Its {@code reinstall.sh} waits until {@link #wipeNext} has
     * wiped the node.
     */
    private Terminal withRecipe(Path work, Path kubeconfig) throws IOException {
        Map<String, String> scripts =
                Map.of(
                        "replace.sh",
                        block("reference/replaced-disks.md", "```sh\n#!/bin/sh"),
                        "reinstall.sh",
                        "#!/bin/sh\ntouch \"wipe-$1\"\nwhile test -e \"wipe-$1\"; do sleep 0.1; done\n");
        for (var script : scripts.entrySet()) {
            Files.setPosixFilePermissions(
                    Files.writeString(work.resolve(script.getKey()), script.getValue()),
                    PosixFilePermissions.fromString("rwx------"));
        }
        Terminal terminal = Terminal.ofDeveloper(work);
        return terminal.withOnPath(terminal.installed("scripts/tool", "jq").getParent())
                .withOnPath(Path.of(cluster.kubectlProgram()).getParent())
                .with("KUBECONFIG", kubeconfig);
    }

    private static Terminal.Started replace(
            Terminal terminal, List<String> program, Path work, int most) {
        String max = "--max=" + most;
        return terminal.start(
                Stream.concat(
                                program.stream(),
                                Stream.of(
                                        "drain",
                                        "--all",
                                        max,
                                        "--replace",
                                        "--restart-wait=0s",
                                        "--timeout=90s",
                                        "--",
                                        "env",
                                        "-C",
                                        work.toString(),
                                        "./replace.sh",
                                        "{}"))
                        .toArray());
    }

    /**
     * Waits for the next command, and wipes its node. Returns that node, and the nodes that had a
     * Replica when the command started.
     */
    private Map.Entry<String, List<String>> wipeNext(
            SimulatedLonghorn longhorn, Path work, Terminal.Started drain) throws IOException {
        Predicate<String> asked = node -> Files.exists(work.resolve("wipe-" + node));
        cluster.await(
                () -> nodes.stream().anyMatch(asked) || !drain.process().isAlive(),
                "a command starts");
        assertThat(nodes)
                .as(Files.readString(drain.out()) + Files.readString(drain.err()))
                .anyMatch(asked);
        String node = nodes.stream().filter(asked).findFirst().orElseThrow();
        String hosts =
                cluster.kubectl(
                                "get",
                                "replicas.longhorn.io",
                                "-A",
                                "-o=jsonpath={.items[*].spec.nodeID}")
                        .orThrow()
                        .output();
        longhorn.change(model -> model.wipeDisk(node));
        Files.delete(work.resolve("wipe-" + node));
        return Map.entry(node, List.of(hosts.split(" ")));
    }

    private void assertEndsWithAllCopies(
            Terminal.Started drain, SimulatedLonghorn longhorn, String namespace)
            throws IOException, InterruptedException {
        boolean ended = drain.process().waitFor(2, TimeUnit.MINUTES);
        assertThat(ended && drain.process().exitValue() == 0)
                .as(Files.readString(drain.out()) + Files.readString(drain.err()))
                .isTrue();
        assertThat(longhorn.withLastWrite(namespace, CLAIM)).isEqualTo(nodes);
        assertThat(cluster.kubectl("get", "nodes.longhorn.io", "-A", "-o=json").output())
                .doesNotContain("holdfast.dev", "\"allowScheduling\": false");
    }

    @Test
    void theRecipeOfTheManualReplacesThreeNodesWithThreeReplicasAndWipesNoReplica(
            @TempDir Path work) throws Exception {
        SimulatedLonghorn longhorn = cluster.addLonghorn("longhorn", 3);
        String namespace = start(SINGLE, 1);
        awaitCopies(longhorn, namespace, 3);
        Terminal terminal = withRecipe(work, userWith("replacer", documentedRoles()));
        List<String> wiped = new ArrayList<>();

        try (var drain = replace(terminal, Holdfast.program(), work, nodes.size())) {
            while (wiped.size() < nodes.size()) {
                var command = wipeNext(longhorn, work, drain);
                assertThat(command.getValue()).doesNotContain(command.getKey());
                wiped.add(command.getKey());
            }
            assertEndsWithAllCopies(drain, longhorn, namespace);
        }

        assertThat(wiped).containsExactlyInAnyOrderElementsOf(nodes);
    }

    @Test
    @Thorough
    void thePrintedCommandAddsAWipedDiskAnew(@TempDir Path work) throws IOException {
        SimulatedLonghorn longhorn = cluster.addLonghorn("longhorn", 3);
        String namespace = start(SINGLE, 1);
        awaitCopies(longhorn, namespace, 3);
        longhorn.change(model -> nodes.subList(1, 3).forEach(model::wipeDisk));
        Matcher command =
                Pattern.compile("disk=.*")
                        .matcher(holdfast.run("drain-check", nodes.getFirst(), "--replace").out());
        assertThat(command.find()).isTrue();

        withRecipe(work, cluster.kubeconfig()).succeed("sh", "-c", command.group());

        assertThat(awaitCopies(longhorn, namespace, 2)).isEqualTo(nodes.subList(0, 2));
    }

    @Test
    @Tag("full")
    void aReplacementThatTheLastReleaseBeganIsFinished(@TempDir Path work) throws Exception {
        SimulatedLonghorn longhorn = cluster.addLonghorn("longhorn", 3);
        String namespace = start(SINGLE, 1);
        awaitCopies(longhorn, namespace, 3);
        Terminal terminal = withRecipe(work, cluster.kubeconfig());
        Path release = terminal.installed("testing/harness/binaries/old-holdfast");
        longhorn.rebuilds(false);
        Set<String> wiped = new HashSet<>();
        try (var old =
                replace(terminal, List.of(release.resolve("holdfast").toString()), work, 1)) {
            wiped.add(wipeNext(longhorn, work, old).getKey());
            old.await("(Uncordoned)");
            old.process().destroyForcibly().waitFor();
        }
        longhorn.rebuilds(true);

        try (var drain = replace(terminal, Holdfast.program(), work, 1)) {
            while (wiped.size() < nodes.size()) {
                assertThat(wiped.add(wipeNext(longhorn, work, drain).getKey()))
                        .as("no node is wiped twice")
                        .isTrue();
            }
            assertEndsWithAllCopies(drain, longhorn, namespace);
        }
    }
}
