package dev.holdfast.reporters.databases.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.SideBySide;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs the scenarios of one way to set up Valkey and Redis. */
abstract class RedisScenarios {
    final SideBySide all = new SideBySide(7);
    Path installed = Path.of("");
    String software = "";

    /** Adds the scenarios that run in each build. */
    abstract void hidden();

    /** Adds the others. */
    abstract void further();

    @TestFactory
    List<DynamicTest> hiddenStates() {
        use("valkey", "Valkey 9.1");
        hidden();
        return all.tests();
    }

    @Tag("full")
    @TestFactory
    List<DynamicTest> furtherStates() {
        use("valkey", "Valkey 9.1");
        further();
        return all.tests();
    }

    @Tag("full")
    @TestFactory
    List<DynamicTest> allStatesOfRedis() {
        use("redis", "Redis 8.8");
        hidden();
        further();
        return all.tests();
    }

    private void use(String recipe, String name) {
        installed = Installed.server(recipe);
        software = name;
    }

    static void checkLogins(
            String reporter, RedisServers servers, TlsFiles tls, Map<String, String> options) {
        Map.of("", RedisServers.PASSWORD, "holdfast", "sesame-2")
                .forEach((user, password) ->
                        Wait.until(
                                "a zone may go",
                                () ->
                                        survives(
                                                ask(
                                                        reporter, servers, tls, user, password,
                                                        options))));
        assertThat(ask(reporter, servers, tls, "holdfast", "wrong-one", options).report().failure())
                .contains("the password is missing or wrong");
    }

    static boolean survives(Asked asked) {
        if (asked.without("a").writes() != Result.HOLD) {
            throw new IllegalStateException(asked.toString());
        }
        return true;
    }

    static Asked ask(
            String reporter,
            RedisServers servers,
            TlsFiles tls,
            String user,
            String password,
            Map<String, String> options) {
        DatabaseAccess access =
                new DatabaseAccess(
                        Optional.empty(),
                        Optional.of(tls.signedInAs("holdfast")),
                        user.isEmpty()
                                ? Optional.empty()
                                : Optional.of(new DatabaseAccess.Literal(user)),
                        Optional.of(new DatabaseAccess.Literal(password)),
                        options);
        return Asked.by(
                reporter,
                servers.layout(),
                access,
                (_, _) -> Map.of("password", SentinelServers.SENTINEL_PASSWORD.getBytes(UTF_8)));
    }
}
