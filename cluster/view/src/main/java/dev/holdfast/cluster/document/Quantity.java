package dev.holdfast.cluster.document;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses quantities such as {@code 500m} or {@code 2Gi}, as Kubernetes writes them (apimachinery,
 * {@code resource.Quantity}). The result is a whole number of thousandths, so that CPU and memory
 * can be added and compared without fractions.
 */
public final class Quantity {
    private static final Pattern NUMBER =
            Pattern.compile("([+-]?+)0*+([0-9]*+)\\.?+([0-9]*+)(?:[eE]([+-]?+)0*+([0-9]*+))?+");

    /**
     * The most digits that are read, and the largest exponent. Anything beyond would not fit the
     * result anyway.
     */
    private static final int DIGITS = 64;

    private static final Map<String, BigDecimal> UNITS =
            Map.ofEntries(
                    Map.entry("", BigDecimal.ONE),
                    Map.entry("n", new BigDecimal("1e-9")),
                    Map.entry("u", new BigDecimal("1e-6")),
                    Map.entry("m", new BigDecimal("1e-3")),
                    Map.entry("k", new BigDecimal("1e3")),
                    Map.entry("M", new BigDecimal("1e6")),
                    Map.entry("G", new BigDecimal("1e9")),
                    Map.entry("T", new BigDecimal("1e12")),
                    Map.entry("P", new BigDecimal("1e15")),
                    Map.entry("E", new BigDecimal("1e18")),
                    Map.entry("Ki", BigDecimal.valueOf(1L << 10)),
                    Map.entry("Mi", BigDecimal.valueOf(1L << 20)),
                    Map.entry("Gi", BigDecimal.valueOf(1L << 30)),
                    Map.entry("Ti", BigDecimal.valueOf(1L << 40)),
                    Map.entry("Pi", BigDecimal.valueOf(1L << 50)),
                    Map.entry("Ei", BigDecimal.valueOf(1L << 60)));

    /**
     * A cache of parsed texts, since a cluster has few different quantities. Threads may overwrite
     * each other's entries.
     */
    private static final @Nullable Parsed[] RECENT = new @Nullable Parsed[256];

    private record Parsed(String text, long thousandths) {}

    private Quantity() {}

    /** One quantity, in thousandths; 0 if it is absent. */
    public static long amount(Field field) {
        return field.isPresent() ? amount(field, String.valueOf(field.value())) : 0;
    }

    /** Returns a number that is not negative in thousandths, as far as they fit. */
    public static long ofUnits(long units) {
        return Math.min(units, Long.MAX_VALUE / 1000) * 1000;
    }

    private static long amount(Field field, String text) {
        try {
            return Quantity.thousandths(text);
        } catch (NumberFormatException _) {
            throw new MalformedObjectException(
                    field.path(), "must be a quantity, for example 500m or 2Gi, not " + text);
        }
    }

    /**
     * Returns a quantity in thousandths of its unit, rounded up. A value that is too large for a
     * long becomes the largest long.
     *
     * @throws NumberFormatException when the text is no quantity
     */
    static long thousandths(String text) {
        int slot = text.hashCode() & (RECENT.length - 1);
        @Nullable Parsed parsed = RECENT[slot];
        if (parsed == null || !parsed.text.equals(text)) {
            parsed = new Parsed(text, parse(text));
            RECENT[slot] = parsed;
        }
        return parsed.thousandths;
    }

    private static long parse(String text) {
        int unit = text.length();
        while (unit > 0 && Character.isLetter(text.charAt(unit - 1))) {
            unit--;
        }
        @Nullable BigDecimal times = UNITS.get(text.substring(unit));
        String number = text.substring(0, unit);
        Matcher parts = NUMBER.matcher(number);
        if (times == null || number.chars().noneMatch(Character::isDigit) || !parts.matches()) {
            throw new NumberFormatException("\"" + text + "\" is no quantity");
        }
        BigDecimal largest = BigDecimal.valueOf(Long.MAX_VALUE);
        return value(parts)
                .multiply(times)
                .movePointRight(3)
                .setScale(0, RoundingMode.CEILING)
                .min(largest)
                .max(largest.negate())
                .longValue();
    }

    /**
     * Returns a number with its digits and its exponent limited to {@link #DIGITS}. The API server
     * accepts any length and exponent, and to compute with such a number takes minutes.
     */
    private static BigDecimal value(Matcher parts) {
        // The groups: 1 sign, 2 whole digits, 3 fraction, 4 the exponent's sign, 5 the exponent.
        String all = parts.group(2) + parts.group(3);
        String digits = all.replaceFirst("^0++", "");
        if (digits.isEmpty()) {
            return BigDecimal.ZERO;
        }
        String written = Objects.requireNonNullElse(parts.group(5), "");
        long exponent = written.length() > 9 ? Integer.MAX_VALUE : Long.parseLong("0" + written);
        // The number is "0." and its digits, times ten to this power.
        long point =
                parts.group(2).length()
                        - (all.length() - digits.length())
                        + ("-".equals(parts.group(4)) ? -exponent : exponent);
        return new BigDecimal(
                        parts.group(1)
                                + "0."
                                + digits.substring(0, Math.min(DIGITS, digits.length())))
                .scaleByPowerOfTen(Math.clamp(point, -DIGITS, DIGITS));
    }
}
