package dev.holdfast.view.pod;

/** Something that a pod's spec or metadata either has or lacks, and that never needs a value. */
public enum PodTrait {
    /** The pod is in a scheduling group, all of whose pods must name one scheduler. */
    SCHEDULING_GROUP,
    /** The pod requests {@link WellKnown#MEMBER}, which makes kube-scheduler call Holdfast. */
    MEMBER_RESOURCE,
    /** The pod has an annotation that says where it runs, see {@code DomainLabels}. */
    DOMAIN_ANNOTATION,
    /** The pod's restartPolicy is not Always, so its work is meant to end. */
    FINITE_WORK,
    /** The pod has a topologySpreadConstraint for nodes, hard or soft. */
    SPREAD_OVER_NODES,
    /** The pod has a topologySpreadConstraint for zones or another label of nodes, hard or soft. */
    SPREAD_OVER_DOMAINS
}
