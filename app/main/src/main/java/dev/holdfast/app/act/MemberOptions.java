package dev.holdfast.app.act;

import dev.holdfast.app.config.DurationSyntax;
import dev.holdfast.operations.move.MemberApi;
import dev.holdfast.operations.move.MemberSteps;
import dev.holdfast.operations.move.MoveDeadline;
import dev.holdfast.policy.document.Printable;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that all three commands about a member have. */
final class MemberOptions {
    static final String POD =
            "the database pod; without NAMESPACE/, the namespace is that of -n or of the context";

    @Option(names = "--dry-run", description = "only print what would be done")
    boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Timeout.class,
            description = "the total time to wait, for example 90s or 2h (default: 30m)")
    Duration timeout = Duration.ofMinutes(30);

    static final class Timeout implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            try {
                return DurationSyntax.positive(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(String.valueOf(e.getMessage()));
            }
        }
    }

    MemberSteps steps(MemberApi member, PrintWriter out) {
        return new MemberSteps(
                member,
                new MoveDeadline(timeout, System::nanoTime, Thread::sleep),
                line -> {
                    out.println(Printable.escape(line));
                    out.flush();
                });
    }
}
