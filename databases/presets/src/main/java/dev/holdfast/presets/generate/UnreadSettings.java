package dev.holdfast.presets.generate;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.GeneratedState;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.Role;
import dev.holdfast.presets.discovery.PresetBasis;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * By default Holdfast's service may not read ConfigMaps, so a policy that it generates may assume
 * the usual settings, such as Loki's 3 copies. A command runs with the user's permissions, and may
 * see the real ones. If it trusted the stored policy, protecting a namespace could turn the
 * command's no into a yes. This class corrects the generated policies in the command's view.
 *
 * <p>A policy that the service generates and stores is called <em>kept</em>. Its {@link
 * GeneratedState} lists the resources that the service could not read.
 */
public final class UnreadSettings {
    private UnreadSettings() {}

    /**
     * Returns the view in which each generated policy with unread resources has the roles that the
     * real settings give.
     */
    public static ClusterView applied(
            ClusterView view, List<Preset> presets, PresetResources resources) {
        Map<String, Set<String>> unread = new HashMap<>();
        view.forEachPolicy(members ->
                members.policy().generatedState().stream()
                        .flatMap(state -> state.unread().stream())
                        .forEach(resource ->
                                unread.computeIfAbsent(
                                                members.policy().namespace(), _ -> new TreeSet<>())
                                        .add(resource)));
        ClusterView corrected = view;
        for (Map.Entry<String, Set<String>> each : unread.entrySet()) {
            corrected =
                    corrected.applyEach(
                            inNamespace(view, each.getKey(), each.getValue(), presets, resources),
                            Change.PolicyPut::new);
        }
        return corrected;
    }

    /**
     * Returns the corrected policies of one namespace. They are generated with and without the
     * {@code unread} resources, and only a difference between the two counts: a dump may lack other
     * resources that the service has read.
     */
    private static List<DataPlacementPolicy> inNamespace(
            ClusterView view,
            String namespace,
            Set<String> unread,
            List<Preset> presets,
            PresetResources resources) {
        Map<String, DataPlacementPolicy> with = generated(view, namespace, presets, resources);
        List<DataPlacementPolicy> different =
                view.generatedPolicies(namespace).stream()
                        .filter(stored -> !roles(with, stored).equals(stored.spec().roles()))
                        .toList();
        if (different.isEmpty()) {
            return List.of();
        }
        PresetResources readableByService =
                (kind, in) ->
                        unread.contains(kind.resource())
                                ? Optional.empty()
                                : resources.in(kind, in);
        Map<String, DataPlacementPolicy> without =
                generated(view, namespace, presets, readableByService);
        return different.stream()
                .filter(stored -> !roles(with, stored).equals(roles(without, stored)))
                .map(stored -> corrected(stored, with.getOrDefault(stored.name(), stored)))
                .toList();
    }

    private static List<Role> roles(
            Map<String, DataPlacementPolicy> generated, DataPlacementPolicy stored) {
        return generated.getOrDefault(stored.name(), stored).spec().roles();
    }

    /**
     * Returns the policies that the service would store in the end, by name. That includes the
     * changes that it delays until the namespace has been stable for a while.
     */
    private static Map<String, DataPlacementPolicy> generated(
            ClusterView view, String namespace, List<Preset> presets, PresetResources resources) {
        Map<String, DataPlacementPolicy> byName = new HashMap<>();
        new PolicyGenerator(view, namespace, Enforcement.Warn, presets, resources, List.of())
                .generation()
                .policies()
                .forEach(outcome ->
                        outcome.later().ifPresent(it -> byName.put(outcome.name(), it.policy())));
        return byName;
    }

    /** Gives a stored policy the roles made from the real settings, and a note that says so. */
    private static DataPlacementPolicy corrected(
            DataPlacementPolicy stored, DataPlacementPolicy read) {
        GeneratedState was = stored.generatedState().orElseThrow();
        GeneratedState now = read.generatedState().orElseThrow();
        String differs =
                "This result uses settings in %s, which Holdfast may not list, so its status and its guard may differ."
                        .formatted(String.join(" and ", was.unread()));
        // Answers show the note only for the roles that rest on an assumption, so all are listed.
        List<String> rolesWithNote = read.spec().roles().stream().map(Role::name).toList();
        GeneratedState notes =
                new GeneratedState(
                        was.database(),
                        PresetBasis.joined(Stream.of(now.assumed(), differs)),
                        rolesWithNote,
                        was.guess(),
                        was.owners(),
                        was.unread());
        return stored.withRoles(read.spec().roles()).withGeneratedState(notes).with(read.rules());
    }
}
