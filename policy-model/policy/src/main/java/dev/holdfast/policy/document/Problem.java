package dev.holdfast.policy.document;

/**
 * Something in a document that does not fit the policy's schema. What it quotes of the document is
 * {@link Printable}.
 *
 * @param path where, for example {@code spec.roles[0].survive[1].lose.zone}; empty for the document
 * @param message what is wrong and what would be right
 */
public record Problem(String path, String message) {
    public Problem {
        message = Printable.message(path, message);
        path = Printable.escape(path);
    }

    @Override
    public String toString() {
        return path.isEmpty() ? message : path + ": " + message;
    }
}
