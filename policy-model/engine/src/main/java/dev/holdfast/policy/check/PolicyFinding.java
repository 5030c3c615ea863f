package dev.holdfast.policy.check;

import dev.holdfast.policy.document.Printable;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.reason.Severity;

/**
 * Something wrong or doubtful about a policy.
 *
 * @param code stable, registered in {@link PolicyCode}
 * @param path the field, for example {@code spec.roles[0].survive[1]}
 * @param message what is wrong, why, and what to do
 */
public record PolicyFinding(String code, Severity severity, String path, String message) {
    public PolicyFinding {
        message = Printable.message(path, message);
        path = Printable.escape(path);
    }

    /** A document that cannot be read as a policy. */
    public static PolicyFinding unreadable(String path, String message) {
        return of(PolicyCode.UNREADABLE, path, message);
    }

    /** A finding of the code's severity. */
    public static PolicyFinding of(PolicyCode code, String path, String message) {
        return new PolicyFinding(code.id(), code.severity(), path, message);
    }

    /** Takes what is found. */
    interface Collector {
        void add(PolicyCode code, String path, String message);
    }

    @Override
    public String toString() {
        return code + " " + path + ": " + message;
    }
}
