package dev.holdfast.placement.score;

/**
 * What gives one allowed node a higher score than another. {@code holdfast why} prints these in
 * their order.
 */
public enum Preference {
    VOLUME_IN_USE("its volume is in use there"),
    BESIDE_DATA("a current copy of its volume is there"),
    BESIDE_UNKNOWN_COPY("a copy is there that may be current"),
    DATA_IN_RACK("a current copy is in the same rack"),
    DATA_IN_ZONE("a current copy is in the same zone"),
    LEAVES_ROOM("more of the other members can then run locally"),
    ROOM_FOR_COPY("its disks have free space for the copy that follows the pod"),
    STORAGE("its storage system serves there"),
    APART("fewer other members are near"),
    MARGIN("the database then tolerates more failed members"),
    MID_ROLLOUT("it is safer if the rollout stops half-way"),
    FIRST_ORDINALS("the members that a scale-down leaves then stay apart");

    private final String clause;

    Preference(String clause) {
        this.clause = clause;
    }

    /**
     * Returns the words that follow "because".
     *
     * @param volumes how many volumes the pod has
     */
    public String clause(int volumes) {
        return this == BESIDE_DATA && volumes > 1
                ? "more of its volumes have a current copy there"
                : clause;
    }
}
