package dev.holdfast.reporters.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Certificates;
import dev.holdfast.harness.Credential;
import dev.holdfast.report.Member;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a round verifies before it sends a request. */
final class RoundTlsTest extends Rounds {

    private Server serveTls(Certificates issuer, String name)
            throws GeneralSecurityException, IOException {
        return serveTls(issuer.peer("server", List.of(name)));
    }

    private Server serveTls(Credential own) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", own.key(), new char[0], new Certificate[] {own.certificate()});
        store.setCertificateEntry("clients", AUTHORITY.authority().certificate());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        var listener = (SSLServerSocket) context.getServerSocketFactory().createServerSocket();
        listener.setNeedClientAuth(true);
        servers.add(new Server(listener, GOOD));
        return servers.getLast();
    }

    private void useTls(Optional<String> serverName) {
        Credential client = AUTHORITY.client("holdfast", List.of());
        tls =
                Optional.of(
                        new DatabaseAccess.Tls(
                                Optional.of(
                                        new DatabaseAccess.Literal(
                                                AUTHORITY.authority().certificatePem())),
                                serverName,
                                Optional.of(
                                        new DatabaseAccess.Literal(
                                                client.keyPem() + client.certificatePem())),
                                Optional.empty()));
    }

    @ParameterizedTest
    @EnumSource
    void tlsIsVerifiedAgainstTheMembersNameOrThatOfTheSettings(Way way) throws Exception {
        serveTls(AUTHORITY, NAME);
        serveTls(AUTHORITY, "*.db.shop.svc.cluster.local");

        useTls(Optional.empty());
        assertThat(report(way.reporter()).members()).allMatch(Member::current);
        useTls(Optional.of("$(POD).db.shop.svc.cluster.local"));
        assertThat(report(way.reporter()).members()).allMatch(Member::current);
        useTls(Optional.of("other.example"));
        assertThat(failure(way.reporter())).contains(Kind.TLS);
    }

    @ParameterizedTest
    @EnumSource
    void aWrongCertificateGetsNoRequest(Way way) throws Exception {
        useTls(Optional.empty());
        Server foreign = serveTls(Certificates.create("theirs"), NAME);
        assertThat(report(way.reporter()).failure().orElseThrow()).contains("its certificate");

        servers.removeFirst().close();
        // The address that is dialled is not the name that is verified.
        Server misnamed = serveTls(AUTHORITY, "127.0.0.1");
        assertThat(report(way.reporter()).failure().orElseThrow()).contains("its certificate");

        assertThat(foreign.requests).isEmpty();
        assertThat(misnamed.requests).isEmpty();
    }

    @Test
    void aSocketIsVerifiedAgainstTheNameThatTheDatabaseTells() throws Exception {
        useTls(Optional.empty());
        serveTls(AUTHORITY, "db-0.db.shop.svc");
        Pod pod = target().pods().getFirst();

        assertThat(
                        failure((database, seen) -> {
                            database.connect(pod, 80, Optional.of("db-0.db.shop.svc:80")).close();
                            seen.group("all").member(pod);
                        }))
                .isEmpty();
    }

    @Test
    void theNextAuthorityStandsInForOneThatIsNotThere() throws Exception {
        serveTls(AUTHORITY, NAME);
        useTls(Optional.empty());
        DatabaseAccess.Text either =
                new DatabaseAccess.FirstOf(
                        List.of(
                                new DatabaseAccess.InSecret("server", "absent", Optional.empty()),
                                new DatabaseAccess.InSecret("ca", "ca.crt", Optional.empty())));
        tls =
                tls.map(it ->
                        new DatabaseAccess.Tls(
                                Optional.of(either), it.serverName(), it.certificate(), it.key()));

        assertThat(failure(Way.HTTP.reporter())).isEmpty();
    }

    @Test
    void theCertificateOfTheServerItselfServesAsItsAuthority() throws Exception {
        Credential own = AUTHORITY.peer("server", List.of(NAME));
        serveTls(own);
        useTls(Optional.empty());
        tls =
                tls.map(it ->
                        new DatabaseAccess.Tls(
                                Optional.of(new DatabaseAccess.Literal(own.certificatePem())),
                                it.serverName(),
                                it.certificate(),
                                it.key()));
        assertThat(failure(Way.HTTP.reporter())).isEmpty();

        servers.removeFirst().close();
        serveTls(AUTHORITY, NAME);
        assertThat(failure(Way.HTTP.reporter())).contains(Kind.TLS);
    }
}
