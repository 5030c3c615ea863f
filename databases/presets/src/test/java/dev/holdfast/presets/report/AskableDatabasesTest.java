package dev.holdfast.presets.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.report.AskableDatabase.InSecret;
import dev.holdfast.presets.report.AskableDatabase.Literal;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Which databases are asked, and where their ports, certificates and logins are found. */
final class AskableDatabasesTest {
    private static final String POD =
            """
            spec:
              containers:
              - env:
                - {name: PLAIN, value: hunter2}
                - {name: EMPTY, value: ''}
                - {name: HIDDEN, valueFrom: {secretKeyRef: {name: login, key: word}}}
                - {name: AGAIN, value: $(HIDDEN)}
                - {name: WORD_FILE, value: /secrets/root}
                envFrom: [{secretRef: {name: all}}, {configMapRef: {name: settings}}]
                volumeMounts:
                - {name: whole, mountPath: /secrets/}
                - {name: some, mountPath: /secrets/tls}
                - {name: whole, mountPath: /etc/db.conf, subPath: conf}
              volumes:
              - {name: whole, secret: {secretName: files}}
              - name: some
                projected:
                  sources:
                  - configMap: {name: settings}
                  - secret: {name: ca, items: [{key: tls.crt, path: ca.pem}]}
            """;

    @TempDir Path folder;
    private final SmallCluster cluster = new SmallCluster("db").nodes("a1");
    private final Map<String, Map<String, String>> annotations = new HashMap<>();
    private PresetResources resources =
            PresetResources.of(
                    List.of(
                            tree(
                                    """
                                    {apiVersion: v1, kind: ConfigMap, data: {USER: admin},
                                     metadata: {name: settings, namespace: db}}
                                    """)));

    private static Map<?, ?> tree(String yaml) {
        return new YAMLMapper().readValue(yaml, Map.class);
    }

    private List<AskableDatabase> found(String section) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("own.yaml"),
                        "{name: own, database: Own, each: [app], keepsData: true, resource: {group: g, kind: K, plural: ks}, report: {reporter: etcd, %s}}"
                                .formatted(section));
        return new AskableDatabases(
                        cluster.view(),
                        Presets.with(List.of(file)),
                        resources,
                        _ -> PodSetup.of(tree(POD)),
                        pod -> annotations.getOrDefault(pod.name(), Map.of()))
                .in("db");
    }

    private AskableDatabase one(String section) throws IOException {
        cluster.pod("shop-0", "a1", Map.of("app", "shop"));
        cluster.pod("shop-1", "a1", Map.of("app", "shop"));
        return found(section).getFirst();
    }

    private static InSecret secret(String name, String key) {
        return new InSecret(name, key, Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{secret: <app>-root, key: word} | shop-root | word",
                "{env: ABSENT}, {env: EMPTY}, {env: HIDDEN}, {text: x} | login | word",
                "{env: AGAIN} | login | word",
                "{envFile: WORD_FILE} | files | root",
                "{envFrom: WORD} | all | WORD",
                "{file: /elsewhere/x}, {file: /secrets/tls/ca.pem} | ca | tls.crt",
                "{file: /etc/db.conf} | files | conf",
                "{when: members is 1, text: x}, {secret: <pod>, key: a}, {env: HIDDEN} | login | word"
            })
    void theFirstPlaceThatIsThereNamesTheSecret(String places, String name, String key)
            throws IOException {
        assertThat(one("password: [" + places + "]").password()).contains(secret(name, key));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{text: <app>} | shop",
                "{env: USER} | admin",
                "{configMap: settings, key: USER} | admin",
                "{file: /secrets/tls/USER} | admin",
                "{env: PLAIN, find: '(x)'}, {env: PLAIN, find: '(\\d)'} | 2"
            })
    void aTextOutsideSecretsIsTakenAsItIs(String places, String text) throws IOException {
        assertThat(one("user: [" + places + "]").user()).contains(new Literal(text));
    }

    @Test
    void aPasswordInThePodIsNeverPrinted() throws IOException {
        AskableDatabase database = one("password: [{env: PLAIN}]");

        assertThat(database.password()).contains(new Literal("hunter2"));
        assertThat(List.of(database, database.password(), PodSetup.of(tree(POD))).toString())
                .doesNotContain("hunter2");
    }

    @Test
    void whatIsUnknownIsLeftOut() throws IOException {
        AskableDatabase database =
                one(
                        "values: [{name: v, from: [{label: absent}]}], port: <v>,"
                                + " tls: {when: v is 'on'}, options: {a: <v>, b: <app>}");

        assertThat(database.port()).isEmpty();
        assertThat(database.tls()).isEmpty();
        assertThat(database.options()).isEqualTo(Map.of("b", "shop"));
    }

    @Test
    void configMapsThatCannotBeListedAreNamed() throws IOException {
        resources = (_, _) -> Optional.empty();

        assertThat(one("user: [{env: USER}]").unlisted()).containsExactly("configmaps");
    }

    @Test
    void noPasswordIsSentWhileAnUnlistedResourceMayAskForTls() throws IOException {
        String section =
                "values: [{name: v, from: [{path: tls}]}],"
                        + " tls: {when: v is 'on', authority: [{secret: ca, key: crt}]},"
                        + " password: [{env: HIDDEN}]";
        resources = (_, _) -> Optional.empty();

        assertThat(one(section).mistake().orElseThrow()).contains("the password is not sent");

        annotations.put("shop-0", Map.of(WellKnown.REPORT_TLS, "true"));
        AskableDatabase told = found(section).getFirst();
        assertThat(told.mistake()).isEmpty();
        assertThat(told.tls().flatMap(AskableDatabase.Tls::authority))
                .contains(secret("ca", "crt"));
    }

    @Test
    void aDatabaseIsSplitAmongItsMembers() throws IOException {
        cluster.pod("a-0", "a1", Map.of("app", "shop", "set", "a"));
        cluster.pod("a-1", "a1", Map.of("app", "shop", "set", "a"));
        cluster.pod("b-0", "a1", Map.of("app", "shop", "set", "b"));
        cluster.pod("router", "a1", Map.of("app", "shop"));

        List<AskableDatabase> all =
                found(
                        "values: [{name: set, from: [{label: set}]}], members: set is known, apart: set");

        assertThat(all)
                .extracting(AskableDatabase::name)
                .containsExactly("own-shop-a", "own-shop-b");
        assertThat(all.getFirst().pods()).extracting(PodState::name).containsExactly("a-0", "a-1");
    }

    @Test
    void twoDatabasesNeverShareAName() throws IOException {
        cluster.pod("a", "a1", Map.of("app", "shop.eu"));
        cluster.pod("b", "a1", Map.of("app", "Shop-EU"));
        cluster.pod("c", "a1", Map.of());
        annotations.put(
                "c", Map.of(WellKnown.REPORTER, "nats", WellKnown.REPORT_NAME, "own-shop-eu"));

        assertThat(found(""))
                .extracting(AskableDatabase::name)
                .hasSize(3)
                .doesNotHaveDuplicates()
                .allMatch(name -> name.matches("own-shop-eu-[0-9a-f]{8}"));
    }

    @Test
    void annotationsOverruleThePreset() throws IOException {
        annotations.put(
                "shop-1",
                Map.of(
                        WellKnown.REPORT_PORT, "2479",
                        WellKnown.REPORT_AUTHORITY, "ca/ca.crt",
                        WellKnown.REPORT_PASSWORD, "mine/word",
                        WellKnown.REPORT_OPTIONS, "a=1, c=3"));

        AskableDatabase database =
                one("port: 1, user: [{text: u}], password: [{text: p}], options: {a: x, b: y}");

        assertThat(database.mistake()).isEmpty();
        assertThat(database.port()).contains("2479");
        assertThat(database.tls().flatMap(AskableDatabase.Tls::authority))
                .contains(secret("ca", "ca.crt"));
        assertThat(database.user()).contains(new Literal("u"));
        assertThat(database.password()).contains(secret("mine", "word"));
        assertThat(database.options()).isEqualTo(Map.of("a", "1", "b", "y", "c", "3"));
    }

    @Test
    void anotherReporterDoesNotGetThePresetsLogin() throws IOException {
        annotations.put("shop-0", Map.of(WellKnown.REPORTER, "nats"));

        AskableDatabase database = one("password: [{env: HIDDEN}]");

        assertThat(database.reporter()).isEqualTo("nats");
        assertThat(database.password()).isEmpty();
    }

    @Test
    void oneMemberSwitchesTheReportOff() throws IOException {
        cluster.pod("shop-0", "a1", Map.of("app", "shop"));
        cluster.pod("shop-1", "a1", Map.of("app", "shop"));
        annotations.put("shop-1", Map.of(WellKnown.REPORTER, "none"));

        assertThat(found("")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "report-password-secret | hunter2 | must be SECRET/KEY",
                "report-password-secret | other/login/hunter2 | must be SECRET/KEY",
                "report-pasword-secret | hunter2 | did you mean holdfast.dev/report-password-secret?",
                "report-tls | hunter2 | must be true or false",
                "report-port | host:hunter2 | must be a number or the name of a port",
                "report-options | hunter2 | must be NAME=VALUE",
                "report-key-secret | a/hunter2 | need each other",
                "report-user | hunter2 | the members differ in the annotation"
            })
    void aWrongAnnotationIsNamedWithoutItsValue(String key, String value, String mistake)
            throws IOException {
        annotations.put("shop-0", Map.of(WellKnown.REPORT_USER, "root"));
        annotations.put("shop-1", Map.of("holdfast.dev/" + key, value));

        assertThat(one("").mistake().orElseThrow()).contains(mistake).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "user: [{text: a, env: B}] | needs one of text",
                "user: [{secret: a}] | key belongs beside secret",
                "user: [{env: A, find: a}] | find needs a group",
                "port: <prot> | names prot, which is neither",
                "tls: {key: [{env: A}]} | needs both certificate and key"
            })
    void aMistakeInTheSectionIsNamed(String section, String message) {
        assertThatThrownBy(() -> found(section)).hasMessageContaining(message);
    }
}
