package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.longhorn.LonghornModel;
import dev.holdfast.harness.longhorn.LonghornObjects;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * After the same steps, the model has the objects that a real Longhorn had. Only times, ids and
 * sizes differ.
 */
final class LonghornModelTest {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String VOLUME = "volume";
    private static final Set<String> CUT_FROM_DUMPS =
            Set.of("state", "status", "reason", "desireState", "lastFailedAt", "evictionRequested");

    private final LonghornModel model = new LonghornModel(InstantSource.fixed(Instant.EPOCH));

    LonghornModelTest() {
        List.of("n1", "n2", "n3", "n4").forEach(node -> model.node(node, "", true, false));
    }

    private void attached(String at, String... replicas) {
        model.create(VOLUME, List.of(replicas));
        model.attach(VOLUME, at);
    }

    @Test
    void aVolumeIsAttachedAndDetached() {
        model.create(VOLUME, List.of("n2", "n3"));
        isAsRecorded("never-attached", "two");
        model.attach(VOLUME, "n1");
        isAsRecorded("attached", "two", "n2", "n3");
        model.detach(VOLUME);
        isAsRecorded("detached", "two", "n2", "n3");
    }

    @Test
    void aReplicaFailsAndIsRebuilt() {
        attached("n3", "n2", "n3");
        model.kill(VOLUME, "n2");
        isAsRecorded("replica-killed", "two", "n3");
        model.rebuild();
        isAsRecorded("rebuilding", "two", "n3");
        model.rebuild();
        isAsRecorded("node-without-longhorn", "two", "n2", "n3");
    }

    @Test
    void aDrainFailsTheReplicasOfItsNode() {
        attached("n2", "n2", "n4");
        model.node("n4", "", true, true);
        model.manager("n4", false);
        isAsRecorded("node-drained", "data-store-0", "n2");
    }

    @Test
    void aReplicaThatIsAskedToMoveTakesWritesUntilItIsStopped() {
        attached("n3", "n1");
        model.requestEviction("n1", true);
        isAsRecorded("eviction-requested", "one", "n1");
        model.manager("n1", false);
        isAsRecorded("last-replica-stopped", "one", "n1");
    }

    @Test
    void aStoppedReplicaLooksHealthyOnALostDisk() {
        attached("n1", "n1", "n3");
        model.detach(VOLUME);
        model.loseDisk("n1");
        isAsRecorded("disk-lost", "idle", "n3");
    }

    @Test
    void aStoppedReplicaOnAWipedDiskServesEmptyAndTheDiskTakesNoNewOneUntilItIsAddedAnew() {
        attached("n1", "n1", "n3");
        model.detach(VOLUME);
        model.wipeDisk("n1");
        model.attach(VOLUME, "n3");
        assertThat(model.servesEmptyReplica(VOLUME)).isTrue();

        List.of("n2", "n4").forEach(model::close);
        model.deleteReplica(VOLUME, "n1");
        model.rebuild();
        assertThat(model.volumesOn("n1")).isEmpty();

        model.addDiskAnew("n1");
        model.rebuild();
        model.rebuild();
        assertThat(model.withLastWrite(VOLUME)).containsExactly("n1", "n3");
    }

    @Test
    void theLastReplicaIsGuardedUntilItsEvictionIsRequestedOrAWipedOnePassesForHealthy() {
        attached("n1", "n1");
        assertThat(model.deleteReplica(VOLUME, "n1")).isFalse();
        model.requestEviction("n1", true);
        assertThat(model.deleteReplica(VOLUME, "n1")).isTrue();

        attached("n2", "n2", "n3");
        model.detach(VOLUME);
        model.wipeDisk("n2");
        assertThat(model.deleteReplica(VOLUME, "n3")).isTrue();
        assertThat(model.withLastWrite(VOLUME)).isEmpty();
    }

    @Test
    void anEvictionMovesAReplicaOnlyToASpareNode() {
        attached("n1", "n1", "n2", "n3");
        model.close("n4");
        model.requestEviction("n1", true);
        model.rebuild();
        model.rebuild();
        assertThat(model.withLastWrite(VOLUME)).containsExactly("n1", "n2", "n3");

        model.open("n4");
        model.rebuild();
        model.rebuild();
        assertThat(model.withLastWrite(VOLUME)).containsExactly("n2", "n3", "n4");
    }

    @Test
    void anEngineNoticesALostNode() {
        attached("n3", "n2", "n3");
        model.node("n2", "", false, false);
        isAsRecorded("node-down", "two", "n3");
    }

    @Test
    void anEngineThatDiesWithItsNodeNoticesNothing() {
        attached("n2", "n2", "n4");
        model.kill(VOLUME, "n4");
        model.rebuild();
        model.rebuild();
        model.node("n2", "", false, false);
        isAsRecorded("node-down", "data-store-0", "n2", "n4");
    }

    @Test
    void aBestEffortVolumeGetsItsReplicaAtTheFirstAttachment() {
        model.createFollowing(VOLUME, 1);
        isAsRecorded("follow-parallel-start", "q4/d-db-2");
        model.attach(VOLUME, "n1");
        isAsRecorded("follow-three-members", "db/d-db-0", "n1");
    }

    @Test
    void itsReplicaFollowsItBeforeTheOldOneGoesButNotToAFullDisk() {
        model.createFollowing(VOLUME, 1);
        model.attach(VOLUME, "n4");
        model.fill("n1", true);
        model.attach(VOLUME, "n1");
        model.rebuild();
        isAsRecorded("follow-stuck-remote", "room/d-a-0", "n4");

        model.fill("n1", false);
        model.rebuild();
        assertThat(model.volumesOn("n1")).containsExactly(VOLUME);
        assertThat(model.withLastWrite(VOLUME)).containsExactly("n4");
        model.rebuild();
        isAsRecorded("follow-three-members", "db/d-db-0", "n1");
    }

    /** Compares the Volume, its Replicas and their Nodes. */
    private void isAsRecorded(String state, String claim, String... withLastWrite) {
        JsonNode recorded =
                YAML.readTree(RecordedStorageTest.STATES.resolve(state + ".yaml").toFile())
                        .path("items");
        String volume =
                find(
                                recorded,
                                "PersistentVolumeClaim",
                                "/metadata/name",
                                claim.replaceAll(".*/", ""))
                        .stream()
                        .filter(each ->
                                !claim.contains("/")
                                        || claim.startsWith(
                                                each.at("/metadata/namespace").asString() + "/"))
                        .findFirst()
                        .orElseThrow()
                        .at("/spec/volumeName")
                        .asString();
        JsonNode made = YAML.valueToTree(LonghornObjects.of(model));
        List<JsonNode> ours = objectsOf(made, VOLUME);
        List<JsonNode> real = objectsOf(recorded, volume);

        assertThat(ours).hasSameSizeAs(real);
        for (int i = 0; i < ours.size(); i++) {
            isPartOf(state + " " + real.get(i).at("/metadata/name"), "", ours.get(i), real.get(i));
        }
        assertThat(model.withLastWrite(VOLUME)).containsExactly(withLastWrite);
    }

    private static List<JsonNode> objectsOf(JsonNode all, String volume) {
        List<JsonNode> objects = new ArrayList<>(find(all, "Volume", "/metadata/name", volume));
        for (JsonNode replica : find(all, "Replica", "/spec/volumeName", volume)) {
            objects.add(replica);
            find(all, "Node", "/metadata/name", replica.at("/spec/nodeID").asString()).stream()
                    .filter(node -> node.path("apiVersion").asString().startsWith("longhorn.io/"))
                    .forEach(objects::add);
        }
        return objects;
    }

    private static List<JsonNode> find(JsonNode all, String kind, String path, String value) {
        return all.valueStream()
                .filter(object ->
                        object.path("kind").asString().equals(kind)
                                && object.at(path).asString("").equals(value))
                .sorted(Comparator.comparing(object -> object.at("/spec/nodeID").asString("")))
                .toList();
    }

    private static void isPartOf(String where, String field, JsonNode ours, JsonNode real) {
        if (field.equals("conditions")) {
            JsonNode condition = ours.get(0);
            isPartOf(
                    where,
                    "",
                    condition,
                    real.valueStream()
                            .filter(each -> each.path("type").equals(condition.get("type")))
                            .findFirst()
                            .orElseThrow());
        } else if (field.equals("diskStatus")) {
            isPartOf(where, "", ours.iterator().next(), real.iterator().next());
        } else if (ours.isObject()) {
            // The recordings were cut to the fields that Holdfast read at the time.
            ours.forEachEntry((name, value) -> {
                if (!name.equals("disks") && (real.has(name) || !CUT_FROM_DUMPS.contains(name))) {
                    isPartOf(where + "." + name, name, value, real.required(name));
                }
            });
        } else if (field.matches(".*At|name|volumeName|disk(UU)?ID|size|storage.*")) {
            assertThat(ours.asString().isEmpty())
                    .as("%s is empty", where)
                    .isEqualTo(real.asString().isEmpty());
        } else {
            assertThat(ours.asString()).as(where).isEqualTo(real.asString());
        }
    }
}
