package dev.holdfast.presets.discovery;

import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Storage systems that run in the cluster and that a preset judges, such as Ceph. Their volumes are
 * there while they work, so whoever has one needs them.
 */
public final class VolumeKeepers {
    /** What {@code serves} can ask about a volume. */
    public static final Set<String> NAMES = Set.of("driver", "clusterID", "pool", "dataPool", "fsName");

    private final List<Storage> all = new ArrayList<>();
    private final Map<Map<String, String>, List<Needs.Need>> found = new HashMap<>();

    /**
     * @param roles all of the preset's; empty where a person's policy judges it
     */
    private record Storage(
            String what, String policy, Set<String> roles, List<PresetPolicy.Keeper> keepers) {
        /** It needs the roles that keep it, and those that keep no volume, such as monitors. */
        Optional<Needs.Need> neededBy(Map<String, String> volume) {
            List<String> keeping =
                    keepers.stream()
                            .filter(it -> it.serves().test(volume))
                            .map(PresetPolicy.Keeper::role)
                            .toList();
            Set<String> needed = new HashSet<>(roles);
            needed.removeIf(role ->
                    !keeping.contains(role)
                            && keepers.stream().anyMatch(it -> it.role().equals(role)));
            return keeping.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Needs.Need(what, policy, needed, true));
        }
    }

    void add(String what, String policy, Set<String> roles, List<PresetPolicy.Keeper> keepers) {
        if (!keepers.isEmpty()) {
            all.add(new Storage(what, policy, roles, keepers));
        }
    }

    /**
     * Tells the view where their volumes are.
     *
     * @param needs gets the key of each policy with what it needs
     */
    void applyTo(JudgedView judged, BiConsumer<String, Needs.Need> needs) {
        if (all.isEmpty()) {
            return;
        }
        judged.view()
                .forEachPolicy(policy -> {
                    Set<Needs.Need> its = new LinkedHashSet<>();
                    policy.roles()
                            .forEach(role ->
                                    role.all()
                                            .forEach((_, pod) ->
                                                    its.addAll(place(judged, policy, pod))));
                    its.forEach(need -> needs.accept(policy.policy().key(), need));
                });
    }

    private List<Needs.Need> place(JudgedView judged, PolicyMembers policy, PodState pod) {
        List<Needs.Need> needed = new ArrayList<>();
        for (DataVolume data : DataVolume.allOf(judged.view(), pod)) {
            @Nullable VolumeState volume = data.volume();
            if (volume != null && !data.isListed()) {
                List<Needs.Need> keepers = keepersOf(volume);
                needed.addAll(keepers);
                // The guard reads no presets, and no question may say yes where it refuses.
                if (!keepers.isEmpty() && !policy.isEnforced()) {
                    String keptBy = keepers.getFirst().what() + " " + keepers.getFirst().policy();
                    judged.apply(
                            new Change.VolumePut(
                                    volume.withCopies(new VolumeState.Copies.Elsewhere(keptBy))));
                }
            }
        }
        return needed;
    }

    private List<Needs.Need> keepersOf(VolumeState volume) {
        Map<String, String> facts = new HashMap<>(volume.attributes());
        facts.put("driver", volume.driver());
        return found.computeIfAbsent(
                facts, _ -> all.stream().flatMap(it -> it.neededBy(facts).stream()).toList());
    }
}
