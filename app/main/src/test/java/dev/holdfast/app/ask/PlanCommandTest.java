package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where members would run, on the command line. */
final class PlanCommandTest {
    private static final String DEMO = "src/test/resources/two-pending/cluster";
    private static final Path STORE = Path.of("../../manifests/examples/store.yaml");

    @TempDir private Path folder;

    /** Plans the example after a change of its text. */
    private Run plan(String from, String to, String... more) throws IOException {
        Path file = folder.resolve("changed.yaml");
        String text = Files.readString(STORE);
        assertThat(text).contains(from);
        Files.writeString(file, text.replace(from, to));
        String[] all = new String[more.length + 5];
        System.arraycopy(
                new String[] {"plan", "-f", file.toString(), "--state", DEMO}, 0, all, 0, 5);
        System.arraycopy(more, 0, all, 5, more.length);
        return Run.of(all);
    }

    @Test
    void aNewDatabaseGetsAMemberInEachZone() throws IOException {
        Run run = plan("replicas: 3", "replicas: 3");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.fromVerdict()).startsWith("Yes: ").contains("zone a", "zone b", "zone c");
        assertThat(run.out().lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void memberThatFitsNowhereIsSaidFirst() throws IOException {
        Run run = plan("cpu: \"2\"", "cpu: \"17\"");

        assertThat(run.exitCode()).isEqualTo(ExitCode.NO);
        assertThat(run.fromVerdict())
                .startsWith(
                        "No: db/store-0 has no node; not on a1 to a3, b1 to b3, c1 to c3: the node has");
    }

    @Test
    void aFilterThatIsNotLookedAtLeavesTheAnswerOpen() throws IOException {

        Run run = plan("containers:\n", "resourceClaims: [{name: gpu}]\n      containers:\n");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(run.fromVerdict()).startsWith("Unknown: not checked: its resourceClaims.");
    }

    @Test
    void aClaimOfAMissingStorageClassGetsNoVolume() throws IOException {
        Run run = plan("storageClassName: longhorn", "storageClassName: fast");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).contains("there is no StorageClass fast");
    }

    @Test
    void objectsThatNoRuleReadsAreLeftOut() throws IOException {
        Run run =
                plan(
                        "apiVersion: apps/v1",
                        "apiVersion: v1\nkind: Service\n---\napiVersion: apps/v1");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aCandidatePolicyIsComparedWithTheOneThatIsThere() throws IOException {
        Path policy = folder.resolve("policy.yaml");
        Files.writeString(
                policy,
                """
                apiVersion: holdfast.dev/v1alpha1
                kind: DataPlacementPolicy
                metadata: {name: postgres, namespace: db}
                spec:
                  selector: {matchLabels: {cnpg.io/cluster: pay}}
                  roles: [{name: postgres, replication: {factor: 3}, survive: [{lose: {zone: 2}}]}]
                """);

        Run run = Run.of("plan", "--state", DEMO, "--policy", policy.toString());

        assertThat(run.out()).contains("any 1 zone", "any 2 zones");
    }

    @Test
    void oneRoleThatStopsWithoutAZoneMakesTheAnswerNoAndIsNamed() throws IOException {
        String roles =
                """
                roles: [
                   {name: everybody, replication: {factor: 3}, quorum: {write: All}, survive: [{lose: {zone: 1}}]},
                   {name: majority,\
                """;

        Run run = plan("roles: [{", roles, "--lose", "zone=a");

        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(ExitCode.NO);
        assertThat(run.fromVerdict())
                .startsWith("No: db/store does not work without zone a.")
                .containsPattern("\\(everybody\\) .* the data cannot be written, even without")
                .containsPattern("\\(majority\\) .* zone a is down; works now");
    }

    @Test
    void aDatabaseThatIsNotThereIsNamed() {
        Run run = Run.of("plan", "sts/nobody", "-n", "db", "--state", DEMO);

        assertThat(run.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(run.err()).isEqualTo("holdfast: there is no StatefulSet db/nobody\n");
    }
}
