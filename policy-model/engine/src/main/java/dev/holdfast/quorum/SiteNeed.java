package dev.holdfast.quorum;

/**
 * At least {@code count} of some sites must be left.
 *
 * @param sites their numbers, each once
 */
public record SiteNeed(int[] sites, int count) {
    /** What can never be met. */
    public static final SiteNeed IMPOSSIBLE = new SiteNeed(new int[0], 1);

    /** What is always met. */
    public static final SiteNeed NOTHING = new SiteNeed(new int[0], 0);

    /** Needs that can never be met. */
    public static SiteNeed[] never() {
        return new SiteNeed[] {IMPOSSIBLE};
    }

    /** One site that must be left. */
    public static SiteNeed of(int site) {
        return new SiteNeed(new int[] {site}, 1);
    }

    /** Whether it is not met even before a failure. */
    public boolean isImpossible() {
        return sites.length < count;
    }

    boolean met(DomainOutage lost) {
        int left = 0;
        for (int site : sites) {
            if (!lost.has(site) && ++left == count) {
                return true;
            }
        }
        return count == 0;
    }

    static boolean allMet(SiteNeed[] needs, DomainOutage lost) {
        for (SiteNeed need : needs) {
            if (!need.met(lost)) {
                return false;
            }
        }
        return true;
    }
}
