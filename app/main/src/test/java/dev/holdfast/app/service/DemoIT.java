package dev.holdfast.app.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.app.Run;
import dev.holdfast.app.config.Configuration;
import dev.holdfast.app.config.ConfigurationKeys;
import dev.holdfast.exit.CommandFailed;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the demonstration promises to people who follow its text. */
final class DemoIT {
    private static final Path DEMO = Path.of("../../manifests/examples/demo");
    private static final JsonMapper JSON = new JsonMapper();

    private final Running running;

    DemoIT() throws CommandFailed {
        running = Running.onDump(DEMO.resolve("cluster"));
    }

    @AfterEach
    void close() {
        running.close();
    }

    private JsonNode ask(String verb, String request) throws IOException {
        var answer =
                running.post(
                        "/extender/" + verb, Files.readString(DEMO.resolve("requests/" + request)));
        assertThat(answer.statusCode()).isEqualTo(200);
        return JSON.readTree(answer.body());
    }

    private static Set<String> names(JsonNode answer) {
        Set<String> names = new TreeSet<>();
        answer.get("NodeNames").forEach(name -> names.add(name.stringValue()));
        return names;
    }

    @Test
    void membersGoWhereTheirDataIsAndTheirQuorumSurvives() throws IOException {
        for (String request : new String[] {"postgres-pending.json", "cassandra-pending.json"}) {
            JsonNode answer = ask("filter", request);
            assertThat(names(answer))
                    .as(request)
                    .isNotEmpty()
                    .allMatch(name -> name.startsWith("c"));
            assertThat(answer.get("FailedAndUnresolvableNodes").size() + names(answer).size())
                    .isEqualTo(9);
        }
    }

    @Test
    void onlyTheDemoHasAWebhookWithoutTls() throws IOException {
        String review = Files.readString(DEMO.resolve("requests/postgres-new.json"));

        assertThat(running.post("/admission/pods", review).statusCode()).isEqualTo(404);
    }

    @Test
    void aPodWithoutPolicyMayRunAnywhere() throws IOException {
        assertThat(names(ask("filter", "unrelated.json"))).hasSize(9);
    }

    @Test
    void everyNodeGetsAScoreFromZeroToTen() throws IOException {
        JsonNode answer = ask("prioritize", "postgres-pending.json");

        assertThat(answer).hasSize(9);
        answer.forEach(entry -> assertThat(entry.get("Score").intValue()).isBetween(0, 10));
    }

    @Test
    void thePageShowsBothDatabasesWithoutAToken() throws IOException {
        assertThat(running.page("/").body())
                .contains(
                        "<h1>1 of 2 databases does not survive the loss of a zone: pay-3 does not run.</h1>",
                        ">cassandra/cassandra</a>",
                        ">db/postgres</a>",
                        "The cluster as of ");
    }

    @Test
    void aDumpIsShownOnThisMachineOnly() {
        Configuration everywhere =
                ConfigurationKeys.NONE
                        .with("source.state", List.of(DEMO.resolve("cluster").toString()))
                        .with("dryRun.listen.host", "0.0.0.0")
                        .configuration();

        assertThatThrownBy(() ->
                        ViewSource.open(
                                everywhere,
                                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT),
                                () -> true,
                                new OpenResources()))
                .hasMessageContaining("nobody can check the tokens");
    }

    @Test
    void nothingIsWrongWithItsPolicies() {
        running.await(
                "both counted", () -> running.metric("holdfast_policies{state=\"accepted\"}") == 2);
    }

    @Test
    void theWarmUpIsNotCountedAsCalls() throws IOException {
        assertThat(running.metric("holdfast_extender_requests_total")).isZero();
    }

    @Test
    void aPortThatIsInUseIsNamedWithTheOptionsForAnother() {
        String taken = Integer.toString(running.service().extenderPort());
        System.setProperty("holdfast.home", "../..");

        Run run = Run.of("demo", "--probes-port", taken);

        assertThat(run.err()).contains("127.0.0.1:" + taken, "--probes-port 0");
        assertThat(run.out()).isEmpty();
    }
}
