package dev.holdfast.web.access;

import dev.holdfast.reason.ShellCommand;
import dev.holdfast.serving.RoutedRequest;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Callers with a token of the cluster. Whoever may list the pods that an answer is about may have
 * the answer.
 */
public final class TokenAccess implements PageAccess {
    private static final String SCHEME = "Bearer ";
    private static final String ACCOUNT = "system:serviceaccount:";

    /** Longer than any token that fits into a header. Tokens are kept for a while. */
    private static final int LONGEST = 16 * 1024;

    private final Accounts accounts;
    private final SignIn signIn;

    /**
     * @param secure whether the listener speaks TLS only
     * @param key encrypts the cookies of those who sign in, 128 bits as hexadecimal digits; the
     *     same in all instances
     */
    public TokenAccess(Accounts accounts, boolean secure, Supplier<String> key) {
        this.accounts = accounts;
        this.signIn =
                new SignIn(
                        InstantSource.system(),
                        secure,
                        key,
                        token -> decide(token, Optional.empty()));
    }

    @Override
    public Optional<SignIn> signIn() {
        return Optional.of(signIn);
    }

    @Override
    public Decision decide(RoutedRequest request, Optional<String> namespace) {
        return decide(
                request.header("authorization")
                        .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
                        .map(header -> header.substring(SCHEME.length()).strip())
                        .or(() -> signIn.token(request.cookies()))
                        .orElse(""),
                namespace);
    }

    private Decision decide(String token, Optional<String> namespace) {
        if (token.isEmpty()) {
            return new Decision.Unknown("a bearer token of the cluster is needed");
        }
        if (token.length() > LONGEST) {
            return new Decision.Unknown("this is too long for a token");
        }
        try {
            return decide(accounts.ofToken(token), namespace);
        } catch (Accounts.CheckFailed e) {
            return new Decision.Unavailable(
                    e.isForbidden()
                            ? "Holdfast may not check tokens: its account needs the permission to create"
                                    + " tokenreviews and subjectaccessreviews"
                            : "the API server does not say whose token this is; try again");
        }
    }

    private static Decision decide(Optional<Accounts.Account> user, Optional<String> namespace)
            throws Accounts.CheckFailed {
        if (user.isEmpty()) {
            return new Decision.Unknown("the cluster does not know this token, or it has expired");
        }
        return namespace.isEmpty() || user.get().mayListPods(namespace.get())
                ? new Decision.Granted()
                : new Decision.Denied(denial(user.get().name(), namespace.get()));
    }

    private static String denial(String user, String namespace) {
        String who =
                user.startsWith(ACCOUNT)
                        ? "--serviceaccount=" + user.substring(ACCOUNT.length())
                        : "--user=" + ShellCommand.of(user);
        // Of its own, so that the next one can be granted it, too.
        String binding = "holdfast-viewer-%08x --clusterrole=view ".formatted(user.hashCode());
        return namespace.isEmpty()
                ? user
                        + " may not list pods in all namespaces. To grant it: kubectl create"
                        + " clusterrolebinding "
                        + binding
                        + who
                : user
                        + " may not list pods in namespace "
                        + namespace
                        + ". To grant it: kubectl create rolebinding "
                        + binding
                        + who
                        + " -n "
                        + ShellCommand.of(namespace);
    }
}
