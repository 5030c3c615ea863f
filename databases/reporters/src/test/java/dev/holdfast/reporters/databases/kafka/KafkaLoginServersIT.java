package dev.holdfast.reporters.databases.kafka;

import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.report.Group;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** TLS, logins and permissions on a real broker, whose controller has a pod of its own. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KafkaLoginServersIT {
    private static final Layout LAYOUT = Layout.of("127.31.1", "kafka-0@a1", "controller-1@b1");
    private static final String PASSWORD = "s3cret-of-kafka";
    private static final String MUTUAL = "9094";
    private static final String SASL = "9095";

    private final KafkaServers servers = new KafkaServers("kafka", "kafka-logins", LAYOUT);
    private final TlsFiles tls = new TlsFiles(servers.processes());

    @BeforeAll
    void start() {
        servers.startKraft(List.of("controller-1"), List.of("kafka-0"), this::settings);
        try (KafkaClient client = servers.client()) {
            client.create(new NewTopic("orders", 1, (short) 1));
            client.create(new NewTopic("payroll", 1, (short) 1));
            for (var mechanism :
                    List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
                var user =
                        new UserScramCredentialUpsertion(
                                "reporter", new ScramCredentialInfo(mechanism, 4096), PASSWORD);
                client.change(it -> it.alterUserScramCredentials(List.of(user)).all());
            }
            List<AclBinding> rights = new ArrayList<>();
            for (AclOperation operation : List.of(DESCRIBE, DESCRIBE_CONFIGS)) {
                for (String user : List.of("reporter", "CN=reporter", "denied", "narrow")) {
                    String topics = user.equals("narrow") ? "orders" : "*";
                    rights.add(
                            right(user, ResourceType.CLUSTER, "kafka-cluster", operation, ALLOW));
                    rights.add(right(user, ResourceType.TOPIC, topics, operation, ALLOW));
                }
            }
            rights.add(right("denied", ResourceType.TOPIC, "payroll", DESCRIBE, DENY));
            client.change(it -> it.createAcls(rights).all());
        }
        Wait.until(
                "the permissions apply",
                () -> login("reporter", PASSWORD, "PLAIN").report().failure().isEmpty());
    }

    @AfterAll
    void stop() {
        servers.close();
    }

    private static AclBinding right(
            String user, ResourceType type, String name, AclOperation what, AclPermissionType may) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", what, may));
    }

    private String settings(String pod) {
        String authorizer =
                """
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:ANONYMOUS
                """;
        if (pod.startsWith("controller")) {
            return authorizer;
        }
        return authorizer
                + """
                listeners=PLAINTEXT://%1$s:9092,SSL://%1$s:9094,SASL_SSL://%1$s:9095
                ssl.keystore.type=PKCS12
                ssl.keystore.location=%2$s
                ssl.keystore.password=%3$s
                ssl.truststore.type=PEM
                ssl.truststore.location=%4$s
                listener.name.ssl.ssl.client.auth=required
                sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512
                listener.name.sasl_ssl.plain.sasl.jaas.config=%5$s.plain.PlainLoginModule required \
                user_reporter="%6$s" user_denied="%6$s" user_narrow="%6$s" user_nobody="%6$s";
                listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config=%5$s.scram.ScramLoginModule required;
                listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=%5$s.scram.ScramLoginModule required;
                """
                        .formatted(
                                LAYOUT.address(pod),
                                tls.member(LAYOUT, pod).store(),
                                TlsFiles.PASSWORD,
                                tls.authority(),
                                "org.apache.kafka.common.security",
                                PASSWORD);
    }

    private Asked login(String user, String password, String mechanism) {
        return Asked.by(
                "kafka",
                LAYOUT,
                new DatabaseAccess(
                        Optional.of(SASL),
                        Optional.of(tls.trusting()),
                        Optional.of(new DatabaseAccess.Literal(user)),
                        Optional.of(new DatabaseAccess.Literal(password)),
                        Map.of("mechanism", mechanism)));
    }

    private static Asked withoutPassword(String port, Optional<DatabaseAccess.Tls> tls) {
        return Asked.by(
                "kafka",
                LAYOUT,
                new DatabaseAccess(
                        Optional.of(port), tls, Optional.empty(), Optional.empty(), Map.of()));
    }

    private static void assertWhole(Asked asked) {
        assertThat(asked.report().failure()).isEmpty();
        assertThat(asked.report().groups())
                .extracting(Group::name, Group::members, Group::count)
                .containsExactly(
                        tuple(
                                "the quorum of the controllers",
                                List.of("controller-1"),
                                Optional.empty()),
                        tuple("topic orders", List.of("kafka-0"), Optional.of(2)));
    }

    private static void assertFails(Asked asked, String why) {
        assertThat(asked.report().failure()).get().asString().contains(why);
        assertThat(asked.toString()).doesNotContain(PASSWORD);
    }

    @Test
    void signsInWithEachMechanismAndNamesAWrongPassword() {
        for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512")) {
            assertWhole(login("reporter", PASSWORD, mechanism));
            assertFails(login("reporter", "other-password", mechanism), "refused the login");
        }
    }

    @Test
    void signsInWithACertificate() {
        assertWhole(withoutPassword(MUTUAL, Optional.of(tls.signedInAs("reporter"))));
        assertThat(withoutPassword(MUTUAL, Optional.of(tls.trusting())).report().failure())
                .isPresent();
    }

    @Test
    void saysWhatAListenerNeeds() {
        assertFails(withoutPassword(SASL, Optional.empty()), "TLS");
        assertFails(withoutPassword(SASL, Optional.of(tls.trusting())), "needs a login");
    }

    @Test
    void givesNoReportWhenTopicsAreHiddenFromTheLogin() {
        assertFails(login("narrow", PASSWORD, "PLAIN"), "may not describe some topics");
        assertFails(login("denied", PASSWORD, "PLAIN"), "may not describe some topics");
        assertFails(login("nobody", PASSWORD, "PLAIN"), "may not describe the quorum");
    }
}
