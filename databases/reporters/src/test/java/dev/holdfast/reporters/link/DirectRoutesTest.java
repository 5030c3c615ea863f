package dev.holdfast.reporters.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which addresses have a route. No connection is made. */
final class DirectRoutesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "169.254.1.1",
                "::ffff:169.254.1.1",
                "fe80::1",
                "224.0.0.1",
                "ff02::1",
                "0.0.0.0",
                "::",
                "255.255.255.255",
                "localhost"
            })
    void anAddressThatNoPodHasIsRefused(String address) {
        Pod pod = Recorded.pod("db-0", "db", address);

        assertThatThrownBy(() -> new DirectRoutes(true).to("ns", pod, 80))
                .isInstanceOf(Unanswered.class);
    }

    @Test
    void theHostsNetworkNeedsAnAdministrator() throws Unanswered {
        Pod pod =
                new Pod(
                        "db-0",
                        "u",
                        true,
                        0,
                        List.of("10.0.0.1"),
                        true,
                        "h",
                        "",
                        Map.of(),
                        Map.of());

        assertThatThrownBy(() -> new DirectRoutes(false).to("ns", pod, 80))
                .hasMessageContaining("host's network");
        assertThat(new DirectRoutes(true).to("ns", pod, 80)).hasToString("/10.0.0.1:80");
    }

    @Test
    void theDomainIsThatOfTheKubelet() {
        assertThat(DirectRoutes.domainIn(List.of("search svc.svc.east svc.east east")))
                .isEqualTo("east");
        assertThat(DirectRoutes.domainIn(List.of("search example"))).isEqualTo("cluster.local");
    }
}
