package dev.holdfast.controller.installation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.view.Schedulers.Mismatch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SchedulerVersionTest {
    private static final String CLUSTER = "v1.35.4-eks-abc";

    @ParameterizedTest
    @CsvSource({
        "registry.k8s.io/kube-scheduler:v1.36.0, 36",
        "mirror:5000/kube-scheduler:1.37.2-eks-1-37-4@sha256:abc, 37",
        "kube-scheduler:v1.33.9, 33"
    })
    void aNewerOneDoesNotFitNorOneThatIsTwoVersionsBehind(String image, int minor) {
        assertThat(SchedulerVersion.compare(image, CLUSTER)).contains(new Mismatch(minor, 35));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kube-scheduler:v1.35.9",
                "kube-scheduler:v1.34.0",
                "kube-scheduler:latest",
                "kube-scheduler@sha256:123",
                "mirror:1.99/kube-scheduler"
            })
    void nothingIsSaidOfOneThatFitsOrHasNoVersion(String image) {
        assertThat(SchedulerVersion.compare(image, CLUSTER)).isEmpty();
    }
}
