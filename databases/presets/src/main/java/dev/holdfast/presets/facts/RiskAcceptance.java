package dev.holdfast.presets.facts;

import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.DatabaseSettings;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.database.AcceptedRisks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Some pods cannot be evicted without downtime or a loss of data, and their owner may accept that.
 * This class collects what is accepted in one namespace. It reads the annotation {@link
 * WellKnown#MAY_PAUSE} from pods, workloads and operators' resources, and adds what a drain's
 * options accept.
 */
public final class RiskAcceptance {
    /** Where the annotation stands in an object. */
    public static final ValuePath ANNOTATION =
            ValuePath.of("metadata.annotations['" + WellKnown.MAY_PAUSE + "']");

    private static final ValuePath MOVE_BACK =
            ValuePath.of("metadata.annotations['" + WellKnown.MOVE_BACK + "']");

    private static final WorkloadAnnotation MAY_PAUSE = new WorkloadAnnotation(WellKnown.MAY_PAUSE);

    private RiskAcceptance() {}

    /**
     * Collects the accepted risks, first from the operators' resources, then from each member's
     * annotation and the drain's options.
     *
     * @param databases the recognised databases of the namespace
     */
    static AcceptedRisks of(
            ClusterView view,
            String namespace,
            List<RecognisedDatabase> databases,
            PresetResources resources,
            DrainConsent consent) {
        Set<String> pause = new HashSet<>();
        Set<String> unmoved = new HashSet<>();
        Map<String, String> resourceByPolicy = new HashMap<>();
        for (RecognisedDatabase database : databases) {
            Set<String> policies = database.policies(view);
            // Where several objects claim to be the database's resource, none speaks for it.
            database.preset()
                    .resource()
                    .filter(_ -> !policies.isEmpty())
                    .ifPresent(kind ->
                            new DatabaseSettings(view, resources, database)
                                    .objects(kind)
                                    .filter(all -> all.size() == 1)
                                    .ifPresent(all ->
                                            all.forEach((name, object) -> {
                                                policies.forEach(policy ->
                                                        resourceByPolicy.put(
                                                                policy,
                                                                kind.plural()
                                                                        + "."
                                                                        + kind.group()
                                                                        + "/"
                                                                        + name));
                                                if (!Set.of("", "true")
                                                        .contains(MOVE_BACK.text(object))) {
                                                    database.pods()
                                                            .forEach(
                                                                    pod -> unmoved.add(pod.name()));
                                                }
                                                if (ANNOTATION.text(object).equals("true")) {
                                                    database.pods()
                                                            .forEach(pod -> pause.add(pod.name()));
                                                }
                                            })));
        }
        Set<String> lossWithPod = new HashSet<>();
        Set<String> lossWithNode = new HashSet<>();
        Map<String, Long> trusted = new HashMap<>();
        for (PolicyMembers policy : view.policies(namespace)) {
            if (!consent.trusted().isEmpty()) {
                DrainConsent.namesOf(policy)
                        .flatMap(name -> Stream.ofNullable(consent.trusted().get(name)))
                        .forEach(until -> trusted.merge(policy.policy().key(), until, Math::max));
            }
            for (PodState pod : policy.members()) {
                // The eviction webhook does not see a drain's options, so they accept a pause only
                // for a pod that no enforced policy guards.
                boolean unguarded = GuardedRoles.enforcing(view, pod).isEmpty();
                if (consent.lossOf().contains(AcceptedPauses.nameForLoss(pod))) {
                    lossWithNode.add(pod.name());
                }
                if (isAnnotated(view, resources, pod)
                        || (unguarded && (consent.pause() || lossWithNode.contains(pod.name())))) {
                    pause.add(pod.name());
                }
                if (unguarded && consent.emptyDirs() && pause.contains(pod.name())) {
                    lossWithPod.add(pod.name());
                }
            }
        }
        return new AcceptedRisks(
                pause, lossWithPod, lossWithNode, trusted, resourceByPolicy, unmoved);
    }

    /** Whether a pod, its StatefulSet or its Deployment has the annotation. */
    public static boolean isAnnotated(ClusterView view, PresetResources resources, PodState pod) {
        return MAY_PAUSE.of(view, resources, pod).filter("true"::equals).isPresent();
    }
}
