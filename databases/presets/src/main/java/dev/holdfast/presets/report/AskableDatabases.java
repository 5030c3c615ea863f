package dev.holdfast.presets.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.expression.Expression;
import dev.holdfast.presets.expression.ExpressionNames;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.format.ReportSection;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Only a database itself knows which of its replicas are in sync, so a reporter logs in and asks.
 * This class finds the databases that can be asked, and how: by the section {@code report} of their
 * preset, or by annotations that name a reporter. Annotations overrule the preset. It is not
 * thread-safe.
 */
public final class AskableDatabases {
    private final ClusterView view;
    private final List<Preset> presets;

    /** The given resources, wrapped so that each failed listing is added to {@link #unlisted}. */
    private final PresetResources notingResources;

    private final Function<PodState, PodSetup> setups;
    private final Function<PodState, Map<String, String>> annotations;

    /**
     * The kinds of resources that could not be listed for the database at hand. Any read of {@link
     * #notingResources} may add one.
     */
    private final Set<String> unlisted = new TreeSet<>();

    /**
     * @param setups gives the setup of each pod of the view
     * @param annotations gives the {@linkplain ReportAnnotations#of annotations about reports} of
     *     each pod and its StatefulSet
     */
    public AskableDatabases(
            ClusterView view,
            List<Preset> presets,
            PresetResources resources,
            Function<PodState, PodSetup> setups,
            Function<PodState, Map<String, String>> annotations) {
        this.view = view;
        this.presets = presets;
        this.setups = setups;
        this.annotations = annotations;
        this.notingResources =
                new PresetResources() {
                    @Override
                    public Optional<Map<String, Map<?, ?>>> in(Kind kind, String namespace) {
                        return noteIfUnlisted(kind, resources.in(kind, namespace));
                    }

                    @Override
                    public Optional<Map<String, Map<?, ?>>> including(
                            Kind kind, String namespace, String name) {
                        return noteIfUnlisted(kind, resources.including(kind, namespace, name));
                    }
                };
    }

    private <T> Optional<T> noteIfUnlisted(PresetResources.Kind kind, Optional<T> found) {
        if (found.isEmpty()) {
            unlisted.add(kind.resource());
        }
        return found;
    }

    /**
     * The members of one report.
     *
     * @param fromPreset what their preset says about the report; empty if only annotations name a
     *     reporter
     */
    private record Members(List<PodState> pods, Optional<ReportedPods> fromPreset) {}

    /**
     * Returns the databases of one namespace that can be asked, sorted by name. No pod is a member
     * of two.
     */
    public List<AskableDatabase> in(String namespace) {
        Map<List<String>, Members> all = members(namespace);
        all.values().removeIf(members -> members.pods.stream().anyMatch(this::isOff));
        Map<String, Long> countByName =
                all.keySet().stream()
                        .collect(Collectors.groupingBy(ReportedPods::name, Collectors.counting()));
        Set<String> taken = new HashSet<>(countByName.keySet());
        Map<String, AskableDatabase> found = new TreeMap<>();
        all.forEach((identity, members) -> {
            String name = ReportedPods.name(identity);
            // Different identities may shorten to one name, so each of them gets a digest.
            if (countByName.getOrDefault(name, 0L) > 1) {
                do {
                    name = withDigest(name, identity);
                } while (!taken.add(name));
            }
            found.put(name, askable(name, members));
        });
        return List.copyOf(found.values());
    }

    private static String withDigest(String name, List<String> identity) {
        UUID digest = UUID.nameUUIDFromBytes(String.join("\n", identity).getBytes(UTF_8));
        return ReportedPods.name(List.of(name, digest.toString().substring(0, 8)));
    }

    /**
     * Groups the pods by the identity of their report: the annotated name, else what their preset
     * says, else their reporter and owner.
     */
    private Map<List<String>, Members> members(String namespace) {
        List<PodState> pods =
                view.pods(namespace).stream()
                        .filter(PolicyMembers::counts)
                        .sorted(Comparator.comparing(PodState::name))
                        .toList();
        Map<String, ReportedPods> byPodName = new HashMap<>();
        for (ReportedPods database : ReportedPods.among(view, pods, presets, notingResources)) {
            database.pods().forEach(pod -> byPodName.put(pod.name(), database));
        }
        Map<List<String>, Members> all = new LinkedHashMap<>();
        for (PodState pod : pods) {
            Optional<ReportedPods> fromPreset = Optional.ofNullable(byPodName.get(pod.name()));
            Optional<String> reporter = annotation(pod, WellKnown.REPORTER);
            if (fromPreset.isPresent() || reporter.isPresent()) {
                List<String> identity =
                        annotation(pod, WellKnown.REPORT_NAME)
                                .map(List::of)
                                .or(() -> fromPreset.map(ReportedPods::identity))
                                .orElseGet(() -> List.of(reporter.orElseThrow(), owner(pod)));
                all.computeIfAbsent(identity, _ -> new Members(new ArrayList<>(), fromPreset))
                        .pods
                        .add(pod);
            }
        }
        return all;
    }

    private static String owner(PodState pod) {
        return pod.owner().map(PodState.Owner::name).orElse(pod.name());
    }

    private Optional<String> annotation(PodState pod, String key) {
        return Optional.ofNullable(annotations.apply(pod).get(key));
    }

    private boolean isOff(PodState pod) {
        return annotation(pod, WellKnown.REPORTER).equals(Optional.of(WellKnown.NO_REPORTER));
    }

    private AskableDatabase askable(String name, Members members) {
        ReportAnnotations annotated =
                new ReportAnnotations(members.pods.stream().map(annotations).toList());
        Optional<String> reporter = annotated.value(WellKnown.REPORTER);
        // The port and the login that a preset gives to one reporter are not for another.
        return annotated.over(
                members.fromPreset
                        .map(fromPreset -> byPreset(name, members.pods, fromPreset, annotated))
                        .filter(it -> reporter.orElse(it.reporter()).equals(it.reporter()))
                        .orElseGet(
                                () -> withoutPreset(name, reporter.orElseThrow(), members.pods)));
    }

    private static AskableDatabase withoutPreset(
            String name, String reporter, List<PodState> pods) {
        return new AskableDatabase(
                name,
                reporter,
                reporter,
                pods,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                List.of(),
                Set.of());
    }

    /**
     * Fills in the section {@code report} of the preset for one database: the reporter, the port,
     * TLS and the login.
     */
    private AskableDatabase byPreset(
            String name,
            List<PodState> pods,
            ReportedPods fromPreset,
            ReportAnnotations annotated) {
        unlisted.clear();
        ReportSection section = fromPreset.section();
        Optional<Expression> tlsCondition = section.tls().flatMap(ReportSection.Tls::when);
        // Gives the values of the names in the preset's expressions, and reads resources on demand.
        ExpressionNames presetValues = fromPreset.names();
        // Evaluating the condition reads through notingResources, and so may fill unlisted.
        boolean tlsIsUnknown =
                tlsCondition.filter(it -> it.value(presetValues).isEmpty()).isPresent();
        boolean mayNeedTls =
                tlsIsUnknown
                        && !unlisted.isEmpty()
                        && annotated.value(WellKnown.REPORT_TLS).isEmpty();
        ReportSettings settings = reportSettings(pods, fromPreset);
        Map<String, String> options = new HashMap<>();
        section.options()
                .forEach(
                        (key, text) -> settings.filled(text).ifPresent(it -> options.put(key, it)));
        Optional<String> reporter = settings.filled(section.reporter());
        Optional<AskableDatabase.Text> password = settings.first(section.password());
        Optional<String> mistake = Optional.empty();
        if (reporter.isEmpty()) {
            mistake =
                    Optional.of(
                            "the preset cannot tell the reporter; set the annotation "
                                    + WellKnown.REPORTER);
        } else if (mayNeedTls
                && (password.isPresent()
                        || annotated.value(WellKnown.REPORT_PASSWORD).isPresent())) {
            mistake =
                    Optional.of(
                            "it may need TLS, so the password is not sent; set the annotation "
                                    + WellKnown.REPORT_TLS);
        }
        return new AskableDatabase(
                name,
                fromPreset.database(),
                reporter.orElse(""),
                pods,
                section.port().flatMap(settings::filled),
                section.tls()
                        .filter(_ ->
                                tlsCondition.map(it -> it.holds(presetValues)).orElse(true)
                                        || annotated.value(WellKnown.REPORT_TLS).isPresent())
                        .map(settings::tls),
                settings.first(section.user()),
                password,
                options,
                mistake,
                List.copyOf(unlisted),
                settings.secrets(section));
    }

    /**
     * Returns the lookup for the texts that the preset points to, such as a password in a variable
     * of the pods' containers.
     */
    private ReportSettings reportSettings(List<PodState> pods, ReportedPods fromPreset) {
        List<PodSetup.Container> containers =
                pods.stream()
                        .map(setups)
                        .distinct()
                        .flatMap(setup -> setup.containers().stream())
                        .toList();
        return new ReportSettings(
                pods.getFirst().namespace(), containers, fromPreset.names(), notingResources);
    }
}
