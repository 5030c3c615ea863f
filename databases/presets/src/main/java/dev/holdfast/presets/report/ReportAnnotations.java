package dev.holdfast.presets.report;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.NearestWord;
import dev.holdfast.presets.report.AskableDatabase.InSecret;
import dev.holdfast.presets.report.AskableDatabase.Text;
import dev.holdfast.presets.report.AskableDatabase.Tls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a preset does not know how to reach a database, or is wrong, users say it with the
 * annotations {@code holdfast.dev/report*}: the reporter, the port, TLS and the login. This class
 * reads and checks them for the members of one database. No message quotes a value, because
 * somebody may have written a password there.
 */
public final class ReportAnnotations {
    private static final String PREFIX = "holdfast.dev/report";
    private static final List<String> KEYS =
            List.of(
                    WellKnown.REPORTER,
                    WellKnown.REPORT_NAME,
                    WellKnown.REPORT_PORT,
                    WellKnown.REPORT_TLS,
                    WellKnown.REPORT_SERVER_NAME,
                    WellKnown.REPORT_AUTHORITY,
                    WellKnown.REPORT_CERTIFICATE,
                    WellKnown.REPORT_KEY,
                    WellKnown.REPORT_USER,
                    WellKnown.REPORT_USER_SECRET,
                    WellKnown.REPORT_PASSWORD,
                    WellKnown.REPORT_OPTIONS);
    private static final Pattern IN_SECRET =
            Pattern.compile("([a-z0-9][-a-z0-9.]{0,252})/([-\\w.]{1,253})");
    private static final Pattern PORT = Pattern.compile("[-a-z0-9]{1,15}");

    private final Map<String, String> all = new TreeMap<>();
    private final List<String> mistakes = new ArrayList<>();

    /**
     * Merges the members' annotations. It is enough that one member has an annotation, but
     * different values are a mistake.
     */
    ReportAnnotations(List<Map<String, String>> ofMembers) {
        for (Map<String, String> its : ofMembers) {
            new TreeMap<>(its)
                    .forEach((key, value) -> {
                        if (!all.computeIfAbsent(key, _ -> value).equals(value)) {
                            mistakes.add("the members differ in the annotation " + key);
                        }
                    });
        }
        for (String key : all.keySet()) {
            if (!KEYS.contains(key)) {
                String hint =
                        NearestWord.to(key, KEYS).map("; did you mean %s?"::formatted).orElse("");
                mistakes.add("the annotation " + key + " is unknown" + hint);
            }
        }
    }

    /** Returns the annotations about reports, from the plain tree of a pod or a StatefulSet. */
    public static Map<String, String> of(Map<?, ?> object) {
        Map<String, String> found = new HashMap<>();
        if (object.get("metadata") instanceof Map<?, ?> metadata
                && metadata.get("annotations") instanceof Map<?, ?> annotations) {
            annotations.forEach((key, value) -> {
                if (key instanceof String name && name.startsWith(PREFIX)) {
                    found.put(name, String.valueOf(value).strip());
                }
            });
        }
        return Map.copyOf(found);
    }

    /** The database with what the annotations change. */
    AskableDatabase over(AskableDatabase given) {
        Optional<String> port = value(WellKnown.REPORT_PORT);
        if (port.filter(PORT.asMatchPredicate().negate()).isPresent()) {
            wrong(WellKnown.REPORT_PORT, "a number or the name of a port");
        }
        Optional<Tls> tls = tls(given.tls());
        Optional<Text> user =
                inSecret(WellKnown.REPORT_USER_SECRET)
                        .or(() -> value(WellKnown.REPORT_USER).map(AskableDatabase.Literal::new));
        Optional<Text> password = inSecret(WellKnown.REPORT_PASSWORD);
        Map<String, String> options = options(given.options());
        return new AskableDatabase(
                given.name(),
                given.database(),
                given.reporter(),
                given.pods(),
                port.or(given::port),
                tls,
                user.or(given::user),
                password.or(given::password),
                options,
                mistakes.stream().findFirst().or(given::mistake),
                given.unlisted(),
                given.presetSecrets());
    }

    Optional<String> value(String key) {
        return Optional.ofNullable(all.get(key));
    }

    private Optional<Tls> tls(Optional<Tls> given) {
        Optional<Text> authority = inSecret(WellKnown.REPORT_AUTHORITY);
        Optional<String> serverName = value(WellKnown.REPORT_SERVER_NAME);
        Optional<Text> certificate = inSecret(WellKnown.REPORT_CERTIFICATE);
        Optional<Text> key = inSecret(WellKnown.REPORT_KEY);
        if (certificate.isPresent() != key.isPresent()) {
            mistakes.add(
                    "the annotations %s and %s need each other"
                            .formatted(WellKnown.REPORT_CERTIFICATE, WellKnown.REPORT_KEY));
        }
        boolean implied =
                given.isPresent()
                        || authority.isPresent()
                        || serverName.isPresent()
                        || certificate.isPresent();
        String wanted = value(WellKnown.REPORT_TLS).orElse(Boolean.toString(implied));
        if (wanted.equals("false")) {
            return Optional.empty();
        }
        if (!wanted.equals("true")) {
            wrong(WellKnown.REPORT_TLS, "true or false");
        }
        return Optional.of(
                new Tls(
                        authority.or(() -> given.flatMap(Tls::authority)),
                        serverName.or(() -> given.flatMap(Tls::serverName)),
                        certificate.or(() -> given.flatMap(Tls::certificate)),
                        key.or(() -> given.flatMap(Tls::key))));
    }

    private Map<String, String> options(Map<String, String> given) {
        Map<String, String> options = new HashMap<>(given);
        for (String option : value(WellKnown.REPORT_OPTIONS).orElse("").split(",", -1)) {
            int equals = option.indexOf('=');
            if (equals > 0) {
                options.put(
                        option.substring(0, equals).strip(), option.substring(equals + 1).strip());
            } else if (!option.isBlank()) {
                wrong(WellKnown.REPORT_OPTIONS, "NAME=VALUE, with commas between them");
            }
        }
        return Map.copyOf(options);
    }

    private Optional<Text> inSecret(String key) {
        Optional<Matcher> matcher = value(key).map(IN_SECRET::matcher);
        if (matcher.isPresent() && !matcher.get().matches()) {
            wrong(key, "SECRET/KEY, for a Secret in the namespace of the pods");
            return Optional.empty();
        }
        return matcher.map(it -> new InSecret(it.group(1), it.group(2), Optional.empty()));
    }

    private void wrong(String key, String expected) {
        mistakes.add("the annotation " + key + " must be " + expected);
    }
}
