package dev.holdfast.cluster.object;

import java.util.HashMap;
import java.util.Map;

/**
 * What a pod asks of its node, in thousandths of each resource's unit, as kube-scheduler counts it
 * (resourcehelper.PodRequests): containers and sidecars together, or the largest init container
 * with the sidecars before it if that is more, and the overhead; {@code pods} counts one.
 */
public final class PodRequests {
    private PodRequests() {}

    /** The amounts by resource of a pod's spec. */
    public static Map<String, Long> of(Field spec) {
        Map<String, Long> sum = new HashMap<>();
        for (Field container : spec.at("containers").items()) {
            add(sum, requests(container));
        }
        Map<String, Long> sidecars = new HashMap<>();
        Map<String, Long> most = new HashMap<>();
        for (Field container : spec.at("initContainers").items()) {
            Map<String, Long> asks = requests(container);
            if (container.at("restartPolicy").text().equals("Always")) {
                add(sidecars, asks);
                add(sum, asks);
                sidecars.forEach((resource, amount) -> most.merge(resource, amount, Math::max));
            } else {
                add(asks, sidecars);
                asks.forEach((resource, amount) -> most.merge(resource, amount, Math::max));
            }
        }
        most.forEach((resource, amount) -> sum.merge(resource, amount, Math::max));
        amounts(spec.at("resources").at("limits")).forEach(sum::putIfAbsent);
        sum.putAll(amounts(spec.at("resources").at("requests")));
        add(sum, amounts(spec.at("overhead")));
        sum.merge("pods", 1000L, Long::sum);
        sum.values().removeIf(amount -> amount == 0);
        return Map.copyOf(sum);
    }

    /** What a container requests; a limit stands for a missing request. */
    private static Map<String, Long> requests(Field of) {
        Map<String, Long> amounts = amounts(of.at("resources").at("limits"));
        amounts.putAll(amounts(of.at("resources").at("requests")));
        return amounts;
    }

    /**
     * Quantities by resource, in thousandths.
     *
     * @throws MalformedObjectException when one is none
     */
    static Map<String, Long> amounts(Field quantities) {
        Map<String, Long> amounts = new HashMap<>();
        quantities
                .quantities()
                .forEach((resource, text) ->
                        amounts.put(resource, amount(quantities.at(resource), text)));
        return amounts;
    }

    /** One quantity, in thousandths; 0 if it is absent. */
    public static long amount(Field field) {
        return field.isPresent() ? amount(field, String.valueOf(field.value())) : 0;
    }

    private static long amount(Field field, String text) {
        try {
            return Quantity.thousandths(text);
        } catch (NumberFormatException _) {
            throw new MalformedObjectException(
                    field.path(), "must be a quantity, for example 500m or 2Gi, not " + text);
        }
    }

    private static void add(Map<String, Long> sum, Map<String, Long> more) {
        more.forEach((resource, amount) -> sum.merge(resource, amount, PodRequests::sum));
    }

    /** What is too large for a long stays the largest long. */
    private static long sum(long one, long other) {
        return other > 0 && one > Long.MAX_VALUE - other ? Long.MAX_VALUE : one + other;
    }
}
