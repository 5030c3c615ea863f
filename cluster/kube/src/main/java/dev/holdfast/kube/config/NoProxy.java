package dev.holdfast.kube.config;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code NO_PROXY} as Go reads it, see https://pkg.go.dev/golang.org/x/net/http/httpproxy. No name
 * is looked up, and an entry that means nothing matches nothing.
 */
final class NoProxy {
    private static final Pattern NETWORK = Pattern.compile("(.+)/(\\d{1,3})");
    private static final Pattern WITH_PORT = Pattern.compile("(?:\\[(.*)]|([^:]*)):([^:]*)");

    /** Java also takes 10.1 and 010.0.0.1 for addresses. */
    private static final Pattern IP =
            Pattern.compile(
                    "(?:(?:0|[1-9]\\d*)\\.){3}(?:0|[1-9]\\d*)|[\\p{XDigit}.]*:[\\p{XDigit}:.]*");

    private NoProxy() {}

    /** Whether the server is reached without the proxy of the environment. */
    static boolean exempts(String noProxy, ServerAddress server) {
        return server.host().equals("localhost")
                || ip(server.host()).filter(InetAddress::isLoopbackAddress).isPresent()
                || Arrays.stream(noProxy.toLowerCase(Locale.ROOT).split(",", -1))
                        .anyMatch(entry -> matches(entry.strip(), server));
    }

    private static boolean matches(String entry, ServerAddress server) {
        if (entry.equals("*")) {
            return true;
        }
        Matcher network = NETWORK.matcher(entry);
        if (network.matches()) {
            return isIn(network.group(1), Integer.parseInt(network.group(2)), server.host());
        }
        Matcher parts = WITH_PORT.matcher(entry);
        if (!parts.matches()) {
            return names(entry, server.host());
        }
        String port = parts.group(3);
        return (port.isEmpty() || port.equals(Integer.toString(server.port())))
                && names(parts.group(1) == null ? parts.group(2) : parts.group(1), server.host());
    }

    private static boolean names(String entry, String host) {
        if (ip(entry).isPresent() || ip(host).isPresent()) {
            return ip(entry).equals(ip(host));
        }
        String name = host.toLowerCase(Locale.ROOT);
        String domain = entry.startsWith("*.") ? entry.substring(1) : entry;
        return domain.startsWith(".")
                ? name.endsWith(domain)
                : !domain.isEmpty() && (name.equals(domain) || name.endsWith("." + domain));
    }

    private static boolean isIn(String network, int prefix, String host) {
        byte[] first = ip(network).map(InetAddress::getAddress).orElse(new byte[0]);
        byte[] address = ip(host).map(InetAddress::getAddress).orElse(new byte[0]);
        int free = first.length * Byte.SIZE - prefix;
        return first.length > 0
                && first.length == address.length
                && new BigInteger(1, first).xor(new BigInteger(1, address)).bitLength() <= free;
    }

    static Optional<InetAddress> ip(String text) {
        try {
            return IP.matcher(text).matches()
                    ? Optional.of(InetAddress.ofLiteral(text))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
