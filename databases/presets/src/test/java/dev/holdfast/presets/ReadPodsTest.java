package dev.holdfast.presets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.presets.recognition.ReadPods;
import dev.holdfast.view.PodState;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReadPodsTest {
    private final ReadPods read = new ReadPods(Presets.builtIn());

    private static PodState ofDeployment(Map<String, String> labels) {
        return PodState.pending("shop", "one")
                .with(pod -> {
                    pod.owner = Optional.of(new PodState.Owner("ReplicaSet", "one"));
                    pod.labels = labels;
                });
    }

    @Test
    void aStatelessPodWhoseSettingsSayHowManyCopiesThereAreIsRead() {
        assertThat(
                        ofDeployment(
                                Map.of(
                                        "app.kubernetes.io/instance",
                                        "metrics",
                                        "app.kubernetes.io/component",
                                        "vminsert")))
                .matches(read);
        assertThat(ofDeployment(Map.of("cluster", "bus", "component", "broker"))).matches(read);
    }

    @Test
    void podsWithTheSameKeysAreToldApartByTheirValues() {
        PodState broker = ofDeployment(Map.of("cluster", "bus", "component", "broker"));
        PodState web = ofDeployment(Map.of("cluster", "bus", "component", "web"));

        assertThat(Stream.of(web, broker, web, broker).map(read::test))
                .containsExactly(false, true, false, true);
    }

    @Test
    void anApplicationWithTheUsualLabelsIsNot() {
        assertThat(
                        ofDeployment(
                                Map.of(
                                        "app",
                                        "web",
                                        "app.kubernetes.io/name",
                                        "web",
                                        "app.kubernetes.io/instance",
                                        "shop",
                                        "app.kubernetes.io/component",
                                        "server")))
                .doesNotMatch(read);
    }
}
