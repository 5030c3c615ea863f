package dev.holdfast.certs;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What one instance knows of the authority.
 *
 * @param stored what it read last
 * @param since when it first read something of that kind
 * @param good the last authority that it could use
 */
public record ObservedAuthority(StoredAuthority stored, Instant since, Optional<Authority> good) {
    /** Of an instance that has read nothing yet. */
    public static final ObservedAuthority NOTHING =
            new ObservedAuthority(new StoredAuthority.Absent(), Instant.EPOCH, Optional.empty());

    /** After the data of the Secret was read; empty data when there is no Secret. */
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
