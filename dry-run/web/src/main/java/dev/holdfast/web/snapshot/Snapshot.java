package dev.holdfast.web.snapshot;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.view.Change;
import dev.holdfast.view.ListedFact;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * A cluster as it was read at some time.
 *
 * @param questions answers what is asked about it
 * @param about where it comes from and what it leaves out, in whole sentences
 * @param coverage what an answer about all namespaces covers
 */
public record Snapshot(Questions questions, String about, NamespaceScope coverage) {
    private static final String UNWATCHED =
            "This installation watches only protected namespaces and those with a policy. It does"
                    + " not see other databases, such as etcd in kube-system, or the capacity that other pods"
                    + " take. The commands holdfast drain-check and holdfast waves read all namespaces";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("d MMM uuuu, HH:mm:ss", Locale.ENGLISH)
                    .withZone(ZoneOffset.UTC);

    /**
     * A cluster.
     *
     * @param more what to know about it besides its time, in whole sentences; may be empty
     */
    public static Snapshot of(Situation situation, String more) {
        return new Snapshot(
                new Questions(situation),
                "The cluster as of "
                        + TIME.format(situation.now())
                        + " UTC."
                        + situation.coverage().note().map(note -> " " + note).orElse("")
                        + (more.isEmpty() ? "" : " " + more),
                situation.coverage());
    }

    /**
     * A cluster of which only the namespaces with a policy, and the protected ones, are watched.
     * {@link #about} does not name them, because everybody may read it.
     */
    public static Snapshot ofWatched(Situation situation) {
        Set<String> watched = new TreeSet<>();
        situation.view().forEachPolicy(members -> watched.add(members.policy().namespace()));
        situation.view().forEachProtected((namespace, _) -> watched.add(namespace));
        List.copyOf(watched)
                .forEach(namespace ->
                        situation
                                .view()
                                .facts(namespace)
                                .needs()
                                .found()
                                .values()
                                .forEach(needs ->
                                        needs.forEach(need -> watched.add(need.namespace()))));
        Snapshot whole =
                of(
                        situation,
                        "Holdfast watches only protected namespaces and those with a"
                                + " DataPlacementPolicy; holdfast page shows all that you may see.");
        return new Snapshot(
                whole.questions.missingPodsBecause(UNWATCHED),
                whole.about,
                NamespaceScope.collected(List.copyOf(watched)));
    }

    /** The same cluster, in which a yes with weaker evidence is unknown. */
    public Snapshot requiring(Evidence required) {
        return new Snapshot(questions.requiring(required), about, coverage);
    }

    /** Returns this cluster with what no watch follows: budgets, and corrections of its copies. */
    public Snapshot with(DisruptionBudgets budgets, List<Change> corrections) {
        Situation read = questions.situation();
        return new Snapshot(questions.about(read.with(budgets).with(corrections)), about, coverage);
    }

    /** When it was read, for people. */
    public String time() {
        return TIME.format(questions.situation().now()) + " UTC";
    }

    /** Where clusters come from. */
    public interface Source {
        /**
         * The cluster as it is now; the same object while nothing has changed.
         *
         * @throws NotKnown when there is nothing to judge
         */
        Snapshot read() throws NotKnown;

        /**
         * A cluster of this source with its PodDisruptionBudgets, where {@link #read} leaves them
         * out. It may wait for the API server.
         */
        default Snapshot withBudgets(Snapshot read) throws NotKnown {
            return read;
        }

        /**
         * Returns the manifest with which the form of the dry run starts. Only the demo has one.
         */
        default String exampleManifest() {
            return "";
        }

        /**
         * Returns what a plan needs of some namespaces, where {@link #read} leaves it out:
         * LimitRanges, quotas, PriorityClasses, and the stored objects of a manifest's kinds. It
         * may wait for the API server.
         */
        default List<ListedFact> forManifest(Set<String> namespaces, Set<String> kinds)
                throws NotKnown {
            return List.of();
        }
    }

    /** Nothing can be said about the cluster; the message says why. */
    public static final class NotKnown extends Exception {
        private static final long serialVersionUID = 1L;

        public NotKnown(String message) {
            super(message);
        }
    }
}
