package dev.holdfast.policy;

import java.util.List;

/**
 * One zone, rack or node: what a failure takes away.
 *
 * @param domain the name of a {@link Domain}
 * @param value qualified by the outer domains, for example {@code a/r1}; of a node only its name
 */
public record DomainValue(String domain, String value) {
    /** A node. */
    public static DomainValue node(String name) {
        return new DomainValue(Domain.NODE_NAME, name);
    }

    /** The ids of some values, in their order. */
    public static List<String> ids(List<DomainValue> values) {
        return values.stream().map(DomainValue::id).toList();
    }

    /** For programs, for example {@code zone/a}. */
    public String id() {
        return domain + "/" + value;
    }

    /** For people, for example {@code zone a}. */
    public String text() {
        return domain + " " + value;
    }
}
