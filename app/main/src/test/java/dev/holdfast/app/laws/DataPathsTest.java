package dev.holdfast.app.laws;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.holdfast.app.laws.StoredData.Peers;
import dev.holdfast.app.laws.StoredData.Storage;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.scaledown.Departure;
import dev.holdfast.testkit.Effort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Data that goes is judged alike on every path. The rows are the ways in which data lives, with
 * what is known of the other members; the columns are the {@link DataPath}s. The cells are
 * model-labelled.
 */
final class DataPathsTest {

    /**
     * A cell is y if the step is allowed, D if it is refused or unknown because of the data, and n
     * if for another cause. It is w for advice that says that data goes, and - if there is no such
     * step. The rows OLD, AS_OLD and CURRENT are the controls of UNKNOWN, NEW and BEHIND.
     */
    private static final String TABLE =
            """
            PVC        OLD     y y y y y D y y y - w y y y y y y
            PVC        AS_OLD  y y y y y D y y y - w y y y y y y
            PVC        NEW     y y y y y D D D D - w y y y y y y
            PVC        CURRENT y y y y y D y y y - w y y y y y y
            PVC        BEHIND  n n n n n D n D D - - n n y n n y
            PVC        UNKNOWN y y y y y D D D D - w y y y y y y
            SCRATCH    OLD     y y y y y D y y y y - y y y y y y
            SCRATCH    AS_OLD  y y y y y D y y y y - y y y y y y
            SCRATCH    NEW     y y y y y D D y y y - y y y y y y
            SCRATCH    CURRENT y y y y y D y y y y - y y y y y y
            SCRATCH    BEHIND  n n n n n D n n n n - n n y n n y
            SCRATCH    UNKNOWN y y y y y D D y y y - y y y y y y
            EMPTY_DIR  OLD     y y y y y y y y y - w y y D y y D
            EMPTY_DIR  AS_OLD  y y y y D D y y y - w y y D y y D
            EMPTY_DIR  NEW     D D D D D D D D D - w D D D D D D
            EMPTY_DIR  CURRENT y y y y y y y y y - w y y D y y D
            EMPTY_DIR  BEHIND  D D D D D D n D D - - D D D D D D
            EMPTY_DIR  UNKNOWN D D D D D D D D D - - D D D D D D
            BESIDE_PVC OLD     y y y y y y y y y y - y y D y y D
            BESIDE_PVC AS_OLD  y y y y D D y y y y - y y D y y D
            BESIDE_PVC NEW     D D D D D D D D D D - D D D D D D
            BESIDE_PVC CURRENT y y y y y y y y y y - y y D y y D
            BESIDE_PVC BEHIND  D D D D D D n D D D - D D D D D D
            BESIDE_PVC UNKNOWN D D D D D D D D D D - D D D D D D
            PINNED     OLD     y y y y n D y y n - w y y y y y D
            PINNED     AS_OLD  y y y y n D y y n - w y y y y y D
            PINNED     NEW     y y y y n D y D n - w y y y y y D
            PINNED     CURRENT y y y y n D y y n - w y y y y y D
            PINNED     BEHIND  n n n n n D n D n - - n n y n n D
            PINNED     UNKNOWN y y y y n D y D n - w y y y y y D
            UNPINNED   OLD     y y y n n n y y n - w y y D y y D
            UNPINNED   AS_OLD  y y y n D D y y n - w y y D y y D
            UNPINNED   NEW     D D D D D D y D n - w D D D D D D
            UNPINNED   CURRENT y y y n n n y y n - w y y D y y D
            UNPINNED   BEHIND  D D D D D D n D n - - D D D D D D
            UNPINNED   UNKNOWN D D D D D D y D n - - D D D D D D
            """;

    /**
     * The classes that evict a pod, or delete it or its claim, with the column that has their
     * question.
     */
    private static final Map<String, DataPath> ACTORS =
            Map.ofEntries(
                    entry("ApiDrainCluster", DataPath.DRAIN_CHECK),
                    entry("ApiServerMember", DataPath.MOVE),
                    entry("ApiServerMoves", DataPath.LEADER_MOVE),
                    entry("EvictionGate", DataPath.POD_CHECK),
                    entry("MemberMove", DataPath.MOVE),
                    entry("MemberPods", DataPath.GUARD_PARKING),
                    entry("MemberSteps", DataPath.MOVE),
                    entry("PlacementRepair", DataPath.MOVE),
                    entry("RestartsInTurn", DataPath.TO_COPIES),
                    entry("WaveEvictions", DataPath.WAVES));

    /** These evict or delete only Holdfast's own pods and objects. */
    private static final Set<String> WITHOUT_MEMBERS =
            Set.of(
                    "ApiServerProbePods",
                    "ClusterReports",
                    "ConfigurationObjects",
                    "DeploymentObjects",
                    "PlaceholderPods");

    @TempDir Path folder;

    static Stream<String> rows() {
        return Effort.cases(TABLE.lines().toList()).stream();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void eachPathGivesItsCell(String row) throws IOException {
        String[] words = row.split(" +", -1);
        StoredData data = new StoredData(Storage.valueOf(words[0]), Peers.valueOf(words[1]));
        List<String> cells = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (DataPath path : DataPath.values()) {
            cells.add(path + " " + path.ask(data, folder));
            expected.add(path + " " + words[2 + path.ordinal()]);
        }

        assertThat(cells).isEqualTo(expected);
    }

    @Test
    void theTableHasEachWayOfStoringWithEachKindOfPeers() {
        assertThat(TABLE.lines().map(row -> List.of(row.split(" +", -1)).subList(0, 2)).distinct())
                .hasSize(Storage.values().length * Peers.values().length);
    }

    @Test
    void eachKindOfStepHasAColumn() {
        List<Class<?>> columns =
                Stream.of(DataPath.values()).<Class<?>>map(path -> path.step).toList();

        assertThat(columns)
                .contains(DataStep.class.getPermittedSubclasses())
                .contains(Departure.class.getPermittedSubclasses());
    }

    @Test
    @Tag("slow")
    void eachClassThatEvictsAPodOrDeletesAnObjectHasAColumn() {
        Set<String> actors = new TreeSet<>();
        for (JavaClass type :
                new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .withImportOption(location -> !location.contains("/checked-tests/"))
                        .withImportOption(location -> !location.contains("-tests.jar"))
                        .importPackages(
                                "dev.holdfast.app",
                                "dev.holdfast.operations",
                                "dev.holdfast.controller")) {
            if (type.getCodeUnitAccessesFromSelf().stream().anyMatch(DataPathsTest::takesAway)) {
                actors.add(type.getName().replaceAll(".*\\.|\\$.*", ""));
            }
        }

        assertThat(actors)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(ACTORS.keySet().stream(), WITHOUT_MEMBERS.stream()).toList());
    }

    private static boolean takesAway(JavaAccess<?> call) {
        String owner = call.getTargetOwner().getName();
        return (owner.startsWith("io.fabric8.") && call.getName().matches("delete|evict"))
                || (owner.matches(".*\\.(Evictions|EvictionGate)(\\$.*)?")
                        && call.getName().matches("evict|delete.*"));
    }
}
