package dev.holdfast.dryrun.preset;

import dev.holdfast.dryrun.preset.Preset.PresetRole;
import dev.holdfast.dryrun.preset.Preset.Resource;
import dev.holdfast.dryrun.preset.Resources.Lookup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Puts what the resource of a database says into the roles of its preset. */
final class RoleReader {
    private final Preset preset;
    private final String resource;
    private final Optional<UnaryOperator<String>> values;
    private final String unread;

    RoleReader(Preset preset, Resources resources, String namespace, Map<String, String> labels) {
        this.preset = preset;
        String name = preset.resource().map(its -> Preset.filled(its.name(), labels)).orElse("");
        Lookup answer =
                preset.resource()
                        .map(its -> resources.find(its, namespace, name))
                        .orElseGet(Lookup.Missing::new);
        this.resource =
                preset.resource().map(Resource::kind).orElse("")
                        + (preset.resource().flatMap(Resource::key).isPresent() ? " of " : " ")
                        + namespace
                        + "/"
                        + name;
        this.values =
                answer instanceof Lookup.Found(var found) ? Optional.of(found) : Optional.empty();
        this.unread =
                switch (answer) {
                    case Lookup.Found _ -> "";
                    case Lookup.Missing _ -> resource + " has the real settings, and was not read.";
                    case Lookup.Unlisted _ ->
                            preset.resource()
                                    .map(its ->
                                            "You could not list %s.%s, which have the real settings."
                                                    .formatted(its.plural(), its.group()))
                                    .orElse("");
                };
    }

    /**
     * A role with what it rests on.
     *
     * @param role as in a policy
     */
    record Read(Map<String, Object> role, Basis basis) {}

    /**
     * A role for a replica group of some members.
     *
     * @param given as the preset has it
     */
    Read read(PresetRole given, int members) {
        Map<String, Object> role = given.role();
        List<String> says = new ArrayList<>();
        List<String> assumed = new ArrayList<>(List.of(given.assumed()));
        for (Reading reading : given.read()) {
            Map<String, Object> before = role;
            Optional<Reading.Source> source =
                    values.stream()
                            .flatMap(reading::in)
                            // A preset may make nonsense of a value that nobody thought of.
                            .filter(it -> preset.accepts(merged(before, it.role()), members))
                            .findFirst();
            if (source.isPresent()) {
                role = merged(role, source.get().role());
                says.add(source.get().says());
                assumed.add(source.get().assumed());
            } else {
                assumed.add(reading.assumed());
                String found =
                        values.stream().flatMap(reading::found).collect(Collectors.joining(", "));
                assumed.add(
                        found.isEmpty()
                                ? ""
                                : "%s has %s, which the preset does not know."
                                        .formatted(resource, found));
            }
        }
        assumed.add(given.read().isEmpty() ? "" : unread);
        return new Read(
                Preset.sized(role, members),
                new Basis(
                        says.isEmpty()
                                ? ""
                                : "Read from " + resource + ": " + String.join(", ", says) + ".",
                        Basis.joined(assumed.stream())));
    }

    /** A role with further fields; where both have one, the further one counts. */
    static Map<String, Object> merged(Map<?, ?> role, Map<?, ?> more) {
        Map<String, Object> merged = new LinkedHashMap<>();
        role.forEach((key, value) -> merged.put(String.valueOf(key), value));
        more.forEach((key, value) ->
                merged.merge(
                        String.valueOf(key),
                        value,
                        (old, added) ->
                                old instanceof Map<?, ?> fields && added instanceof Map<?, ?> others
                                        ? merged(fields, others)
                                        : added));
        return merged;
    }
}
