package dev.holdfast.certs;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What one instance of Holdfast has read from the Secret of the certificate authority. It remembers
 * the last usable authority, so that a deleted or damaged Secret can be restored.
 *
 * @param stored the content of the Secret at the last read
 * @param since since when the Secret has been sound, absent or damaged
 * @param good the last authority that it could use
 */
public record ObservedAuthority(StoredAuthority stored, Instant since, Optional<Authority> good) {
    /** The state of an instance that has not read the Secret yet. */
    public static final ObservedAuthority NOTHING =
            new ObservedAuthority(new StoredAuthority.Absent(), Instant.EPOCH, Optional.empty());

    /**
     * Returns the state after a read of the Secret. Pass empty data if the Secret does not exist.
     */
    public ObservedAuthority read(Map<String, String> data, Instant now) {
        StoredAuthority read = StoredAuthority.of(data);
        return new ObservedAuthority(
                read,
                read.getClass() == stored.getClass() ? since : now,
                read instanceof StoredAuthority.Sound sound
                        ? Optional.of(sound.authority())
                        : good);
    }
}
