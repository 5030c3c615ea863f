package dev.holdfast.cluster.storage;

import dev.holdfast.cluster.object.PersistentVolume;
import dev.holdfast.policy.document.ValuePath;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code join} of a {@link StorageProfile}: how to find a PersistentVolume among the
 * objects of its storage system. Systems refer to a volume by its CSI handle, its name or its
 * claim, or by a part of one. This rule derives that <i>key</i> from the PersistentVolume.
 *
 * @param pattern a regular expression that is searched in the value; without it the whole value is
 *     the key
 * @param key builds the key from the pattern's groups, such as <code>{1}/{2|0}</code>; by default
 *     group 1
 */
public record VolumeJoin(By by, Optional<String> pattern, Optional<ProfileTemplate> key) {
    private static final ProfileTemplate FIRST = ProfileTemplate.of("{1}");

    /** The value that identifies the volume to its storage. */
    public enum By {
        VolumeHandle,
        VolumeName,
        Claim
    }

    public VolumeJoin {
        int groups = pattern.map(p -> Pattern.compile(p).matcher("").groupCount()).orElse(0);
        for (ValuePath path : key.map(ProfileTemplate::paths).orElse(List.of())) {
            if (!path.text().matches("[0-9]{1,2}") || Integer.parseInt(path.text()) > groups) {
                throw new IllegalArgumentException(
                        "join.key reads {" + path.text() + "}, and join.pattern has no such group");
            }
        }
    }

    /** The key of a volume, empty when it has none. */
    public String key(PersistentVolume volume) {
        String value =
                switch (by) {
                    case VolumeHandle -> volume.handle();
                    case VolumeName -> volume.name();
                    case Claim -> volume.claim();
                };
        if (pattern.isEmpty()) {
            return value;
        }
        Matcher matcher = Pattern.compile(pattern.get()).matcher(value);
        return matcher.find()
                ? key.orElse(FIRST).fill(path -> group(matcher, Integer.parseInt(path.text())))
                : "";
    }

    private static String group(Matcher matcher, int number) {
        @Nullable String group = matcher.group(number);
        return group == null ? "" : group;
    }
}
