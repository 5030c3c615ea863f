package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.fit.ClassFault;
import java.util.Map;

/**
 * The inputs that all steps of one dry run share while they place pods.
 *
 * @param situation the cluster before the plan
 * @param stepLimit the steps that are left for this dry run
 * @param copies the predicted copies of its new volumes
 * @param faults why a new pod gets no volume, by the pod's {@code namespace/name}
 */
record Planning(
        Situation situation,
        StepLimit stepLimit,
        PlannedCopies copies,
        Map<String, ClassFault> faults) {}
