package dev.holdfast.controller.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.certs.ExtenderCertificates;
import dev.holdfast.certs.StoredAuthority;
import dev.holdfast.view.ClusterView;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ExtenderSecretTest {
    private final MemoryStore store = new MemoryStore();
    private Instant now = Instant.parse("2026-03-01T12:00:00Z");
    private final ExtenderSecret leader = new ExtenderSecret(store, () -> now);

    private Map<String, String> lead() {
        now = now.plus(OwnAuthority.EVERY);
        leader.lead(ClusterView.EMPTY);
        return store.read().data();
    }

    @Test
    void theCertificatesLastTenYearsAndNoLeaderChangesThem() {
        Map<String, String> first = lead();
        ExtenderCertificates made = leader.certificates().orElseThrow();
        now = now.atZone(ZoneOffset.UTC).plusYears(10).toInstant();

        new ExtenderSecret(store, () -> now).lead(ClusterView.EMPTY);

        assertThat(lead())
                .isEqualTo(first)
                .containsOnlyKeys("ca.crt", "server.crt", "server.key", "client.crt", "client.key");
        assertThat(List.of(made.root(), made.server().certificate(), made.client().certificate()))
                .allMatch(certificate -> certificate.getNotAfter().toInstant().isAfter(now));
    }

    @Test
    void aDeletedSecretComesBackWithTheSameCertificates() {
        Map<String, String> first = lead();
        store.delete();

        assertThat(lead()).isEqualTo(first);
    }

    @Test
    void aDamagedSecretIsToldOfAndOnlyARepairReplacesIt() {
        Map<String, String> first = lead();
        Map<String, String> damaged = new HashMap<>(first);
        damaged.put("ca.crt", ExtenderCertificates.create(now).rootPem());
        store.put(damaged);

        assertThat(lead()).isEqualTo(damaged);
        assertThat(leader.problem().orElseThrow()).contains("damaged", "server.crt");
        assertThat(leader.certificates().orElseThrow().data()).isEqualTo(first);

        damaged.put(StoredAuthority.REQUEST, StoredAuthority.REPAIR);
        store.put(damaged);

        assertThat(lead())
                .isEqualTo(leader.certificates().orElseThrow().data())
                .doesNotContainValue(first.get("client.key"));
        assertThat(leader.problem()).isEmpty();
    }

    @Test
    void anInstanceBesideAnOlderLeaderHasReadTheSecretAlthoughThereIsNone() {
        leader.refresh();

        assertThat(leader.wasRead()).isTrue();
        assertThat(leader.certificates()).isEmpty();
        assertThat(store.writes()).isZero();
    }
}
