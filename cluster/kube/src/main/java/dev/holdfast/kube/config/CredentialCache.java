package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps a user's credential, and renews it. Requests begin on event loops, which must not wait for
 * a plugin: so the source is asked on a thread of its own, once for all who need it then.
 * Thread-safe.
 *
 * <p>A plugin's credential is renewed after its {@code expirationTimestamp}, one from a file after
 * a minute, and any after a 401. The old credential is used meanwhile.
 */
final class CredentialCache {
    /** A source that failed is not asked again for each request. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final Credential.Source source;
    private final InstantSource clock;

    private volatile @Nullable Credential held;
    private @Nullable CompletableFuture<Credential> renewal;
    private Instant pausedUntil = Instant.MIN;
    private String lastWarning = "";

    CredentialCache(Credential.Source source, InstantSource clock) {
        this.source = source;
        this.clock = clock;
    }

    /** A credential that has not expired; waits for it. */
    Credential await() throws CommandFailed {
        @Nullable Credential known = held;
        if (known != null && !hasExpired(known)) {
            return known;
        }
        try {
            return renew().get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof CommandFailed failed) {
                throw failed;
            }
            throw new IllegalStateException("no credential", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(ExitCode.UNAVAILABLE, "the credential was interrupted");
        }
    }

    /** The last credential, at once. An expired one serves until the new one is there. */
    Credential current() {
        @Nullable Credential known = held;
        if (known == null) {
            throw new IllegalStateException("await() comes first");
        }
        if (hasExpired(known)) {
            var _ = tryToRenew();
        }
        return known;
    }

    /** Whether the source gave a credential. If not, the log says why, once for each cause. */
    CompletableFuture<Boolean> tryToRenew() {
        return renew().handle((_, failure) -> {
            note(failure == null ? "" : String.valueOf(failure.getMessage()));
            return failure == null;
        });
    }

    private synchronized void note(String warning) {
        if (!warning.isEmpty() && !warning.equals(lastWarning)) {
            LoggerFactory.getLogger(CredentialCache.class)
                    .atWarn()
                    .addKeyValue("cause", warning)
                    .log("the credential for the API server cannot be renewed");
        }
        lastWarning = warning;
    }

    private boolean hasExpired(Credential credential) {
        return clock.instant().isAfter(credential.expires());
    }

    private synchronized CompletableFuture<Credential> renew() {
        if (renewal == null || (renewal.isDone() && !clock.instant().isBefore(pausedUntil))) {
            CompletableFuture<Credential> next = new CompletableFuture<>();
            renewal = next;
            Thread.ofPlatform().daemon().name("credentials").start(() -> ask(next));
        }
        return renewal;
    }

    private void ask(CompletableFuture<Credential> result) {
        try {
            Credential credential = source.get();
            held = credential;
            result.complete(credential);
        } catch (Throwable e) {
            // Whatever it is: a renewal that never ends would be the last one.
            synchronized (this) {
                pausedUntil = clock.instant().plus(PAUSE);
            }
            result.completeExceptionally(e);
        }
    }
}
