package dev.holdfast.presets.format;

import dev.holdfast.presets.expression.Expression;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A reporter is a program that logs in to a database and asks which replicas are in sync. This
 * record is the section {@code report} of a preset: which reporter asks the database, and where its
 * port, certificates and login are found. All its texts may have expressions in angle brackets.
 *
 * @param values further named settings. Unlike the preset's own values, they are in no dump
 * @param when a condition on the members; absent: always
 * @param members a condition on each pod; absent: all
 * @param apart pods with different values of it get different reports
 * @param port a number, or the name of a container's port
 */
public record ReportSection(
        String reporter,
        List<Preset.Value> values,
        Optional<Expression> when,
        Optional<Expression> members,
        Optional<Expression> apart,
        Optional<String> port,
        Optional<Tls> tls,
        List<Place> user,
        List<Place> password,
        Map<String, String> options) {

    public ReportSection {
        values = List.copyOf(values);
        user = List.copyOf(user);
        password = List.copyOf(password);
        options = Map.copyOf(options);
    }

    /**
     * TLS, with all certificates and keys as PEM.
     *
     * @param when a condition; absent: always
     */
    public record Tls(
            Optional<Expression> when,
            List<Place> authority,
            Optional<String> serverName,
            List<Place> certificate,
            List<Place> key) {
        public Tls {
            authority = List.copyOf(authority);
            certificate = List.copyOf(certificate);
            key = List.copyOf(key);
        }
    }

    /**
     * Where a text may stand. Of a list, the first place that is there counts.
     *
     * @param secret with {@code key}
     * @param configMap with {@code key}
     * @param env a variable of a container
     * @param envFile a variable that has the path of a mounted file
     * @param envFrom a variable in the last Secret of a container's {@code envFrom}
     * @param file the path of a mounted file
     * @param find a regular expression whose first group is the text
     */
    public record Place(
            Optional<Expression> when,
            Optional<String> text,
            Optional<String> secret,
            Optional<String> configMap,
            Optional<String> key,
            Optional<String> env,
            Optional<String> envFile,
            Optional<String> envFrom,
            Optional<String> file,
            Optional<Pattern> find) {

        public Place {
            long places =
                    Stream.of(text, secret, configMap, env, envFile, envFrom, file)
                            .filter(Optional::isPresent)
                            .count();
            if (places != 1) {
                throw new IllegalArgumentException(
                        "needs one of text, secret, configMap, env, envFile, envFrom and file");
            }
            if (key.isPresent() != (secret.isPresent() || configMap.isPresent())) {
                throw new IllegalArgumentException("key belongs beside secret or configMap");
            }
            if (find.filter(pattern -> pattern.matcher("").groupCount() == 0).isPresent()) {
                throw new IllegalArgumentException("find needs a group in parentheses");
            }
        }

        /** All texts of the place that may have expressions. */
        public Stream<String> texts() {
            return Stream.of(text, secret, configMap, key, env, envFile, envFrom, file)
                    .flatMap(Optional::stream);
        }
    }

    Stream<Place> places() {
        return Stream.concat(
                        Stream.of(user, password),
                        tls.stream().flatMap(it -> Stream.of(it.authority, it.certificate, it.key)))
                .flatMap(List::stream);
    }

    public Stream<String> texts() {
        return Stream.of(
                        Stream.of(reporter),
                        port.stream(),
                        tls.flatMap(Tls::serverName).stream(),
                        options.values().stream(),
                        places().flatMap(Place::texts))
                .flatMap(texts -> texts);
    }

    public Stream<Expression> expressions() {
        return Stream.concat(
                        Stream.of(when, members, apart, tls.flatMap(Tls::when)),
                        places().map(Place::when))
                .flatMap(Optional::stream);
    }
}
