package dev.holdfast.app.config;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.cluster.rest.RestEndpoint.Timing;
import dev.holdfast.cluster.rest.RestEndpoint.TlsFiles;
import dev.holdfast.controller.move.MoveWindow;
import dev.holdfast.controller.placeholder.PlaceholderSettings;
import dev.holdfast.extender.FailurePolicy;
import dev.holdfast.serving.ListenAt;
import dev.holdfast.serving.ListenerLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ConfigurationFileTest {
    @TempDir private Path folder;

    private Configuration read(String text) throws InvalidConfiguration {
        try {
            return ConfigurationFile.read(Files.writeString(folder.resolve("holdfast.yaml"), text));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void anAliasHasTheValueOfItsAnchor(@TempDir Path directory) throws Exception {
        Path file =
                Files.writeString(
                        directory.resolve("alias.yaml"),
                        "leader: {lease: &name my-holdfast, deployment: *name}");

        assertThat(ConfigurationFile.settings(file).get("leader.deployment"))
                .contains("my-holdfast");
    }

    @Test
    void anEmptyFileIsTheDefaults() throws InvalidConfiguration {
        assertThat(read("")).isEqualTo(Configuration.defaults());
        assertThat(read("{}")).isEqualTo(Configuration.defaults());
    }

    @Test
    void theDefaultsListenOnLoopbackAndAreStrict() {
        Configuration defaults = Configuration.defaults();

        assertThat(defaults.extender().listenAt()).isEqualTo(plain("127.0.0.1", 9446));
        assertThat(defaults.probesAt()).isEqualTo(plain("127.0.0.1", 9440));
        assertThat(defaults.dryRun().listenAt()).isEqualTo(plain("127.0.0.1", 9445));
        assertThat(defaults.extender().failurePolicy()).isEqualTo(FailurePolicy.Fail);
        assertThat(defaults.source().staleAfter()).isEqualTo(Duration.ofSeconds(30));
        assertThat(defaults.source().lostAfter()).isEqualTo(Duration.ofMinutes(5));
        assertThat(defaults.extender().listenerLimits().idle())
                .isGreaterThan(Duration.ofSeconds(90));
        assertThat(defaults.leader().placeholders().settings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} |",
                "probes: {host: 0.0.0.0} | 9444",
                "{probes: {host: 10.0.0.1}, metrics: {port: 7}} | 7",
                "metrics: {port: 7} | 7",
                "{probes: {host: 0.0.0.0}, metrics: {anonymous: true}} |"
            })
    void outsideLoopbackTheMetricsHaveAPortOfTheirOwn(String text, @Nullable Integer port)
            throws InvalidConfiguration {
        Configuration read = read(text);

        assertThat(read.metrics().ownAddress(read.probesAt()).map(ListenAt::port))
                .isEqualTo(Optional.ofNullable(port));
    }

    private static ListenAt plain(String host, int port) {
        return new ListenAt(host, port, Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "extender: {schedulers: %s}",
                "source: {state: %s}",
                "source: {profiles: %s}",
                "admission: {replaceSchedulers: %s}",
                "certificates: {names: %s}"
            })
    void oneTextStandsForAListOfOneAndAListHasNoBound(String keys) throws InvalidConfiguration {
        assertThat(read(keys.formatted("a"))).isEqualTo(read(keys.formatted("[a]")));
        assertThat(read(keys.formatted("[" + "a, ".repeat(300) + "last]")).toString())
                .contains("a, last]");
    }

    @Test
    void aKeyWithoutAValueIsNotSet() throws InvalidConfiguration {
        assertThat(read("admission:\nprobes: {port: , tls: }\nextender: {failurePolicy: }"))
                .isEqualTo(Configuration.defaults());
    }

    @Test
    void anEmptyListReplacesNoScheduler() throws InvalidConfiguration {
        assertThat(read("admission: {replaceSchedulers: []}").schedulers().replaced()).isEmpty();
    }

    @Test
    void theZonesOfGeneratedPoliciesAreLabelValues() throws InvalidConfiguration {
        assertThat(Configuration.defaults().leader().zones()).isEmpty();
        assertThat(read("leader: {zones: [a, b]}").leader().zones()).containsExactly("a", "b");
        assertThatThrownBy(() -> read("leader: {zones: [a, eu west]}"))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("leader.zones: \"eu west\" cannot be a value of the label");
    }

    @Test
    void theWindowForMovesHasDefaults() throws InvalidConfiguration {
        assertThat(Configuration.defaults().leader().moveWindow()).isEmpty();
        assertThat(read("leader: {moveWindow: {days: [sat], start: 22:00}}").leader().moveWindow())
                .contains(new MoveWindow(List.of("sat"), "22:00", "23:59:59", "UTC"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "days: [s] | days",
                "days: ['sa,su'] | days",
                "start: '25:00' | start",
                "end: '' | end",
                "end: 12am | end",
                "timeZone: Berlin | timeZone"
            })
    void aWindowForMovesWithAWrongValueIsRefused(String field, String key) {
        assertThatThrownBy(() -> read("leader: {moveWindow: {" + field + "}}"))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("leader.moveWindow." + key + " is ");
    }

    @Test
    void theGraceMayBeZero() throws InvalidConfiguration {
        assertThat(read("drain: {grace: 0ms}").drain().grace().duration()).isZero();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"1600ms, false", "1999ms, false", "2s, true", "8h, true"})
    void aDeadlineThatKubeSchedulerDoesNotWaitForIsDoubtful(String deadline, boolean doubtful)
            throws InvalidConfiguration {
        ExtenderConfig extender =
                read("extender: {limits: {deadline: " + deadline + "}}").extender();

        assertThat(extender.httpTimeout()).isGreaterThan(extender.listenerLimits().deadline());
        assertThat(
                        extender.deadlineWarning()
                                .filter(text -> text.contains("scheduler-config --config")))
                .as("" + extender.deadlineWarning())
                .matches(doubt -> doubt.isPresent() == doubtful);
    }

    @Test
    void everyKeyReachesItsPlace() throws InvalidConfiguration {
        Configuration read =
                read(
                        """
                        extender:
                          listen:
                            host: 0.0.0.0
                            port: 1
                            tls: {certificate: c.pem, key: k.pem, clientCa: ca.pem}
                          failurePolicy: Ignore
                          limits:
                            bodyBytes: 2
                            inFlight: 3
                            connections: 4
                            bodyTime: 5s
                            firstRequest: 6ms
                            idle: 7m
                            deadline: 8h
                        probes: {host: "::1", port: 9}
                        source:
                          state: [a, b]
                          kubeconfig: k
                          profiles: acme.yaml
                          podSelector: example.org/database=true
                          staleAfter: 19s
                          lostAfter: 20s
                          storage:
                          - profile: linstor
                            url: https://linstor:3371
                            token: t
                            tls: {ca: ca.pem, certificate: c.pem, key: k.pem}
                            poll: 14s
                            timeout: 15s
                            staleAfter: 16s
                            lostAfter: 17s
                            bodyBytes: 18
                          - {profile: mayastor, url: "http://rest:8081"}
                        drain: {grace: 10s, limit: 11s}
                        warmUp: {requests: 12, limit: 13s}
                        leader: {elect: false, lease: l, namespace: n, nominate: true, nominationLimit: 14s,
                          placeholders: {enabled: true, limit: 4, image: i, priorityClass: p}}
                        admission:
                          listen: {host: h, port: 21, tls: {certificate: c.pem, key: k.pem}}
                          limits: {bodyBytes: 22}
                          failurePolicy: Ignore
                          schedulerName: ""
                          service: {name: s, port: 23}
                          url: https://hooks:24/path
                          caBundle: bundle.pem
                        certificates: {secret: s, names: [hooks.example.org, "2001:db8::7"]}
                        """);

        assertThat(read.extender().listenAt())
                .isEqualTo(
                        new ListenAt(
                                "0.0.0.0",
                                1,
                                Optional.of(
                                        new ListenAt.Tls(
                                                Path.of("c.pem"),
                                                Path.of("k.pem"),
                                                file("ca.pem")))));
        assertThat(read.extender().failurePolicy()).isEqualTo(FailurePolicy.Ignore);
        assertThat(read.extender().listenerLimits())
                .isEqualTo(
                        new ListenerLimits(
                                2,
                                3,
                                4,
                                ofSeconds(5),
                                Duration.ofMillis(6),
                                Duration.ofMinutes(7),
                                Duration.ofHours(8)));
        assertThat(read.probesAt()).isEqualTo(plain("::1", 9));

        SourceConfig source = read.source();
        assertThat(source.state()).containsExactly(Path.of("a"), Path.of("b"));
        assertThat(source.kubeconfig()).isEqualTo(file("k"));
        assertThat(source.profiles()).containsExactly(Path.of("acme.yaml"));
        assertThat(source.podSelector()).contains("example.org/database=true");
        assertThat(source.staleAfter()).hasSeconds(19);
        assertThat(source.lostAfter()).hasSeconds(20);
        StorageConfig linstor = source.storage().getFirst();
        assertThat(linstor.profile()).isEqualTo("linstor");
        assertThat(linstor.url()).hasToString("https://linstor:3371");
        assertThat(linstor.token()).isEqualTo(file("t"));
        assertThat(linstor.tlsFiles())
                .contains(new TlsFiles(file("ca.pem"), file("c.pem"), file("k.pem")));
        assertThat(linstor.timing())
                .isEqualTo(new Timing(ofSeconds(14), ofSeconds(15), ofSeconds(16), ofSeconds(17)));
        assertThat(linstor.bodyBytes()).isEqualTo(18);
        assertThat(source.storage().getLast().timing()).isEqualTo(Timing.DEFAULT);
        assertThat(source.storage().getLast().bodyBytes()).isEqualTo(64 << 20);

        assertThat(read.drain())
                .isEqualTo(
                        new ShutdownConfig(new ShutdownConfig.Grace(ofSeconds(10)), ofSeconds(11)));
        assertThat(read.warmUp()).isEqualTo(new WarmUpConfig(12, ofSeconds(13)));
        LeaderConfig leader = read.leader();
        assertThat(leader.elect()).isFalse();
        assertThat(leader.lease()).isEqualTo("l");
        assertThat(leader.namespace()).contains("n");
        assertThat(leader.nominate()).isTrue();
        assertThat(leader.nominationLimit()).hasSeconds(14);
        assertThat(leader.placeholders().settings()).contains(new PlaceholderSettings(4, "i", "p"));

        AdmissionConfig admission = read.admission().orElseThrow();
        assertThat(admission.listenAt().host()).isEqualTo("h");
        assertThat(admission.listenAt().port()).isEqualTo(21);
        assertThat(admission.listenerLimits().bodyBytes()).isEqualTo(22);
        assertThat(admission.listenerLimits().deadline()).as("its own default").hasSeconds(4);
        assertThat(admission.failurePolicy()).isEqualTo(FailurePolicy.Ignore);
        assertThat(admission.schedulerName()).isEmpty();
        assertThat(admission.service()).isEqualTo(new AdmissionConfig.Service("s", 23));
        assertThat(admission.url().orElseThrow().uri()).hasToString("https://hooks:24/path");
        assertThat(admission.caBundle()).isEqualTo(file("bundle.pem"));
        assertThat(read.certificates())
                .isEqualTo(
                        new CertificatesConfig(
                                "s", List.of("hooks.example.org", "2001:db8::7"), false, false));
    }

    private static Optional<Path> file(String name) {
        return Optional.of(Path.of(name));
    }

    @Test
    void operatorsAreServiceAccountsWithTheirNamespace() throws InvalidConfiguration {
        assertThat(
                        read("admission: {operators: [{namespace: elastic-system, name: eck}]}")
                                .admission()
                                .orElseThrow()
                                .operatorUsers())
                .containsExactly("system:serviceaccount:elastic-system:eck");
        assertThatThrownBy(() -> read("admission: {operators: [{name: eck}]}"))
                .hasMessageContaining("admission.operators[0].namespace: is needed");
    }

    @Test
    void theDefaultSchedulerAsksUnlessThereIsOneOfOurOwnOrOthersAreNamed()
            throws InvalidConfiguration {
        assertThat(read("").schedulers().asking()).containsExactly("default-scheduler");
        assertThat(read("admission: {schedulerName: ''}").schedulers().asking())
                .containsExactly("default-scheduler");
        assertThat(read("admission: {}").schedulers().asking()).isEmpty();
        assertThat(read("admission: {}").schedulers().replaced())
                .containsExactlyInAnyOrder(
                        "default-scheduler", "gke.io/optimize-utilization-scheduler");

        Configuration named =
                read(
                        "{extender: {schedulers: [a]}, admission: {replaceSchedulers: [b], schedulerLease: c}}");
        assertThat(named.schedulers().asking()).containsExactly("a");
        assertThat(named.schedulers().replaced()).containsExactly("b");
        assertThat(named.admission().orElseThrow().schedulerLease()).contains("c");
    }

    @Test
    void hooksAreServedOnlyWithTheirSection() throws InvalidConfiguration {
        assertThat(read("").admission()).isEmpty();
        assertThat(read("admission: {}").admission())
                .hasValueSatisfying(admission -> {
                    assertThat(admission.listenAt().port()).isEqualTo(10250);
                    assertThat(admission.listenerLimits().bodyBytes()).isEqualTo(7 << 20);
                    assertThat(admission.failurePolicy()).isEqualTo(FailurePolicy.Fail);
                    assertThat(admission.schedulerName()).isEqualTo("holdfast-scheduler");
                });
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void aMistakeIsNamedWithItsPath(String text, String message) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("holdfast.yaml")
                .hasMessageContaining(message);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of("extendr: {}", "extendr: unknown field; did you mean extender?"),
                Arguments.of(
                        "extender: {listen: {prt: 1}}",
                        "extender.listen.prt: unknown field; did you mean port?"),
                Arguments.of(
                        "zzzzzzzz: 1",
                        "known are admission, certificates, drain, dryRun, extender, leader, locality, metrics, probes, protect, source, warmUp"),
                Arguments.of("admission: {caBundle: x}", "caBundle goes with listen.tls only"),
                Arguments.of(
                        "admission: {url: 'http://x'}",
                        "admission.url: must be https://HOST:PORT, not http://x"),
                Arguments.of("admission: {url: 'a b'}", "admission.url: Illegal character"),
                Arguments.of("extender: 5", "extender: must be an object with the fields listen"),
                Arguments.of("probes: {port: 70000}", "probes.port: must be between 0 and 65535"),
                Arguments.of("probes: {port: many}", "probes.port: must be a whole number"),
                Arguments.of(
                        "extender: {failurePolicy: brave}",
                        "extender.failurePolicy: must be one of Fail, Ignore"),
                Arguments.of(
                        "certificates: {names: [\"https://x\"]}",
                        "certificates: names must be DNS names or IP addresses, not https://x"),
                Arguments.of(
                        "{certificates: {extender: true}, extender: {listen: {tls: {certificate: c, key: k}}}}",
                        "certificates.extender: extender.listen.tls names other certificates"),
                Arguments.of("leader: {elect: 1}", "leader.elect: must be true or false, not 1"),
                Arguments.of("drain: {limit: 5}", "drain.limit: must be a duration such as 250ms"),
                Arguments.of(
                        "extender: {limits: {idle: 0s}}",
                        "extender.limits.idle: must be a duration above 0"),
                Arguments.of("probes: {tls: {key: k}}", "probes.tls.certificate: is needed"),
                Arguments.of("source: {storage: {}}", "source.storage: must be a list"),
                Arguments.of(
                        "source: {storage: [{profile: linstor, urls: x}]}",
                        "source.storage[0].urls: unknown field; did you mean url?"),
                Arguments.of(
                        "source: {storage: [{profile: linstor}]}",
                        "source.storage[0].url: is needed"),
                Arguments.of(
                        "source: {storage: [{profile: p, url: 'http://a'}, {profile: p, url: 'http://b'}]}",
                        "source.storage[1].profile: \"p\" is there twice"),
                Arguments.of(
                        "source: {storage: [{profile: p, url: 'http://a', poll: 2m}]}",
                        "source.storage[0]: staleAfter must be above poll"),
                Arguments.of(
                        "source: {staleAfter: 2s}",
                        "source: staleAfter (PT2S) must be at least PT5S"),
                Arguments.of("source: {staleAfter: 6m}", "lostAfter (PT5M) not below staleAfter"),
                Arguments.of(
                        "source: {storage: [{profile: p, url: 'https://a', tls: {key: k}}]}",
                        "source.storage[0].tls: certificate and key are both needed"),
                Arguments.of("probes: {port: 1, port: 2}", "is no YAML"),
                Arguments.of("- a", "must be a mapping"),
                Arguments.of("leader: {lease: ''}", "leader.lease: must not be blank"),
                Arguments.of("source: {state: ''}", "source.state: must not be blank"),
                Arguments.of("source: {kubeconfig: \"a\\0\"}", "source.kubeconfig: Nul character"),
                Arguments.of("admission: {schedulerName: ' '}", "schedulerName: must not be blank"),
                Arguments.of(
                        "admission: {schedulerName: false}", "schedulerName: must be a string"),
                Arguments.of(
                        "admission: {operators: [{namespace: '', name: a}]}",
                        "admission.operators[0].namespace: must not be blank"),
                Arguments.of("\"a\\e\\nb\": 1", "[\"a\\u001B\\nb\"]: unknown field"),
                Arguments.of("{\"a\\e\": 1, \"a\\e\": 2}", "a\\u001B"),
                Arguments.of("a: [", "is no YAML"));
    }

    @Test
    void allMistakesAreToldAtOnce() {
        assertThatThrownBy(() -> read("probes: {port: x, prt: 1}\nq: 1\n"))
                .hasMessageContaining("probes.port")
                .hasMessageContaining("probes.prt")
                .hasMessageContaining("q: unknown field");
    }

    @Test
    void aFileThatIsNotThereIsNamed() {
        assertThatThrownBy(() -> ConfigurationFile.read(folder.resolve("absent.yaml")))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("absent.yaml");
    }

    @ParameterizedTest
    @CsvSource({"300, 3, 30", "300, 100, 100", "300, 5000, 300", "0, 100, 0"})
    void aSmallClusterGetsAShorterWarmUp(int most, int nodes, int requests) {
        assertThat(new WarmUpConfig(most, Duration.ofSeconds(5)).requestsFor(nodes))
                .isEqualTo(requests);
    }
}
