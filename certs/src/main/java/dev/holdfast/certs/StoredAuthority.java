package dev.holdfast.certs;

import java.security.GeneralSecurityException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The content of the Secret that stores Holdfast's certificate authority. */
public sealed interface StoredAuthority {
    /**
     * The key of the Secret under which a user asks the leader for a change. The leader's next
     * write removes it.
     */
    String REQUEST = "request";

    /** A value of {@link #REQUEST}: sign with the next root as soon as callers trust it. */
    String ROTATE = "rotate";

    /** A value of {@link #REQUEST}: replace the authority with a new one. */
    String REPAIR = "repair";

    /**
     * The Secret holds a usable authority.
     *
     * @param rotate whether somebody asked for {@link #ROTATE}
     */
    record Sound(Authority authority, boolean rotate) implements StoredAuthority {}

    /** The Secret does not exist, or is empty. */
    record Absent() implements StoredAuthority {}

    /** The Secret has data that cannot be read as an authority. */
    record Damaged(String why) implements StoredAuthority {}

    /** Somebody asked for {@link #REPAIR}. */
    record RepairRequested() implements StoredAuthority {}

    /** Reads the data of a Secret. */
    static StoredAuthority of(Map<String, String> data) {
        @Nullable String request = data.get(REQUEST);
        if (REPAIR.equals(request)) {
            return new RepairRequested();
        }
        if (data.isEmpty()) {
            return new Absent();
        }
        try {
            return new Sound(Authority.read(data), ROTATE.equals(request));
        } catch (GeneralSecurityException e) {
            return new Damaged(String.valueOf(e.getMessage()));
        }
    }
}
