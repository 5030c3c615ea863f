package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Variants of the clusters in {@code field/replacements}. The right answers are model-labelled. */
final class ProvenDisksTest {
    private static final String BACKUPS = "backups-in-a-host-path-of-one-member";

    @TempDir private Path folder;
    private String state = "";

    private void read(String name) throws IOException {
        state =
                Files.readString(
                        Path.of("src/test/resources/field/replacements", name + ".state.json"));
    }

    /** Replaces a part of the dump. Single quotes stand for double quotes. */
    private void edit(String from, String to) {
        assertThat(state).contains(from.replace('\'', '"'));
        state = state.replace(from.replace('\'', '"'), to.replace('\'', '"'));
    }

    private Run run(String command) throws IOException {
        Path file = Files.writeString(folder.resolve("state.json"), state);
        Run run =
                Run.of(
                        Stream.concat(
                                        Stream.of(command.split(" ", -1)),
                                        Stream.of("--state", file.toString()))
                                .toArray(String[]::new));
        return new Run(run.exitCode(), run.out().replaceAll("\\s+", " "), run.err());
    }

    @ParameterizedTest
    @CsvSource({
        "time=36h, 0",
        "time=1d12h, 0",
        "time=3d, 2",
        "time=0d, 2",
        "time=soon, 2",
        "size=1GB, 2"
    })
    void aReplicaOfTwoDaysHasAllDataOfAShorterRetention(String retention, int exitCode)
            throws IOException {
        read("prometheus-replica-was-never-filled");
        edit("time=90d", retention);

        assertThat(run("drain-check n1 --replace").exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain-check n1 --replace", "waves n1 --replace"})
    void theAnswerNamesTheDatabasesThatItTrusts(String command) throws IOException {
        read("other-members-have-new-volumes");
        assertThat(run(command + " --trust shop/db").out())
                .containsPattern("takes your word .*: shop/\\S+\\.");

        read("control-three-healthy-members");
        assertThat(run(command + " --trust shop/db").out()).doesNotContain("takes your word");
    }

    @Test
    void aHostPathIsProvenByMembersThatMountItUnlessThePolicyNamesOnlyTheClaim()
            throws IOException {
        read(BACKUPS);
        assertThat(run("drain-check n1 --replace").out())
                .contains("hostPath /srv/backups: too few other members mount that path");

        edit(
                "'volumes':[{'name':'data'",
                "'volumes':[{'name':'other','hostPath':{'path':'/srv/backups'}},{'name':'data'");
        assertThat(run("drain-check n1 --replace").exitCode()).isZero();

        edit("'factor':3}", "'factor':3},'volume':{'claims':['data']}");
        assertThat(run("drain-check n1 --replace").out())
                .contains("must not", "volume.claims says");
    }

    @Test
    void aHostPathThatIsOnlyReadIsUnknown() throws IOException {
        read(BACKUPS);
        edit("'mountPath':'/h0'", "'mountPath':'/h0','readOnly':true");

        Run run = run("drain-check n1 --replace");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.out()).contains("/srv/backups", "--accept-data-loss");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    path=/p            | v3.12.0 | 'retention':'36h'     | 0
                    path=/p            | v3.12.0 | 'retention':'3d'      | 2
                    path=/p            | v3.12.0 | 'replicas':2          | 0
                    path=/p            | v3.12.0 | 'retentionSize':'1GB' | 2
                    path=/p            | v3.12.0 |                       | 2
                    retention.time=36h | v3.12.0 | 'retention':'36h'     | 0
                    retention.time=36h | v3.12.0 | 'retention':'3d'      | 2
                    retention.time=36h | v3.10.0 | 'retention':'3d'      | 0
                    retention.time=3d  | v3.10.0 | 'retention':'36h'     | 2
                    retention.time=3d  | v3.12.0 | 'replicas':2          | 2
                    """)
    void theRetentionMayBeInTheResourceOfPrometheus(
            String argument, String version, @Nullable String spec, int exitCode)
            throws IOException {
        read("prometheus-replica-was-never-filled");
        edit("retention.time=90d", argument);
        edit("prometheus:3", "prometheus:" + version);
        if (spec != null) {
            edit(
                    "'items': [",
                    "'items': [{'apiVersion':'monitoring.coreos.com/v1','kind':'Prometheus','metadata':{'name':'main','namespace':'shop'},'spec':{%s}},"
                            .formatted(spec));
        }

        assertThat(run("drain-check n1 --replace").exitCode()).isEqualTo(exitCode);
        state = Files.readString(dump());
        assertThat(run("drain-check n1 --replace").exitCode())
                .as("on its dump")
                .isEqualTo(exitCode);
    }

    private Path dump() throws IOException {
        Run run = Run.of("dump", "--state", folder.resolve("state.json").toString());
        assertThat(run.exitCode()).as(run.err()).isZero();
        return Files.writeString(folder.resolve("dump.json"), run.out());
    }
}
