package dev.holdfast.web.access;

import dev.holdfast.serving.ListenAt;
import dev.holdfast.serving.Request;
import java.util.Optional;

/**
 * Everybody on this machine, for a listener on loopback. A page of another site cannot ask by a
 * name of its own that it lets point here (DNS rebinding): only names of this machine are taken.
 */
public final class LocalAccess implements Access {
    @Override
    public Decision decide(Request request, Optional<String> namespace) {
        String host =
                request.header("host")
                        .or(() -> request.header(":authority"))
                        .orElse("")
                        .replaceFirst(":[0-9]+$", "");
        return ListenAt.isLoopback(host.replaceAll("[\\[\\]]", ""))
                ? new Decision.Granted()
                : new Decision.Denied("open this page as http://127.0.0.1, not by another name");
    }
}
