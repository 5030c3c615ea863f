package dev.holdfast.reporters.databases.mongodb;

import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.mongodb.SetConfig.Seat;
import dev.holdfast.reporters.targets.Pod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * What a write waits for.
 *
 * @param count of members; empty for a majority
 * @param tags how many different values of each tag these members must have
 */
record WriteConcern(Optional<Integer> count, Map<String, Integer> tags) {

    static final WriteConcern MAJORITY = new WriteConcern(Optional.empty(), Map.of());

    /** The groups for one tag double with each of its values. */
    private static final int MOST_VALUES = 7;

    /** Reads the field {@code w}. */
    static WriteConcern of(JsonNode w, SetConfig config) throws Unanswered {
        return w.isObject()
                ? tagged(w)
                : named(w.asString("1"), config)
                        .orElseThrow(() ->
                                new Unanswered(
                                        Unanswered.Kind.NONSENSE,
                                        "the default write concern is not in getLastErrorModes. Define it, or set the option writeConcern"));
    }

    static Optional<WriteConcern> named(String name, SetConfig config) {
        if (name.equals("majority")) {
            return Optional.of(MAJORITY);
        }
        if (name.matches("[0-9]{1,2}")) {
            return Optional.of(
                    new WriteConcern(Optional.of(Math.max(1, Integer.parseInt(name))), Map.of()));
        }
        return Optional.of(config.modes().path(name))
                .filter(JsonNode::isObject)
                .map(WriteConcern::tagged);
    }

    private static WriteConcern tagged(JsonNode mode) {
        Map<String, Integer> tags = new TreeMap<>();
        mode.forEachEntry((tag, values) -> tags.put(tag, Math.clamp(values.asLong(), 1, 50)));
        return new WriteConcern(Optional.of(tags.values().stream().reduce(1, Math::max)), tags);
    }

    /** How many members a write waits for at least. */
    int members(SetConfig config) {
        return count.orElseGet(config::writeMajority);
    }

    /** Adds the groups that the tags need. */
    void addTags(Observation seen, String set, SetConfig config, Map<Seat, Pod> pods)
            throws Unanswered {
        for (Map.Entry<String, Integer> tag : tags.entrySet()) {
            Map<String, List<Seat>> byValue =
                    config.seats().stream()
                            .filter(seat -> seat.tags().has(tag.getKey()))
                            .collect(
                                    Collectors.groupingBy(
                                            seat -> seat.tags().path(tag.getKey()).asString(),
                                            TreeMap::new,
                                            Collectors.toList()));
            List<List<Seat>> values = List.copyOf(byValue.values());
            int needed = tag.getValue();
            BiConsumer<List<Seat>, Integer> add =
                    (seats, write) -> {
                        GroupObservation group =
                                seen.group("the tag %s of %s".formatted(tag.getKey(), set))
                                        .needs(1, write)
                                        .withoutData()
                                        .lacks(Math.max(0, write - seats.size()))
                                        .because(
                                                "a write waits for members with %d different values of this tag"
                                                        .formatted(needed));
                        seats.forEach(seat ->
                                Optional.ofNullable(pods.get(seat))
                                        .ifPresentOrElse(
                                                group::member,
                                                () -> group.withoutPod(seat.host())));
                    };
            if (needed > values.size() || values.stream().allMatch(seats -> seats.size() == 1)) {
                add.accept(values.stream().map(List::getFirst).toList(), needed);
            } else {
                choices(values, values.size() - needed + 1).forEach(seats -> add.accept(seats, 1));
            }
        }
    }

    /**
     * The members of each choice of so many values. Writes stop just when all of one choice are
     * down.
     */
    private static List<List<Seat>> choices(List<List<Seat>> values, int size) throws Unanswered {
        if (values.size() > MOST_VALUES) {
            throw new Unanswered(
                    Unanswered.Kind.NONSENSE,
                    "a tag of the write concern has more than %d values. Set the option writeConcern"
                            .formatted(MOST_VALUES));
        }
        return IntStream.range(0, 1 << values.size())
                .filter(bits -> Integer.bitCount(bits) == size)
                .mapToObj(bits ->
                        IntStream.range(0, values.size())
                                .filter(i -> ((bits >> i) & 1) == 1)
                                .mapToObj(values::get)
                                .flatMap(List::stream)
                                .toList())
                .toList();
    }
}
