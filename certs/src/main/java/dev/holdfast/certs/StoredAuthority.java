package dev.holdfast.certs;

import java.security.GeneralSecurityException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What was found where the authority is kept. */
public sealed interface StoredAuthority {
    /** The key by which people ask the leader for something; gone with the next write. */
    String REQUEST = "request";

    /** Value of {@link #REQUEST}: the next root is to sign as soon as it is trusted. */
    String ROTATE = "rotate";

    /** Value of {@link #REQUEST}: the authority is to be given up for a new one. */
    String REPAIR = "repair";

    /**
     * An authority.
     *
     * @param rotate whether somebody asked for {@link #ROTATE}
     */
    record Sound(Authority authority, boolean rotate) implements StoredAuthority {}

    /** Nothing yet, or nothing any more. */
    record Absent() implements StoredAuthority {}

    /** Something that cannot be used. */
    record Damaged(String why) implements StoredAuthority {}

    /** Somebody asked for {@link #REPAIR}. */
    record GivenUp() implements StoredAuthority {}

    /** Reads the data of a Secret. */
    static StoredAuthority of(Map<String, String> data) {
        @Nullable String request = data.get(REQUEST);
        if (REPAIR.equals(request)) {
            return new GivenUp();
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
