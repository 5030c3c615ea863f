package dev.holdfast.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.pod.PodMounts;
import dev.holdfast.view.pod.PodResources;
import dev.holdfast.view.pod.Software;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which of two pods with the same labels is no member. Each is given by its owner, its image and
 * its volume.
 */
final class BystandersTest {
    private static PodState pod(String name, String words) {
        String[] word = words.split(" ", -1);
        return PodState.pending("ns", name)
                .with(pod -> {
                    pod.owner =
                            word[0].equals("none")
                                    ? Optional.empty()
                                    : Optional.of(new PodState.Owner(word[0], name));
                    pod.software =
                            new Software(
                                    List.of(
                                            new Software.Container(
                                                    word[1], List.of(), Map.of(), List.of())),
                                    List.of(),
                                    Map.of());
                    pod.claims =
                            word[2].equals("claim")
                                    ? List.of(new PodState.Mount("data", name))
                                    : List.of();
                    pod.needs =
                            new PodNeeds(
                                    Map.of(),
                                    List.of(),
                                    List.of(),
                                    false,
                                    List.of(),
                                    List.of(),
                                    word[2].equals("emptyDir"),
                                    PodMounts.NONE,
                                    PodNeeds.NONE.priority(),
                                    List.of(),
                                    Set.of(),
                                    PodResources.NONE);
                });
    }

    @ParameterizedTest
    @CsvSource({
        "StatefulSet etcd claim, none etcd none, true",
        "StatefulSet etcd emptyDir, ReplicaSet nginx emptyDir, true",
        "StatefulSet etcd claim, StatefulSet nginx none, true",
        "StatefulSet etcd claim, ReplicaSet etcd emptyDir, false",
        "StatefulSet redis claim, DaemonSet redis none, false",
        "StatefulSet redis claim, ReplicaSet redis-sentinel none, false",
        "StatefulSet mongo claim, StatefulSet mongo none, false",
        "StatefulSet etcd none, ReplicaSet restic claim, false",
        "ReplicaSet etcd emptyDir, ReplicaSet restic claim, false",
        "none etcd emptyDir, ReplicaSet nginx none, false"
    })
    void aMemberIsNeverPushedOut(String member, String other, boolean standsBy) {
        assertThat(Bystanders.among(List.of(pod("member", member), pod("other", other))))
                .map(PodState::name)
                .isEqualTo(standsBy ? List.of("other") : List.of());
    }

    @ParameterizedTest
    @CsvSource({"none, true", "None, true", "' NONE ', true", "majority, false"})
    void theDataAnnotationIsReadWhateverItsCaseAndSpaces(String value, boolean standsBy) {
        PodState exporter =
                pod("exporter", "ReplicaSet nginx none")
                        .with(pod -> pod.annotations = Map.of(WellKnown.DATA, value));

        assertThat(Bystanders.among(List.of(pod("member", "StatefulSet etcd claim"), exporter)))
                .isEqualTo(standsBy ? List.of(exporter) : List.of());
    }
}
