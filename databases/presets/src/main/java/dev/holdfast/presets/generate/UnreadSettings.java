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
 * Corrects the leader's policies by the settings that it may not read, for a command that may. Else
 * the label of a namespace would turn the command's no into a yes.
 */
public final class UnreadSettings {
    private UnreadSettings() {}

    /** The view in which such a policy has the roles that the settings give. */
    public static ClusterView applied(
            ClusterView view, List<Preset> presets, PresetResources resources) {
        Map<String, Set<String>> unread = new HashMap<>();
        view.forEachPolicy(members ->
                members.policy().kept().stream()
                        .flatMap(kept -> kept.unread().stream())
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

    /** Only what these resources change counts: a dump may lack others that the leader has read. */
    private static List<DataPlacementPolicy> inNamespace(
            ClusterView view,
            String namespace,
            Set<String> unread,
            List<Preset> presets,
            PresetResources resources) {
        Map<String, DataPlacementPolicy> with = generated(view, namespace, presets, resources);
        List<DataPlacementPolicy> different =
                view.kept(namespace).stream()
                        .filter(stored -> !roles(with, stored).equals(stored.spec().roles()))
                        .toList();
        if (different.isEmpty()) {
            return List.of();
        }
        PresetResources leaders =
                (kind, in) ->
                        unread.contains(kind.resource())
                                ? Optional.empty()
                                : resources.in(kind, in);
        Map<String, DataPlacementPolicy> without = generated(view, namespace, presets, leaders);
        return different.stream()
                .filter(stored -> !roles(with, stored).equals(roles(without, stored)))
                .map(stored -> corrected(stored, with.getOrDefault(stored.name(), stored)))
                .toList();
    }

    private static List<Role> roles(
            Map<String, DataPlacementPolicy> generated, DataPlacementPolicy stored) {
        return generated.getOrDefault(stored.name(), stored).spec().roles();
    }

    private static Map<String, DataPlacementPolicy> generated(
            ClusterView view, String namespace, List<Preset> presets, PresetResources resources) {
        Map<String, DataPlacementPolicy> byName = new HashMap<>();
        new PolicyGenerator(view, namespace, Enforcement.Warn, presets, resources)
                .generation()
                .policies()
                .forEach(outcome ->
                        outcome.later().ifPresent(it -> byName.put(outcome.name(), it.policy())));
        return byName;
    }

    private static DataPlacementPolicy corrected(
            DataPlacementPolicy stored, DataPlacementPolicy read) {
        GeneratedState was = stored.kept().orElseThrow();
        GeneratedState now = read.kept().orElseThrow();
        String differs =
                "This answer uses settings in %s, which Holdfast may not list, so its status and its guard may differ."
                        .formatted(String.join(" and ", was.unread()));
        GeneratedState notes =
                new GeneratedState(
                        was.database(),
                        PresetBasis.joined(Stream.of(now.assumed(), differs)),
                        // The sentence is shown with what is assumed.
                        read.spec().roles().stream().map(Role::name).toList(),
                        was.guess(),
                        was.owners(),
                        was.unread());
        return stored.withRoles(read.spec().roles()).keptAs(notes).with(read.rules());
    }
}
