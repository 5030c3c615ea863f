package dev.holdfast.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.kube.ObjectTree;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.yaml.YAMLMapper;

class ObjectTreeTest {
    /** With all metadata that readers use. */
    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata:
              name: db-0
              namespace: db
              uid: 5f7e
              labels: {app: db}
              annotations: {example.org/note: seen}
              creationTimestamp: 2026-01-31T12:00:00Z
              deletionTimestamp: 2026-01-31T13:00:00Z
              ownerReferences: [{kind: StatefulSet, name: db, controller: true}]
            spec: {nodeName: n1}
            """;

    @Test
    void podOfTheApiServerIsTheTreeThatADumpHas() {
        Map<?, ?> dumped = new YAMLMapper().readValue(POD, Map.class);
        GenericKubernetesResource served =
                Serialization.unmarshal(POD, GenericKubernetesResource.class);

        assertThat(ObjectTree.of(Kinds.POD, served)).isEqualTo(dumped);
    }
}
