package dev.holdfast.reporters.real;

import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.assertj.core.api.SoftAssertions;

/** The mistakes in the settings for servers that need TLS and a client certificate. */
public final class TlsMistakes {

    private TlsMistakes() {}

    /**
     * Checks that each has a failure of its own, and that none is taken for a fault of the
     * database.
     */
    public static void areNamed(
            TlsFiles files, Function<Optional<DatabaseAccess.Tls>, ReportSpec> ask) {
        DatabaseAccess.Tls right = files.signedInAs("holdfast");
        DatabaseAccess.Tls stranger = files.ofAnotherAuthority().signedInAs("holdfast");
        Map<String, Optional<DatabaseAccess.Tls>> mistakes =
                Map.of(
                        "expects TLS", Optional.empty(),
                        "expects a client certificate", Optional.of(files.trusting()),
                        "refuses the client certificate",
                                Optional.of(
                                        new DatabaseAccess.Tls(
                                                right.authority(),
                                                right.serverName(),
                                                stranger.certificate(),
                                                stranger.key())),
                        "is not signed by the authority",
                                Optional.of(
                                        new DatabaseAccess.Tls(
                                                stranger.authority(),
                                                right.serverName(),
                                                right.certificate(),
                                                right.key())),
                        "is not for the name other.example",
                                Optional.of(
                                        new DatabaseAccess.Tls(
                                                right.authority(),
                                                Optional.of("other.example"),
                                                right.certificate(),
                                                right.key())));
        SoftAssertions all = new SoftAssertions();
        mistakes.forEach((words, tls) -> {
            ReportSpec report = ask.apply(tls);
            all.assertThat(report.failure().orElse("")).contains(words);
            all.assertThat(report.databaseFailedAt()).isEmpty();
        });
        all.assertAll();
    }
}
