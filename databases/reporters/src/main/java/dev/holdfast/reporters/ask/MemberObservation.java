package dev.holdfast.reporters.ask;

import dev.holdfast.report.Member;
import org.jspecify.annotations.Nullable;

/** A {@link Member} while a reporter fills it in. Each fact means what it means there. */
public final class MemberObservation {
    static final String SILENT = "does not answer";

    boolean current;
    boolean silent;
    boolean leader;
    int votes = 1;
    boolean electable = true;
    boolean witness;
    @Nullable String group;
    @Nullable String because;

    MemberObservation() {}

    /** It has caught up. */
    public MemberObservation current() {
        because = electable ? null : because;
        current = true;
        silent = false;
        return this;
    }

    /**
     * It is behind in all its groups.
     *
     * @param why to follow its name in a sentence: {@code is 53 MB behind}
     */
    public MemberObservation behind(String why) {
        current = false;
        because = why;
        return this;
    }

    /** It does not answer, so it is behind and gives no vote. */
    public MemberObservation silent() {
        return silent(SILENT);
    }

    /** The same with another cause, as for {@link #behind}. */
    public MemberObservation silent(String why) {
        silent = true;
        return behind(why);
    }

    public MemberObservation leader() {
        leader = true;
        return this;
    }

    public MemberObservation votes(int count) {
        votes = count;
        return this;
    }

    /**
     * It cannot take over by itself.
     *
     * @param why as for {@link #behind}, whose cause comes first
     */
    public MemberObservation unelectable(String why) {
        electable = false;
        because = because == null ? why : because;
        return this;
    }

    public MemberObservation witness() {
        witness = true;
        return this;
    }

    /** The shard or replica set that it serves. Any text; it is made fit for a label. */
    public MemberObservation serves(String shard) {
        group = shard;
        return this;
    }
}
