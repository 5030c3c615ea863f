package dev.holdfast.reporters.link;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import java.io.EOFException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Says why asking failed. The message of a driver may quote a reply or a login, so only the type of
 * its exception is used.
 */
public final class FailureText {
    private static final int MOST_CAUSES = 16;

    private FailureText() {}

    /**
     * The {@link Unanswered} among the causes, or else a fixed sentence.
     *
     * @param who was asked: the name of a pod, or {@code the database}
     */
    public static Unanswered of(Throwable thrown, String who) {
        return of(thrown, who, "the server name");
    }

    /** The same for a connection that was verified against this name. */
    static Unanswered of(Throwable thrown, String who, String name) {
        List<Throwable> causes =
                Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                        .limit(MOST_CAUSES)
                        .toList();
        for (Throwable cause : causes) {
            if (cause instanceof Unanswered own) {
                return own;
            }
        }
        if (has(causes, InterruptedIOException.class, TimeoutException.class)) {
            return new Unanswered(Kind.TIMEOUT, who + " does not answer in time");
        }
        // A server that stops during a handshake has no wrong certificate.
        if (has(causes, SocketException.class, EOFException.class, ClosedChannelException.class)) {
            return unreachable(who);
        }
        if (has(causes, SSLException.class)) {
            return new Unanswered(Kind.TLS, "TLS with " + who + " failed: " + whyTls(causes, name));
        }
        return new Unanswered(
                Kind.NONSENSE,
                "the reply of %s cannot be read (%s)"
                        .formatted(who, thrown.getClass().getSimpleName()));
    }

    private static String whyTls(List<Throwable> causes, String name) {
        if (has(causes, CertificateExpiredException.class)) {
            return "its certificate has expired";
        }
        if (has(causes, CertPathBuilderException.class, CertPathValidatorException.class)) {
            return "its certificate is not signed by the authority; name the right one with the annotation "
                    + WellKnown.REPORT_AUTHORITY;
        }
        if (has(causes, CertificateException.class)) {
            return "its certificate is not for %s; set a name that it has with the annotation %s"
                    .formatted(name, WellKnown.REPORT_SERVER_NAME);
        }
        return "the port does not speak TLS, or has no version or cipher of it in common with the reporter; see the annotation "
                + WellKnown.REPORT_TLS;
    }

    private static boolean has(List<Throwable> causes, Class<?>... types) {
        return Stream.of(types).anyMatch(type -> causes.stream().anyMatch(type::isInstance));
    }

    /** Somebody took longer than a limit. */
    public static Unanswered late(String who, Duration limit) {
        return new Unanswered(
                Kind.TIMEOUT, who + " does not answer within " + RoundLimits.inWords(limit));
    }

    static Unanswered unreachable(String who) {
        return new Unanswered(Kind.UNREACHABLE, who + " refuses or closes the connection");
    }

    /** The round was ended from outside. */
    public static Unanswered roundEnded() {
        return new Unanswered(Kind.TIMEOUT, "asking was stopped");
    }

    /** With the message of an exception of {@code Secrets} or {@code Routes}. */
    static Unanswered passOn(Kind kind, Exception told) {
        return told instanceof Unanswered own
                ? own
                : new Unanswered(kind, Objects.requireNonNullElse(told.getMessage(), "no cause"));
    }
}
