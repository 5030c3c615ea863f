package dev.holdfast.kube.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which user and which server a kubeconfig names. */
@Thorough
@ControlPlane(scheduler = Scheduler.MANUAL)
final class KubeconfigKT extends BesideKubectl {
    KubeconfigKT(Cluster cluster) {
        super(cluster);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    tokenFile: alice                                     | :alice
                    tokenFile: alice, token: $BOB                        | :alice
                    tokenFile: nope, token: $BOB                         | :bob
                    $EXEC                                                | :bob
                    tokenFile: alice, $EXEC                              | :alice
                    client-certificate: admin.pem, client-key: admin.pem | admin
                    $EXEC, as: reader                                    | reader
                    tokenFile: alice, as: jürgen, as-uid: u1, as-groups: [b, a], as-user-extra: {acme.com/a b: [x, z]} | jürgen
                    auth-provider: {name: oidc, config: {id-token: $BOB, client-id: c, refresh-token: r, idp-issuer-url: "https://127.0.0.1:1"}} | :bob
                    """)
    void userIsTheSame(String user, String name) throws Exception {
        home.kubeconfig(direct, user.replace("$BOB", bob).replace("$EXEC", Home.EXEC));

        assertThat(sameUser()).endsWith(name);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    token: s3cret                    | answered 401: Unauthorized; sign in again, or check the credential of kubeconfig
                    tokenFile: nope                  | nope: no such file
                    tokenFile: alice, as-groups: [a] | need a user in as
                    exec: {apiVersion: client.authentication.k8s.io/v1, command: ./plugin, interactiveMode: Always} | standard input is not a terminal
                    exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: ./plugin}                     | apiVersion is not client.authentication.k8s.io/v1beta1
                    exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: no-such-plugin, installHint: Ask Ann} | Ask Ann
                    """)
    void userFailsForBoth(String user, String cause) throws Exception {
        home.kubeconfig(direct, user);

        assertThat(bothFail()).contains(cause).doesNotContain("s3cret");
    }

    @Test
    void firstOfSeveralFilesWinsAndPathsBeginAtEach() throws Exception {
        home.kubeconfig(direct, "tokenFile: alice");
        home.write("more/bob", bob);
        home.write("empty", "");
        home.write(
                "more/config",
                """
                current-context: mine
                contexts: [{name: mine, context: {cluster: c, user: u}}]
                users: [{name: u, user: {tokenFile: bob}}]
                """);
        home.export("KUBECONFIG=@nope:@empty:@more/config:@config".replace("@", folder + "/"));

        assertThat(sameUser()).isEqualTo(BOB);
    }

    @Test
    void certificateIsCheckedForTheServerNameAlone() throws Exception {
        home.kubeconfig(direct + ", tls-server-name: kubernetes.default.svc", ADMIN);
        assertThat(sameUser()).endsWith("admin");

        home.kubeconfig(direct + ", tls-server-name: other.test", ADMIN);
        assertThat(bothFail()).contains("other.test", "check certificate-authority and tls-server");

        home.kubeconfig(
                direct.replace("certificate-authority: ca.crt", "insecure-skip-tls-verify: true")
                        + ", tls-server-name: other.test",
                ADMIN);
        assertThat(sameUser()).endsWith("admin");
    }
}
