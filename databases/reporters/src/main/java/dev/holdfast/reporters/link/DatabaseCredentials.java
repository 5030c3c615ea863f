package dev.holdfast.reporters.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.holdfast.reporters.ask.DatabaseConnection.Login;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Target;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The login and the TLS of one database, read when they are first needed. For one round. */
final class DatabaseCredentials {
    private final String namespace;
    private final DatabaseAccess access;
    private final SecretCache keyring;
    private final Optional<Set<String>> onlySecrets;
    private final Set<String> secretsRead = ConcurrentHashMap.newKeySet();
    private final CopyOnWriteArrayList<String> hidden = new CopyOnWriteArrayList<>();
    private final Map<String, Unanswered> failed = new HashMap<>();

    DatabaseCredentials(Target target, SecretCache keyring) {
        this.namespace = target.namespace();
        this.access = target.access();
        this.keyring = keyring;
        this.onlySecrets = target.onlySecrets();
    }

    Optional<Login> login() throws Unanswered {
        if (access.user().isEmpty() && access.password().isEmpty()) {
            return Optional.empty();
        }
        for (Optional<DatabaseAccess.Text> part : List.of(access.user(), access.password())) {
            if (part.orElse(null) instanceof DatabaseAccess.InSecret secret) {
                requireSendable(secret.name());
            }
        }
        Login login = new Login(text(access.user()).orElse(""), text(access.password()).orElse(""));
        hidden.addAllAbsent(
                List.of(
                        basic(login),
                        URLEncoder.encode(login.password(), UTF_8),
                        login.password()));
        return Optional.of(login);
    }

    /** The message does not quote the option: somebody may have written the password there. */
    Optional<String> secret(String option) throws Unanswered {
        @Nullable String place = access.options().get(option);
        if (place == null) {
            return Optional.empty();
        }
        if (!place.matches("[a-z0-9][-a-z0-9.]{0,252}/[-\\w.]{1,253}")) {
            throw new Unanswered(
                    Unanswered.Kind.SETTINGS, "the option " + option + " must be SECRET/KEY");
        }
        String[] parts = place.split("/", 2);
        requireSendable(parts[0]);
        String password = read(new DatabaseAccess.InSecret(parts[0], parts[1], Optional.empty()));
        hidden.addIfAbsent(password);
        return Optional.of(password);
    }

    /** A login goes to the pod as it is. TLS sends no key, so its Secrets need no such check. */
    private void requireSendable(String secret) throws Unanswered {
        if (onlySecrets.filter(names -> !names.contains(secret)).isPresent()) {
            throw new Unanswered(
                    Unanswered.Kind.SETTINGS,
                    "Secret %s is not mounted by all members, and no preset has its login from it. If you trust these pods with it, add --ask-secret %s/%1$s"
                            .formatted(secret, namespace));
        }
    }

    /** A login as basic authentication sends it. */
    static String basic(Login login) {
        return Base64.getEncoder()
                .encodeToString((login.user() + ":" + login.password()).getBytes(UTF_8));
    }

    Optional<Tls> tls() throws Unanswered {
        if (access.tls().isEmpty()) {
            return Optional.empty();
        }
        DatabaseAccess.Tls tls = access.tls().get();
        return Optional.of(
                keyring.tls(
                        new Tls.Material(
                                text(tls.authority()), text(tls.certificate()), text(tls.key()))));
    }

    /** The forms in which the password may have left the process. */
    List<String> hidden() {
        return hidden;
    }

    /** The next round reads these Secrets again. */
    void forget() {
        secretsRead.forEach(name -> keyring.forget(namespace, name));
    }

    private Optional<String> text(Optional<DatabaseAccess.Text> source) throws Unanswered {
        if (source.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                switch (source.get()) {
                    case DatabaseAccess.Literal literal -> literal.text();
                    case DatabaseAccess.InSecret secret -> read(secret);
                    case DatabaseAccess.FirstOf several -> first(several.secrets());
                });
    }

    /** One that is at hand comes first, so that a refusal is not asked for in each round. */
    private String first(List<DatabaseAccess.InSecret> secrets) throws Unanswered {
        for (DatabaseAccess.InSecret secret :
                secrets.stream()
                        .sorted(Comparator.comparing(it -> !keyring.has(namespace, it.name())))
                        .toList()) {
            try {
                return read(secret);
            } catch (Unanswered _) {
                // The next one may be there.
            }
        }
        return read(secrets.getFirst());
    }

    /** One at a time: a hundred members cause one request for a Secret, also if it fails. */
    private synchronized String read(DatabaseAccess.InSecret secret) throws Unanswered {

        @Nullable Unanswered before = failed.get(secret.name());
        if (before != null) {
            throw before;
        }
        secretsRead.add(secret.name());
        byte @Nullable [] value;
        try {
            value = keyring.secret(namespace, secret.name()).get(secret.key());
        } catch (Unanswered e) {
            failed.put(secret.name(), e);
            throw e;
        }
        if (value == null) {
            throw wrong(secret, "does not exist");
        }
        String text = new String(value, UTF_8);
        return secret.find().isEmpty() ? text : find(secret, secret.find().get(), text);
    }

    private static String find(DatabaseAccess.InSecret secret, String pattern, String text)
            throws Unanswered {
        try {
            Matcher matcher = Pattern.compile(pattern).matcher(text);
            if (matcher.groupCount() > 0 && matcher.find() && matcher.group(1) != null) {
                return matcher.group(1);
            }
        } catch (PatternSyntaxException _) {
            throw wrong(secret, "cannot be searched: find is no regular expression");
        }
        throw wrong(secret, "has nothing that the first group of find matches");
    }

    private static Unanswered wrong(DatabaseAccess.InSecret secret, String what) {
        return new Unanswered(
                Unanswered.Kind.SETTINGS,
                "key %s of Secret %s %s".formatted(secret.key(), secret.name(), what));
    }
}
