package dev.holdfast.reporters.ask;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** All of a group that a verdict depends on. Groups of one shape stand once in a report. */
record GroupShape(
        List<String> members,
        List<String> behind,
        List<String> withoutPod,
        Map<String, String> racks,
        int lacks,
        int choose,
        Needs needs) {

    /** What a group needs, and for which role. */
    record Needs(
            @Nullable String role,
            int read,
            int write,
            int quorum,
            int data,
            int acked,
            boolean inMemory,
            boolean guardOnly) {
        static Needs of(GroupObservation group) {
            return new Needs(
                    group.role,
                    group.read,
                    group.write,
                    group.quorum,
                    group.data,
                    group.acked,
                    group.inMemory,
                    group.guardOnly);
        }
    }

    /** One group for each shape: that with the first name, with the count of all. */
    static List<GroupObservation> merged(List<GroupObservation> groups) {
        Map<GroupShape, GroupObservation> merged = new HashMap<>();
        for (GroupObservation group : groups) {
            group.count = 1;
            merged.merge(of(group), group, GroupShape::first);
        }
        return new ArrayList<>(merged.values());
    }

    private static GroupObservation first(GroupObservation one, GroupObservation other) {
        GroupObservation first = one.name.compareTo(other.name) <= 0 ? one : other;
        first.count = one.count + other.count;
        return first;
    }

    private static GroupShape of(GroupObservation group) {
        return new GroupShape(
                sorted(group.members),
                sorted(group.behind),
                sorted(group.withoutPod),
                group.racks,
                group.lacks,
                group.choose,
                Needs.of(group));
    }

    private static List<String> sorted(List<String> names) {
        if (names.size() > 1) {
            names.sort(Comparator.naturalOrder());
        }
        return names;
    }
}
