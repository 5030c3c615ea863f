package dev.holdfast.presets.format;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the value of a {@link SettingSource} from the texts that stand in its place. */
public final class SourceValues {
    private static final Pattern NUMBER = Pattern.compile("0|-?[1-9][0-9]{0,17}");
    private static final Pattern UNPRINTABLE = Pattern.compile("[^\\p{Graph}]+");

    private SourceValues() {}

    /** The different values; several where pods or objects disagree. */
    public static List<String> taken(SettingSource source, List<SourceValue.Read> read) {
        List<String> all = new ArrayList<>();
        for (SourceValue.Read one : read) {
            List<String> found = one.texts().stream().flatMap(text -> found(source, text)).toList();
            all.addAll(found.isEmpty() ? source.unset().stream().toList() : found);
        }
        List<String> different = all.stream().distinct().toList();
        if (source.take().isEmpty()
                || (all.isEmpty() && source.take().get() != SettingSource.Take.Count)) {
            return different;
        }
        boolean numbers = all.stream().allMatch(NUMBER.asMatchPredicate());
        LongSummaryStatistics its =
                all.stream()
                        .filter(_ -> numbers)
                        .collect(Collectors.summarizingLong(Long::parseLong));
        return switch (source.take().get()) {
            case All -> List.of(String.join(",", different));
            case Different -> List.of(Integer.toString(different.size()));
            case Count -> List.of(Integer.toString(all.size()));
            case Sum -> numbers ? List.of(Long.toString(its.getSum())) : different;
            case Least -> numbers ? List.of(Long.toString(its.getMin())) : different;
            case Most -> numbers ? List.of(Long.toString(its.getMax())) : different;
        };
    }

    /** With {@code take} every match counts, else the first. */
    public static Stream<String> found(SettingSource source, String text) {
        Stream<String> found = Stream.of(text);
        if (source.find().isPresent()) {
            Matcher matcher = source.find().get().matcher(text);
            found =
                    matcher.results()
                            .limit(source.take().isPresent() ? Long.MAX_VALUE : 1)
                            .flatMap(result -> Stream.ofNullable(result.group(1)));
        }
        return found.filter(value -> !value.isEmpty()).map(SourceValues::printable);
    }

    /** Whoever wrote it shall write neither to a terminal nor into a printed policy. */
    public static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll(" ");
    }

    /** As expressions take it: a number, or else the text. */
    public static Object typed(String value) {
        return NUMBER.matcher(value).matches() ? Long.valueOf(value) : value;
    }
}
