package dev.holdfast.web.page;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Shortens the names on a map so that no two become the same. */
final class ShortNames {
    private static final String CUT = "\u2026";

    private ShortNames() {}

    /**
     * Returns each name with its short form. Names differ at both ends, so the middle goes first.
     */
    static Map<String, String> of(Collection<String> names, int length) {
        Map<String, List<String>> alike =
                names.stream()
                        .distinct()
                        .sorted()
                        .collect(
                                Collectors.groupingBy(
                                        name -> cut(name, length),
                                        TreeMap::new,
                                        Collectors.toList()));
        Map<String, String> shortened = new HashMap<>();
        Set<String> taken = new HashSet<>(alike.keySet());
        alike.forEach((plain, group) -> {
            for (String name : group) {
                String own =
                        group.size() == 1
                                ? plain
                                : around(
                                        name,
                                        Arrays.mismatch(
                                                group.getFirst().toCharArray(),
                                                group.getLast().toCharArray()),
                                        length);
                for (int number = 2; group.size() > 1 && !taken.add(own); number++) {
                    own = cut(name, length - 4) + " #" + number;
                }
                shortened.put(name, own);
            }
        });
        return shortened;
    }

    static String cut(String name, int length) {
        return name.length() <= length
                ? name
                : name.substring(0, length - 1 - length / 3)
                        + CUT
                        + name.substring(name.length() - length / 3);
    }

    /** Keeps the start, the place where the names differ, and the end. */
    private static String around(String name, int differsAt, int length) {
        int to = differsAt + length - 8;
        return name.substring(0, 4)
                + CUT
                + (to + 3 >= name.length()
                        ? name.substring(Math.min(differsAt, name.length()))
                        : name.substring(differsAt, to) + CUT + name.substring(name.length() - 2));
    }
}
