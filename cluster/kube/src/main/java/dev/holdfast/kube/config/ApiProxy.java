package dev.holdfast.kube.config;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import io.vertx.core.net.TrustOptions;
import java.util.Locale;
import java.util.Optional;

/**
 * The proxy on the way to an API server.
 *
 * @param source the field or the variable that names it
 */
record ApiProxy(ServerAddress address, String source) {

    /** The cluster's {@code proxy-url}, which no {@code NO_PROXY} changes, or the environment's. */
    static Optional<ApiProxy> to(
            ServerAddress server, KubeconfigEntry cluster, ProcessEnvironment environment)
            throws CommandFailed {
        if (cluster.has("proxy-url")) {
            return Optional.of(
                    new ApiProxy(
                            address(cluster.text("proxy-url"), cluster.where() + ": proxy-url"),
                            "proxy-url"));
        }
        String variable = spelling(server.isTls() ? "HTTPS_PROXY" : "HTTP_PROXY", environment);
        String url = environment.variable(variable);
        String noProxy = environment.variable(spelling("NO_PROXY", environment));
        return url.isEmpty() || NoProxy.exempts(noProxy, server)
                ? Optional.empty()
                : Optional.of(new ApiProxy(address(url, variable), variable));
    }

    /** The name in lower case counts when that in upper case is not set. */
    private static String spelling(String name, ProcessEnvironment environment) {
        return environment.variable(name).isEmpty() ? name.toLowerCase(Locale.ROOT) : name;
    }

    private static ServerAddress address(String url, String where) throws CommandFailed {
        return ServerAddress.parse(url, "http")
                .orElseThrow(() ->
                        new CommandFailed(
                                ExitCode.DATA,
                                where
                                        + " is no URL of a proxy; write http://, https:// or"
                                        + " socks5://, then [USER:PASSWORD@]HOST[:PORT], with %XX"
                                        + " for special characters in the password"));
    }

    /**
     * @param trust the cluster's authorities, by which kubectl also checks an https:// proxy
     */
    ProxyOptions options(TrustOptions trust) {
        ProxyOptions options = new ProxyOptions().setHost(address.host()).setPort(address.port());
        switch (address.scheme()) {
            case "http" -> options.setType(ProxyType.HTTP);
            case "https" ->
                    options.setType(ProxyType.HTTPS)
                            .setSslOptions(new ClientSSLOptions().setTrustOptions(trust));
            default -> options.setType(ProxyType.SOCKS5);
        }
        return address.user().isEmpty()
                ? options
                : options.setUsername(address.user()).setPassword(address.password());
    }

    @Override
    public String toString() {
        return "the proxy " + address + " of " + source;
    }
}
