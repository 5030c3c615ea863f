package dev.holdfast.quorum;

import java.util.Arrays;
import java.util.List;

/**
 * The places that matter to one group: nodes with a member or a copy of its data. Each has one
 * value in every domain; the domains are counted from the outermost, the node is the last.
 */
public final class Sites {
    /** The value of a site that is lost with whichever value of the domain fails. */
    public static final int ANY = -1;

    /** The value of a site that no failure of this domain reaches. */
    public static final int NONE = -2;

    private final int domains;
    private int[] values = new int[32];
    private int size;
    private boolean hasAny;

    /** No site yet. */
    public Sites(int domains) {
        this.domains = domains;
    }

    /** How many domains there are. */
    public int domains() {
        return domains;
    }

    /** How many sites there are. */
    public int size() {
        return size;
    }

    /** Whether a site has the value {@link #ANY}. */
    boolean hasAny() {
        return hasAny;
    }

    /**
     * Adds a site and tells its number.
     *
     * @param inDomains its value in each domain: a number of 0 or more, {@link #ANY} or {@link
     *     #NONE}
     */
    public int add(int[] inDomains) {
        int end = (size + 1) * domains;
        values = end <= values.length ? values : Arrays.copyOf(values, 2 * end);
        for (int domain = 0; domain < domains; domain++) {
            values[size * domains + domain] = inDomains[domain];
            hasAny |= inDomains[domain] == ANY;
        }
        return size++;
    }

    /** The value of a site in a domain. */
    public int valueOf(int domain, int site) {
        return values[site * domains + domain];
    }

    /** The labelled domains by value, nodes by their number here. */
    void describe(List<Integer> print) {
        for (int i = 0; i < size * domains; i++) {
            print.add((i + 1) % domains == 0 ? Math.min(0, values[i]) : values[i]);
        }
    }
}
