package dev.holdfast.operations;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.eviction.storage.NodeHostPaths;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.presets.facts.DrainConsent;
import dev.holdfast.view.ClusterView;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The databases of which the user says "I have checked that the other members have all data", with
 * {@code --trust} or on the terminal. That covers the disks that exist at that moment, and none
 * that is created later. For one thread.
 */
public final class TrustedDatabases {
    private final Set<String> named;
    private final Predicate<String> agrees;
    private DrainConsent checked = DrainConsent.NONE;
    private boolean started;

    /**
     * @param named the values of {@code --trust}
     * @param agrees asks the user a question; false if nobody is there
     */
    public TrustedDatabases(Collection<String> named, Predicate<String> agrees) {
        this.named = Set.copyOf(named);
        this.agrees = agrees;
    }

    /** Returns the trust of a user who is not asked for more. */
    public static TrustedDatabases only(Collection<String> named) {
        return new TrustedDatabases(named, _ -> false);
    }

    /** Limits {@code --trust} to the disks in this view. Only the first call counts. */
    public void startFrom(ClusterView view) {
        if (!started) {
            started = true;
            checked = checked.trusting(named, view);
        }
    }

    /** Returns questions that take the user's word. */
    public Questions in(Questions cluster) {
        startFrom(cluster.situation().view());
        return cluster.accepting(cluster.situation().judging().consent().withTrustOf(checked));
    }

    /**
     * Asks the user about one database, and returns whether the user trusts it.
     *
     * @param why what Holdfast does not know
     * @param check a clause that says what the user must have checked
     * @param view has the disks that a yes covers
     */
    public boolean confirm(String database, String why, String check, ClusterView view) {
        boolean yes =
                agrees.test(
                        "%s.%nHave you checked in %s that %s?"
                                .formatted(
                                        Printable.escape(why), database, Printable.escape(check)));
        if (yes) {
            checked = checked.trusting(List.of(database), view);
        }
        return yes;
    }

    /** Warns of each {@code --trust} that names no database. */
    public void warnOfTypos(Questions cluster, PrintWriter err) {
        Set<String> idle = new TreeSet<>(named);
        if (!idle.isEmpty()) {
            cluster.databases()
                    .view()
                    .forEachPolicy(policy -> DrainConsent.namesOf(policy).forEach(idle::remove));
            NodeHostPaths.names(cluster.databases().view()).forEach(idle::remove);
        }
        for (String name : idle) {
            err.println(
                    "holdfast: warning: --trust %s names no database; give a name that holdfast survive prints, or that of a StatefulSet"
                            .formatted(Printable.escape(name)));
        }
        err.flush();
    }
}
