package dev.holdfast.app.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.Permission;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that change a cluster, for a user who may only list its objects. */
final class MissingPermissionsTest {
    private static final String STATEFUL_SET = "/apis/apps/v1/namespaces/db/statefulsets/keys";
    private static final List<String> OF_QUERY =
            List.of("get pods/portforward", "create pods/portforward", "get secrets");
    private static final List<String> OF_MOVE =
            List.of(
                    "patch statefulsets",
                    "delete persistentvolumeclaims",
                    "get dataplacementpolicies.holdfast.dev",
                    "get leases in namespace kube-node-lease",
                    "manifests/examples/roles/replace.yaml");

    private final FlakyApiServer server;

    MissingPermissionsTest(@TempDir Path folder) throws IOException {
        this.server = new FlakyApiServer(LocalEtcd.cluster(), folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--yes", "--unattended"})
    void noPodIsRestartedWithoutTheLease(String option) {
        Run run = server.run("move", "--to-copies", "-A", option);

        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err())
                .contains(
                        "you may not create leases in namespace kube-system",
                        "update leases in namespace kube-system",
                        "no pod was evicted");
        assertThat(server.asked).noneMatch(path -> path.endsWith("/eviction"));
    }

    @Test
    void aReplacementNamesWhatTheQueryAndTheMoveWillNeed() {
        Run run = replace();

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err())
                .contains("patch nodes", "create leases", "no node was cordoned")
                .contains(OF_QUERY)
                .contains(OF_MOVE);
    }

    @Test
    void aMoveWithAPlanNamesAllThatThePlanNeeds() {
        Run run = move();

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err()).contains("nothing was changed").contains(OF_MOVE);
    }

    @Test
    void aMoveThatFailsAtItsFirstRequestNamesAllOthers() {
        server.fail(STATEFUL_SET, 403, Integer.MAX_VALUE);

        assertThat(move().err())
                .contains("could not read StatefulSet keys", "get statefulsets")
                .contains(OF_QUERY)
                .contains(OF_MOVE);
    }

    @Test
    void aMoveNamesNoPermissionThatTheUserHas() throws IOException {
        server.grants = new ExampleRoles("replace.yaml", "db")::grant;
        server.fail(STATEFUL_SET, 403, Integer.MAX_VALUE);

        assertThat(move().err())
                .contains("could not read StatefulSet keys")
                .doesNotContain("also need", "replace.yaml");
    }

    @Test
    void theExampleGrantsAllThatAReplacementAndAMoveCheck() throws IOException {
        ExampleRoles roles = new ExampleRoles("replace.yaml", "db");
        var _ = replace();
        var _ = move();

        assertThat(server.reviewed)
                .contains(
                        Permission.to("patch", "", "nodes"),
                        Permission.to("get", "", "secrets").in("db"),
                        Permission.to("delete", "", "persistentvolumeclaims")
                                .in("db")
                                .named("data-keys-0"));
        // A command first asks about all namespaces, and then about those that it needs.
        assertThat(server.reviewed)
                .filteredOn(it -> !roles.grant(it))
                .filteredOn(
                        it -> !server.reviewed.contains(it.in("db")) || !roles.grant(it.in("db")))
                .isEmpty();
    }

    @Test
    void theExampleGrantsAllListsOfAReplacementAndAMove() throws IOException {
        var _ = replace();
        var _ = move();

        assertThat(server.listed)
                .contains(Permission.to("list", "holdfast.dev", "datareports"))
                .allMatch(new ExampleRoles("replace.yaml", "db")::grant);
    }

    @Test
    void theExampleGivesNoCredentialsOfOtherNamespaces() throws IOException {
        ExampleRoles roles = new ExampleRoles("replace.yaml", "db");

        assertThat(
                        List.of(
                                Permission.to("get", "", "secrets").in("kube-system"),
                                Permission.to("patch", "apps", "statefulsets").in("kube-system"),
                                Permission.to("create", "", "pods/portforward").in("kube-system"),
                                Permission.to("list", "", "secrets").in("db")))
                .noneMatch(roles::grant);
    }

    @Test
    void theExampleForReplacementsIncludesTheOneForReboots() throws IOException {
        assertThat(new ExampleRoles("drain.yaml", "db").permissions())
                .isNotEmpty()
                .allMatch(new ExampleRoles("replace.yaml", "db")::grant);
    }

    private Run replace() {
        return server.run("drain", "n0", "--replace");
    }

    private Run move() {
        return server.run("move", "db/keys-0", "--yes");
    }
}
