package dev.holdfast.reporters.ask;

import dev.holdfast.reporters.targets.Pod;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The only way from a reporter to a database, for one round. It connects to member pods and to
 * nothing else, and holds the round to its limits of time and size. Its sockets and requests end
 * with the round. Safe for concurrent use.
 */
public interface DatabaseConnection {
    /** All members, sorted by name. */
    List<Pod> pods();

    /**
     * The member that an address of the database means: an IP address, a pod's name, or its name in
     * the cluster's DNS, in full or in part. A port at the end is ignored. No name is looked up.
     */
    Optional<Pod> podAt(String address);

    /** The port that the settings name, or else the usual one of the software. */
    int port(Pod pod, int usual) throws Unanswered;

    /** A setting that only this reporter understands. */
    Optional<String> option(String name);

    /** An option that is a whole number, not below 0. */
    default long number(String name, long usual) throws Unanswered {
        String text = option(name).orElse(Long.toString(usual));
        if (!text.matches("[0-9]{1,18}")) {
            throw new Unanswered(
                    Unanswered.Kind.SETTINGS, "the option " + name + " must be a whole number");
        }
        return Long.parseLong(text);
    }

    /** A further password. Its option names it as {@code SECRET/KEY}, in the pods' namespace. */
    Optional<String> secret(String option) throws IOException;

    /** The login, if the settings have one. */
    Optional<Login> login() throws IOException;

    /** Whether connections use TLS. */
    boolean usesTls();

    /**
     * A connection, after the handshake of TLS if the settings ask for that. Drivers get these
     * sockets from a factory of the reporter, and open none by themselves.
     *
     * @param name by which the database knows this member; its certificate is verified against it
     */
    Socket connect(Pod pod, int port, Optional<String> name) throws IOException;

    /** One connection for a client of Vert.x, which takes no sockets and begins TLS by itself. */
    Tunnel tunnel(Pod pod, int port) throws IOException;

    /**
     * One HTTP request. A redirect is a reply like any other, and is not followed.
     *
     * @throws Unanswered also for the status 401 or 403
     */
    Reply http(Pod pod, int port, Request request) throws IOException;

    /**
     * Asks all members that have an address at once. Those that fail or take too long are left out.
     *
     * @throws IOException when none answers, or one refuses the login or fails TLS
     */
    <T> Map<Pod, T> each(Question<T> question) throws IOException;

    /** Asks one member after the other until one answers, the Ready ones first. */
    <T> T any(Question<T> question) throws IOException;

    /**
     * The near end of one connection to a member.
     *
     * @param address on loopback, with the name that the member's certificate must have
     * @param tls empty for a plain connection
     */
    record Tunnel(Vertx vertx, InetSocketAddress address, Optional<ClientSSLOptions> tls) {}

    /** Something that one member is asked. */
    @FunctionalInterface
    interface Question<T> {
        T ask(Pod pod) throws IOException;
    }

    /**
     * A user and a password.
     *
     * @param user empty where there is only a password or a token
     */
    record Login(String user, String password) {
        @Override
        public String toString() {
            return "Login";
        }
    }

    /**
     * An HTTP request.
     *
     * @param path with its query, encoded
     * @param body JSON; empty for GET, else it is a POST
     * @param headers may replace {@code Host}, which a signature needs to know
     * @param basic whether the login is sent as basic authentication, if there is one
     */
    record Request(String path, Optional<String> body, Map<String, String> headers, boolean basic) {
        /** A GET with the login. */
        public static Request get(String path) {
            return new Request(path, Optional.empty(), Map.of(), true);
        }

        @Override
        public String toString() {
            return "Request";
        }
    }

    /** An HTTP reply. */
    interface Reply {
        int status();

        /** The first value of a header, whatever its case. */
        Optional<String> header(String name);

        /** The body as UTF-8, whatever the status. */
        String text();

        /**
         * The body as JSON.
         *
         * @throws Unanswered when the status is not 200, or the body is no JSON
         */
        JsonNode json() throws Unanswered;

        /** The same whatever the status: a check of health that fails says why. */
        JsonNode jsonOfAnyStatus() throws Unanswered;

        /**
         * Reads a body that is a JSON array, one element at a time. For long lists: the tree of
         * {@link #json} takes ten times the memory of the body.
         */
        void elements(Element each) throws IOException;

        /** Takes one element of an array. */
        @FunctionalInterface
        interface Element {
            void read(JsonNode element) throws IOException;
        }
    }
}
