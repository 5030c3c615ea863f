package dev.holdfast.presets.report;

import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.expression.ExpressionNames;
import dev.holdfast.presets.expression.TextTemplate;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.format.ReportSection;
import dev.holdfast.presets.format.ReportSection.Place;
import dev.holdfast.presets.report.AskableDatabase.Text;
import dev.holdfast.presets.report.PodSetup.Container;
import dev.holdfast.presets.report.PodSetup.Entry;
import dev.holdfast.presets.report.PodSetup.Inline;
import dev.holdfast.presets.report.PodSetup.Mount;
import dev.holdfast.presets.report.PodSetup.Origin;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The section {@code report} of a preset says where a database's login and certificates stand, for
 * example in the variable {@code ETCD_ROOT_PASSWORD}. This record follows such a place through the
 * pods' variables and mounts, to a text or to a key of a Secret. It reads no Secret.
 *
 * @param containers the containers of the database's members; the first that has a text counts
 */
record ReportSettings(
        String namespace,
        List<Container> containers,
        ExpressionNames names,
        PresetResources resources) {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\(([^()]+)\\)");

    /** A text with values in place of its expressions; empty if one is unknown. */
    Optional<String> filled(String text) {
        return TextTemplate.expressions(text).stream().allMatch(it -> it.value(names).isPresent())
                ? Optional.of(TextTemplate.text(text, names)).filter(it -> !it.isEmpty())
                : Optional.empty();
    }

    /** The text in the first place that is there. */
    Optional<Text> first(List<Place> places) {
        return all(places).findFirst();
    }

    private Stream<Text> all(List<Place> places) {
        return places.stream()
                .filter(place -> place.when().map(when -> when.holds(names)).orElse(true))
                .flatMap(place -> origin(place).flatMap(it -> text(it, place.find())).stream());
    }

    /**
     * Finds the certificate authority. It is sent to nobody, so a further Secret may stand in for
     * one that may not be read.
     */
    private Optional<Text> authority(List<Place> places) {
        List<AskableDatabase.InSecret> secrets =
                all(places)
                        .takeWhile(AskableDatabase.InSecret.class::isInstance)
                        .map(AskableDatabase.InSecret.class::cast)
                        .distinct()
                        .toList();
        return secrets.size() > 1
                ? Optional.of(new AskableDatabase.FirstOf(secrets))
                : first(places);
    }

    /** Returns the Secrets that a section names directly for the user and the password. */
    Set<String> secrets(ReportSection section) {
        return Stream.of(section.user(), section.password())
                .flatMap(List::stream)
                .flatMap(place -> place.secret().flatMap(this::filled).stream())
                .collect(Collectors.toSet());
    }

    AskableDatabase.Tls tls(ReportSection.Tls tls) {
        return new AskableDatabase.Tls(
                authority(tls.authority()),
                tls.serverName().flatMap(this::filled),
                first(tls.certificate()),
                first(tls.key()));
    }

    private Optional<Origin> origin(Place place) {
        if (place.text().isPresent()) {
            return place.text().flatMap(this::filled).map(Inline::new);
        }
        if (place.key().isPresent()) {
            boolean secret = place.secret().isPresent();
            Optional<String> key = place.key().flatMap(this::filled);
            return place.secret()
                    .or(place::configMap)
                    .flatMap(this::filled)
                    .flatMap(name -> key.map(it -> new Entry(secret, name, it)));
        }
        return place.texts().findFirst().flatMap(this::filled).flatMap(it -> inPods(place, it));
    }

    /**
     * Looks in the containers for a variable ({@code env}), the file whose path a variable has
     * ({@code envFile}), a variable from a whole Secret ({@code envFrom}), or a file.
     */
    private Optional<Origin> inPods(Place place, String name) {
        Function<Container, Optional<Origin>> read;
        if (place.env().isPresent()) {
            read = container -> variable(container, name);
        } else if (place.envFile().isPresent()) {
            read = it -> variable(it, name).flatMap(this::plain).flatMap(path -> file(it, path));
        } else if (place.envFrom().isPresent()) {
            read = container -> inherited(container, name, /* secret= */ true);
        } else {
            read = container -> file(container, name);
        }
        return containers.stream().flatMap(container -> read.apply(container).stream()).findFirst();
    }

    private Optional<Origin> variable(Container container, String name) {
        Optional<Origin> own = Optional.ofNullable(container.env().get(name));
        // A value that is only $(OTHER) stands for that other variable.
        if (own.orElse(null) instanceof Inline(String text)) {
            Matcher other = REFERENCE.matcher(text);
            if (other.matches()) {
                return Optional.ofNullable(container.env().get(other.group(1)));
            }
        }
        return own.or(() -> inherited(container, name, /* secret= */ false));
    }

    /**
     * Finds a variable that comes from {@code envFrom}. Nothing tells which keys a Secret has, so
     * the last Secret is taken.
     */
    private Optional<Origin> inherited(Container container, String name, boolean secret) {
        return container.envFrom().reversed().stream()
                .filter(from -> from.secret() == secret && name.startsWith(from.prefix()))
                .<Origin>map(
                        it -> new Entry(secret, it.name(), name.substring(it.prefix().length())))
                .filter(entry -> secret || plain(entry).isPresent())
                .findFirst();
    }

    /**
     * Finds the entry behind a mounted file. The deepest mount hides the others. In a projected
     * volume, a listed file comes first.
     */
    private Optional<Origin> file(Container container, String path) {
        String file = path.replaceAll("/{2,}", "/");
        return container.mounts().stream()
                .sorted(
                        Comparator.comparingInt((Mount mount) -> -mount.path().length())
                                .thenComparing(mount -> mount.keys().isEmpty())
                                .thenComparing(Mount::secret))
                .flatMap(mount -> mount.entry(file).stream())
                .filter(entry -> entry.secret() || plain(entry).isPresent())
                .map(Origin.class::cast)
                .findFirst();
    }

    /**
     * Returns a reference to a Secret, or else the text itself. If {@code find} is given, only its
     * first group counts.
     */
    private Optional<Text> text(Origin origin, Optional<Pattern> find) {
        if (origin instanceof Entry(boolean secret, String name, String key) && secret) {
            return Optional.of(new AskableDatabase.InSecret(name, key, find.map(Pattern::pattern)));
        }
        return plain(origin)
                .flatMap(text ->
                        find.isEmpty()
                                ? Optional.of(text)
                                : find.map(pattern -> pattern.matcher(text))
                                        .filter(Matcher::find)
                                        .map(matcher -> matcher.group(1)))
                .map(AskableDatabase.Literal::new);
    }

    /** The text, unless it is in a Secret. */
    private Optional<String> plain(Origin origin) {
        return switch (origin) {
            case Inline(String text) -> Optional.of(text);
            case Entry entry -> entry.secret() ? Optional.empty() : inConfigMap(entry);
        };
    }

    private Optional<String> inConfigMap(Entry entry) {
        ValuePath path =
                new ValuePath(
                        List.of(
                                new ValuePath.Step.Name("data"),
                                new ValuePath.Step.Name(entry.key())));
        return resources
                .including(PresetResources.Kind.CONFIG_MAP, namespace, entry.name())
                .map(maps -> path.text(maps.get(entry.name())))
                .filter(text -> !text.isEmpty());
    }
}
