package dev.holdfast.app.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.Dump;
import dev.holdfast.serving.CallerIdentity;
import dev.holdfast.serving.Request;
import dev.holdfast.serving.WarmUp;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.ViewState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WarmUpBodiesTest {
    @Test
    void hooksFindNoMistakeInWhatIsAskedOfThemBeforeTheProcessIsReady() throws Exception {
        ClusterView view = Dump.read(Path.of("../../manifests/examples/demo/cluster")).view();
        ViewState state = new ViewState.Ready(view);
        List<WarmUp.Rehearsal> rehearsals =
                WebhookWiring.rehearsals(
                        view,
                        () -> state,
                        () -> Schedulers.of("holdfast-scheduler"),
                        Optional.empty());

        assertThat(rehearsals)
                .extracting(each -> each.endpoint().name())
                .containsExactly("pods", "first-pods", "locality", "policies");
        for (WarmUp.Rehearsal each : rehearsals) {
            assertThat(each.bodies()).isNotEmpty();
            for (byte[] body : each.bodies()) {
                Request request = new Request(body, new CallerIdentity("us", Optional.empty()));
                assertThat(each.endpoint().function().apply(request).result().status())
                        .isEqualTo(200);
            }
        }
    }
}
