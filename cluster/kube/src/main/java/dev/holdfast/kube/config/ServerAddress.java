package dev.holdfast.kube.config;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL of an API server or a proxy. {@link java.net.URI} refuses hosts with an underscore and
 * passwords with an {@code @}, and quotes them when it does.
 *
 * @param host an IPv6 address has no brackets
 * @param user empty when there is none
 * @param url without user, password and query
 */
record ServerAddress(
        String scheme, String host, int port, String user, String password, String url) {
    private static final Pattern URL =
            Pattern.compile(
                    "(?:(?<scheme>\\w+)://)?"
                            + "(?:(?<user>[^:/?#]*)(?::(?<password>[^/?#]*))?@)?"
                            + "(?<host>\\[[\\p{XDigit}:.]+]|[\\w.-]+)(?::(?<port>\\d{1,5})?)?"
                            + "(?<path>/[^@?#\\s]*)?(?:[?#][^@]*)?");
    private static final Map<String, Integer> PORTS =
            Map.of("http", 80, "https", 443, "socks5", 1080, "socks5h", 1080);

    /**
     * Empty when the text is no URL of a known scheme.
     *
     * @param usualScheme for a text that has none
     */
    static Optional<ServerAddress> parse(String text, String usualScheme) {
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            return Optional.empty();
        }
        String scheme =
                Objects.requireNonNullElse(url.group("scheme"), usualScheme)
                        .toLowerCase(Locale.ROOT);
        Integer usualPort = PORTS.get(scheme);
        if (usualPort == null) {
            return Optional.empty();
        }
        String host = url.group("host");
        String port = part(url, "port");
        try {
            return Optional.of(
                            new ServerAddress(
                                    scheme,
                                    host.replaceAll("[\\[\\]]", ""),
                                    port.isEmpty() ? usualPort : Integer.parseInt(port),
                                    decoded(part(url, "user")),
                                    decoded(part(url, "password")),
                                    scheme
                                            + "://"
                                            + host
                                            + (port.isEmpty() ? "" : ":" + port)
                                            + part(url, "path")))
                    .filter(address -> address.port <= 65_535);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static String part(Matcher url, String name) {
        return Objects.requireNonNullElse(url.group(name), "");
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    boolean isTls() {
        return scheme.equals("https");
    }

    /** Without user and password. */
    @Override
    public String toString() {
        return url;
    }
}
