package dev.holdfast.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.certs.Authority;
import dev.holdfast.certs.CertificateLifetimes;
import dev.holdfast.certs.RotationRules;
import dev.holdfast.certs.StoredAuthority;
import dev.holdfast.exit.ExitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CertsReportTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    private final Authority authority =
            new RotationRules(CertificateLifetimes.DEFAULT, List.of("holdfast.holdfast.svc"))
                    .created(1, NOW);

    private CertsReport report(Instant now, String... bundles) {
        return CertsReport.of(
                authority.data(), List.of(new CertsReport.Hooks("pods", List.of(bundles))), now);
    }

    @Test
    void anAuthorityThatEverybodyTrustsIsInOrder() {
        CertsReport report = report(NOW, authority.bundle());

        assertThat(report.problems()).isEmpty();
        assertThat(report.toString())
                .startsWith("The certificates are in order.")
                .contains("signs since 2026-03-01", "signs from 2027-03-01", "pods trusts");
    }

    @Test
    void aWebhookThatDoesNotTrustBothRootsIsAProblem() {
        String current = authority.current().certificatePem();

        assertThat(report(NOW, authority.bundle(), current, "").problems())
                .singleElement()
                .asString()
                .contains("pods does not trust these roots in 2 of 3 webhooks");
    }

    @Test
    void aRootThatShouldHaveBeenReplacedIsAProblem() {
        Instant late = NOW.plus(Duration.ofDays(367));

        assertThat(report(late, authority.bundle()).toString())
                .startsWith("The next root was to sign from 2027-03-01");
        assertThat(report(late.plus(Duration.ofDays(30)), authority.bundle()).toString())
                .startsWith("The root that signs has expired");
    }

    @Test
    void aMissingOrDamagedSecretIsAProblem() {
        Map<String, String> damaged = new HashMap<>(authority.data());
        damaged.remove("next.key");
        Map<String, String> givenUp = Map.of(StoredAuthority.REQUEST, StoredAuthority.REPAIR);

        assertThat(CertsReport.of(Map.of(), List.of(), NOW).problems()).hasSize(1);
        assertThat(CertsReport.of(damaged, List.of(), NOW).toString())
                .contains("next.key is missing");
        assertThat(CertsReport.of(givenUp, List.of(), NOW).problems()).hasSize(1);
    }

    @Test
    void aNewAuthorityNeedsAConfirmation() {
        Run run = Run.of("certs", "repair");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("--yes");
    }
}
