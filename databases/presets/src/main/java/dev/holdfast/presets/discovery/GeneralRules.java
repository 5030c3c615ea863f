package dev.holdfast.presets.discovery;

import dev.holdfast.policy.Role;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.presets.discovery.Databases.Known;
import dev.holdfast.presets.discovery.Databases.Origin;
import dev.holdfast.presets.recognition.DataAnnotations;
import dev.holdfast.presets.recognition.PolicyTree;
import dev.holdfast.presets.recognition.RecognisedDatabase;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.PodState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A workload may keep data although no preset, the description of an operator's or a chart's
 * databases, recognises it. Holdfast then cannot know how many of its pods it needs. This class
 * makes a policy that assumes the best case, one pod is enough, and marks it as uncertain, so that
 * replicas get no yes.
 *
 * <p>Two cases need no such assumption: a single pod with a disk, and a workload whose annotation
 * {@code holdfast.dev/data} says {@code majority} or {@code one-copy}.
 */
public final class GeneralRules {
    static final String SINGLE_POD = "Single-pod application";

    static final String ROLE = Role.DEFAULT_NAME;

    public static final String MAJORITY = DataAnnotations.MAJORITY;
    public static final String ONE_COPY = DataAnnotations.ONE_COPY;
    private static final String VALUES = MAJORITY + ", " + ONE_COPY + " or " + DataAnnotations.NONE;

    /** The largest factor of a policy. */
    private static final int MOST = 1000;

    private final JudgedView judged;
    private final Workload workload;
    private final int size;

    GeneralRules(JudgedView judged, Workload workload) {
        this.judged = judged;
        this.workload = workload;
        this.size = Math.min(MOST, workload.size(judged.view()));
    }

    /**
     * Makes the workload's policy.
     *
     * @param unfit why a preset that knows its pods made no policy for them
     * @param store whether a preset says that its software keeps data
     * @param hasKin whether other StatefulSets have its labels
     */
    Known known(
            DataAnnotations dataAnnotations,
            Optional<String> unfit,
            boolean store,
            boolean hasKin) {
        List<PodState> pods = workload.pods();
        Set<String> annotations = dataAnnotations.of(pods);
        if (!annotations.isEmpty() && !pods.stream().allMatch(dataAnnotations::has)) {
            return unknown(
                    Uncertainty.As.Guess,
                    "only some of its pods have the annotation " + WellKnown.DATA);
        }
        if (annotations.equals(Set.of(MAJORITY)) || annotations.equals(Set.of(ONE_COPY))) {
            return annotated(annotations.contains(MAJORITY), hasKin);
        }
        if (!annotations.isEmpty()) {
            String found = Printable.escape(Printable.quote(String.join(", ", annotations)));
            return unknown(
                    Uncertainty.As.Guess,
                    "its annotation %s is %s, and must be %s"
                            .formatted(WellKnown.DATA, found, VALUES));
        }
        if (hasReportedReplicas()) {
            // A no must come from the report, whose replica groups need not match the workload.
            return unknown(Uncertainty.As.Guess, "no fresh report says what all its members need");
        }
        // As a Deployment, the same software is often a cache.
        boolean stateful = store && pods.getFirst().isOwnedBy("StatefulSet");
        if (!stateful && pods.stream().noneMatch(Workload::hasDisk)) {
            return unknown(
                    Uncertainty.As.Guess,
                    "it has no volume, and nothing says whether it keeps data that matters");
        }
        if (unfit.isPresent()) {
            // Even a single pod is part of something.
            return unknown(Uncertainty.As.BestCase, unfit.get());
        }
        // During a rolling update, the old pod of a Deployment and the new one have the same claim.
        boolean oneVolume =
                pods.stream().allMatch(Workload::isOfDeployment)
                        && !pods.getFirst().claims().isEmpty()
                        && pods.stream().map(PodState::claims).distinct().count() == 1;
        return size == 1 || oneVolume
                ? known(
                        SINGLE_POD,
                        Origin.GENERAL,
                        role(/* oneIsEnough= */ true, /* mayRestart= */ true),
                        "If its node fails, it is down until its pod starts on another node that can use its volume.")
                : unknown(Uncertainty.OF_QUORUM.as(), Uncertainty.OF_QUORUM.because());
    }

    private boolean hasReportedReplicas() {
        return workload.pods().stream()
                .flatMap(pod -> ReportedRoles.groupsOf(judged.view(), pod))
                .anyMatch(group -> group.members().size() + group.withoutPod().size() > 1);
    }

    private Known annotated(boolean majority, boolean hasKin) {
        Map<String, Object> role = role(/* oneIsEnough= */ !majority, /* mayRestart= */ false);
        if (hasKin) {
            // If each part survives, so does the whole, whether they are shards or racks.
            role.put(
                    "uncertain",
                    fields(
                            "as",
                            Uncertainty.As.WorstCase.name(),
                            "because",
                            "other StatefulSets have the same labels, and may have copies of its data"));
        }
        return known(
                "Annotated workload",
                Origin.ANNOTATION,
                role,
                "Its annotation %s says that %s."
                        .formatted(
                                WellKnown.DATA,
                                majority
                                        ? "it needs a majority of its members"
                                        : "one member is enough"));
    }

    /**
     * Makes an uncertain policy for the best case: each member has all data, and may start
     * elsewhere. Where a report shows replicas, the goals must hold without such a restart.
     */
    private Known unknown(Uncertainty.As as, String because) {
        Map<String, Object> role =
                role(/* oneIsEnough= */ true, /* mayRestart= */ !hasReportedReplicas());
        role.put("uncertain", fields("as", as.name(), "because", because));
        return known(
                "Unknown workload",
                Origin.GENERAL,
                role,
                "To say what it needs, set its annotation %s to %s."
                        .formatted(WellKnown.DATA, VALUES));
    }

    private Map<String, Object> role(boolean oneIsEnough, boolean mayRestart) {
        Map<String, Object> role =
                fields("name", ROLE, "replication", fields("by", "All", "factor", size));
        if (oneIsEnough && size > 1) {
            role.put("quorum", fields("read", "One", "write", "One"));
        }
        role.put("survive", List.of(goal("zone", mayRestart), goal("node", mayRestart)));
        return role;
    }

    private static Map<String, Object> goal(String domain, boolean mayRestart) {
        Map<String, Integer> lose = Map.of(domain, 1);
        return mayRestart ? fields("lose", lose, "after", "Failover") : Map.of("lose", lose);
    }

    private static Map<String, Object> fields(String key, Object value, String next, Object its) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(key, value);
        fields.put(next, its);
        return fields;
    }

    private Known known(String what, Origin origin, Map<String, Object> role, String basis) {
        List<PodState> pods = workload.pods();
        Map<String, Object> selector =
                judged.selector(new SelectorSearch(judged.view(), pods).common(), pods);
        return new Known(
                what,
                origin,
                PolicyTree.of(workload.namespace(), freeName(), selector, List.of(role)),
                Map.of(ROLE, new PresetBasis(basis, "")),
                Set.of());
    }

    private String freeName() {
        return judged.freeName(
                workload.namespace(),
                RecognisedDatabase.plainName(Workload.name(workload.pods().getFirst())));
    }
}
