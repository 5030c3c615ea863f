package dev.holdfast.reason;

/**
 * What can be wrong with a policy. A code never changes its meaning and is never used again: {@code
 * HF6xxx} refuse a policy, {@code HF7xxx} warn.
 */
public enum PolicyCode {
    /** A document that is no policy. */
    UNREADABLE("HF6000"),
    /** A domain that is not declared. */
    UNDECLARED_DOMAIN("HF6001"),
    /** A name that is there twice. */
    TWICE("HF6002"),
    /** A failure of nothing. */
    LOSES_NOTHING("HF6003"),
    /** A goal that no placement can hold. */
    CANNOT_HOLD("HF6004"),
    /** A majority of two. */
    MAJORITY_OF_TWO("HF6005"),
    /** A selector that overlaps another policy's. */
    OVERLAP("HF6006"),
    /** A label that changes at run time. */
    CHANGING_LABEL("HF6007"),
    /** Units with by: Any. */
    UNITS_WITH_ANY("HF6008"),
    /** Ordinals that name no members. */
    ORDINALS("HF6009"),
    /** A quorum larger than the replica group. */
    TOO_MANY_UNITS("HF6010"),
    /** A pattern that names no replica group. */
    PATTERN("HF6011"),
    /** Replication without its key. */
    INCOMPLETE("HF6012"),
    /** Sizes that contradict each other. */
    CONTRADICTION("HF6013"),
    /** A selector that is no label selector. */
    SELECTOR("HF6014"),
    /** node is not the innermost domain. */
    NODE_INNERMOST("HF6015"),
    /** Values of a domain that cannot be listed. */
    LISTED_VALUES("HF6020"),
    /** An operator's account is of kube-system. */
    SYSTEM_ACCOUNT("HF6030"),
    /** A DataReport that contradicts itself. */
    REPORT("HF6040"),
    /** Reads may be stale. */
    STALE_READS("HF7001"),
    /** by: Any without a rack. */
    ANY_WITHOUT_RACK("HF7002"),
    /** No goal names the zone. */
    NO_ZONE_GOAL("HF7003"),
    /** keep: Survive allows no eviction. */
    NO_SLACK("HF7004"),
    /** volume.within is wider than a domain to survive. */
    WITHIN_WIDE("HF7005"),
    /** Nodes without a domain's label. */
    UNLABELLED_NODES("HF7006"),
    /** The size differs from the owner's. */
    SIZE_DIFFERS("HF7007"),
    /** A Required spread leaves no room. */
    NO_ROOM("HF7008"),
    /** A selector that may overlap another policy's. */
    MAY_OVERLAP("HF7009"),
    /** volume.claims names no volume. */
    NO_SUCH_CLAIM("HF7010"),
    /** The selector matches no pod. */
    NO_PODS("HF7011"),
    /** The volume is made before the pod has a node. */
    VOLUME_FIRST("HF7012"),
    /** An empty selector. */
    ALL_PODS("HF7013"),
    /** An enforced role whose every yes is unknown. */
    NEVER_YES("HF7014"),
    /** moveBack without Enforce. */
    NO_MOVES("HF7015"),
    /** initializers leave out the pods that choose the members' places. */
    UNPLACED_INITIALIZER("HF7016"),
    /** A deprecated field or value. */
    OLD_NAME("HF7020"),
    /** A group of a DataReport whose numbers look wrong. */
    REPORT_NEEDS("HF7040"),
    /** A DataReport that is not about the cluster as it is. */
    REPORT_OLD("HF7041");

    private final String id;

    PolicyCode(String id) {
        this.id = id;
    }

    /** The code, for example {@code HF6004}. */
    public String id() {
        return id;
    }

    /** What it does to the policy. */
    public Severity severity() {
        return id.startsWith("HF6") ? Severity.Refused : Severity.Warned;
    }
}
