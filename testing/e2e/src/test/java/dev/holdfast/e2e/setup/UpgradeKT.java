package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Manifests;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.HookCaller;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.e2e.fixture.WatchedMembers;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.LocalPod;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A rolling update from the version that {@code testing/harness/binaries/old-holdfast} builds. The
 * old one works alone, then beside a new one, then the new one works alone.
 *
 * <p>Each instance must keep what the other has promised. The old version comes from the clone's
 * history, so a shallow clone skips this test.
 */
@Tag("full")
@ControlPlane(scheduler = Scheduler.MANUAL, nodeMonitorGracePeriodSeconds = 120)
class UpgradeKT {
    private static final int RACES = 20;
    private static final int DATABASES = 8;
    private static final int ROUNDS = 3;

    /** The namespace of the example policies. */
    private static final String EXAMPLES = "db";

    private final Cluster cluster;
    private final List<String> a;
    private final List<String> b;

    /** Its databases run. */
    private final String running;

    /** No scheduler takes its members: the test asks for their bindings. */
    private final String pending;

    UpgradeKT(Cluster cluster) {
        this.cluster = cluster;
        this.a = cluster.addNodes("a", 2);
        this.b = cluster.addNodes("b", 2);
        cluster.addNodes("c", 2);
        this.running = cluster.namespace();
        this.pending = cluster.namespace();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void oldAndNewInstancesKeepEachOthersPromises(@TempDir Path folder)
            throws GeneralSecurityException, IOException, InterruptedException {
        Path sources =
                Terminal.ofDeveloper(folder).installed("testing/harness/binaries/old-holdfast");
        Installed old =
                Installed.oneOf(
                        cluster, sources.resolve("manifests/install").toString(), command(sources));
        cluster.kubectl("create", "namespace", EXAMPLES).orThrow();
        old.apply(EXAMPLES, examplePolicies(sources));
        old.enforce(running, names("db", DATABASES));
        old.enforce(pending, names("race", RACES));
        old.enforce(pending, List.of("before", "after"));
        try (var members = new WatchedMembers(cluster, old, running, "app")) {
            names("db", DATABASES)
                    .forEach(name -> cluster.createStatefulSet(database(running, name)));
            members.awaitRunning(3 * DATABASES);
            createPending(names("race", RACES));
            createPending(List.of("before", "after"));
            var oldHooks = new HookCaller(cluster, old.pods().getFirst());
            assertAllowed(oldHooks, "before-0", a.getFirst());
            String policies = specs();

            Installed upgraded = Installed.oneOf(cluster, Manifests.INSTALL, Holdfast.program());
            var newHooks = new HookCaller(cluster, upgraded.pods().getFirst());

            eachRefusesWhatTheOtherHasPromised(oldHooks, newHooks);
            onlyOneOfTwoMembersWinsARace(oldHooks, newHooks);
            bothBindMembers(members, old, upgraded);
            // The API server may keep to one instance for longer than a promise lasts.
            assertAllowed(oldHooks, "before-0", a.getFirst());
            assertAllowed(newHooks, "after-0", a.getFirst());

            cluster.await(() -> oldHooks.evict(pod(running, "db0-0")).allowed(), "db0-0 may go");
            old.pods().forEach(LocalPod::stop);
            assertRefused(newHooks.evict(pod(running, "db0-1")));
            assertRefused(newHooks.bind(pod(pending, "before-2"), a.getLast()));
            assertRefused(newHooks.bind(pod(pending, "after-2"), a.getLast()));
            assertThat(specs()).isEqualTo(policies);
            acceptsTheOldPolicies(upgraded);
        }
    }

    /** The status goes first, so that it is the new instance's. */
    private void acceptsTheOldPolicies(Installed upgraded) {
        cluster.kubectl("get", "dpp", "-n", EXAMPLES, "-o=name")
                .orThrow()
                .output()
                .lines()
                .forEach(policy ->
                        cluster.kubectl(
                                        "patch",
                                        policy,
                                        "-n",
                                        EXAMPLES,
                                        "--subresource=status",
                                        "--type=merge",
                                        "-p={\"status\":null}")
                                .orThrow());
        upgraded.awaitCondition(EXAMPLES, "Accepted", true);
    }

    private static String examplePolicies(Path sources) throws IOException {
        List<String> policies = new ArrayList<>();
        try (Stream<Path> files = Files.list(sources.resolve("manifests/examples/policies"))) {
            for (Path file :
                    files.filter(it -> it.toString().endsWith(".yaml")).sorted().toList()) {
                policies.add(Files.readString(file));
            }
        }
        return String.join("---\n", policies);
    }

    private void eachRefusesWhatTheOtherHasPromised(HookCaller old, HookCaller upgraded) {
        assertRefused(upgraded.bind(pod(pending, "before-1"), a.getLast()));
        assertAllowed(upgraded, "before-1", b.getFirst());
        assertRefused(old.bind(pod(pending, "before-2"), a.getLast()));
        assertRefused(old.bind(pod(pending, "before-2"), b.getLast()));

        assertAllowed(upgraded, "after-0", a.getFirst());
        assertRefused(old.bind(pod(pending, "after-1"), a.getLast()));
        assertAllowed(old, "after-1", b.getFirst());
        assertRefused(upgraded.bind(pod(pending, "after-2"), a.getLast()));
        assertRefused(upgraded.bind(pod(pending, "after-2"), b.getLast()));
    }

    private void onlyOneOfTwoMembersWinsARace(HookCaller old, HookCaller upgraded) {
        try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String name : names("race", RACES)) {
                Pod first = pod(pending, name + "-0");
                Pod second = pod(pending, name + "-1");
                var ofOld =
                        CompletableFuture.supplyAsync(() -> old.bind(first, a.getFirst()), callers);
                var ofNew =
                        CompletableFuture.supplyAsync(
                                () -> upgraded.bind(second, a.getLast()), callers);
                assertThat(List.of(ofOld.join(), ofNew.join()))
                        .as(name)
                        .satisfiesOnlyOnce(answer -> assertThat(answer.allowed()).isTrue());
            }
        }
    }

    /** Both kube-schedulers schedule every member, and the API server chooses whom it asks. */
    private void bothBindMembers(WatchedMembers members, Installed old, Installed upgraded) {
        double ofOld = old.calls("bindings");
        double ofNew = upgraded.calls("bindings");
        int round = 0;
        while (round++ < ROUNDS
                || old.calls("bindings") == ofOld
                || upgraded.calls("bindings") == ofNew) {
            // The API server would keep its connections to the old instance.
            cluster.cutServiceConnections();
            List<String> before = members.pods().stream().map(UpgradeKT::uid).toList();
            cluster.client().pods().inNamespace(running).delete();
            members.await(
                    () -> members.pods().stream().map(UpgradeKT::uid).noneMatch(before::contains),
                    "all members are deleted");
            members.awaitRunning(3 * DATABASES);
        }
        System.out.printf(
                "the old instance answered %.0f bindings, the new one %.0f%n",
                old.calls("bindings") - ofOld, upgraded.calls("bindings") - ofNew);
    }

    private static void assertRefused(HookCaller.Answer answer) {
        assertThat(answer).matches(HookCaller.Answer::isRefusal, "is a refusal by the policy");
    }

    private void assertAllowed(HookCaller instance, String member, String node) {
        assertThat(instance.bind(pod(pending, member), node))
                .matches(HookCaller.Answer::allowed, "is allowed");
    }

    private void createPending(List<String> databases) {
        databases.forEach(
                name -> cluster.createStatefulSet(database(pending, name).scheduledBy("nobody")));
        for (String name : databases) {
            var members = cluster.client().pods().inNamespace(pending).withLabel("app", name);
            cluster.await(
                    () -> members.list().getItems().size() == 3,
                    "the members of " + name + " exist");
        }
    }

    private static StatefulSetSpec database(String namespace, String name) {
        return StatefulSetSpec.of(namespace, name, 3).parallel();
    }

    private Pod pod(String namespace, String name) {
        return cluster.client().pods().inNamespace(namespace).withName(name).require();
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }

    /** The policies as the API server shows them, by the CustomResourceDefinition of the moment. */
    private String specs() {
        return cluster.kubectl("get", "dpp", "-A", "-o=jsonpath={.items[*].spec}")
                .orThrow()
                .output();
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
    }

    private static List<String> command(Path sources) {
        return List.of(sources.resolve("holdfast").toString());
    }
}
