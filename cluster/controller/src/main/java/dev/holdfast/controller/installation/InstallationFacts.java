package dev.holdfast.controller.installation;

import dev.holdfast.controller.WebhookCoverage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the leader has found out about its installation. It is kept in a {@link StatusConfigMap}.
 *
 * @param time when the leader wrote it, by its own clock
 * @param version the leader's; empty if it was not started from a package
 * @param storage the storage systems of the cluster that Holdfast knows, sorted by name
 * @param namespaces a group for each way in which namespaces are switched on
 * @param remote empty if there are none
 * @param stranded the same
 * @param moves empty if no pod is to be placed better
 */
public record InstallationFacts(
        Instant time,
        String version,
        Webhooks webhooks,
        SchedulerFacts scheduler,
        List<Storage> storage,
        List<Namespaces> namespaces,
        Optional<Remote> remote,
        Optional<Stranded> stranded,
        Optional<Moves> moves) {
    public InstallationFacts {
        storage = List.copyOf(storage);
        namespaces = List.copyOf(namespaces);
    }

    /**
     * Whether the API server reaches the webhooks.
     *
     * @param cause the API server's error; empty while there is none
     * @param unwritten why the leader cannot write a webhook configuration; else empty
     */
    public record Webhooks(WebhookCoverage state, String cause, String unwritten) {}

    /**
     * Whether Holdfast can read where a storage system has its copies.
     *
     * @param name of its profile
     * @param cause why it fails; else empty
     */
    public record Storage(String name, State state, String cause) {
        /** How far the leader gets. */
        public enum State {
            READ,
            LOADING,
            FAILING,
            /** It has a REST API, whose address Holdfast was not given. */
            NOT_ASKED,
            /** It has a StorageClass, but the API server does not serve its resources. */
            NOT_SERVED
        }
    }

    /**
     * The namespaces in which one feature is switched on.
     *
     * @param feature {@code locality}, {@code protect} or {@code policies}
     * @param mode such as {@code Preferred}; empty for policies
     * @param byDefault whether it holds for all namespaces without a label
     * @param names the first few of the {@code count} names, sorted
     */
    public record Namespaces(
            String feature, String mode, boolean byDefault, int count, List<String> names) {
        public Namespaces {
            names = List.copyOf(names);
        }
    }

    /**
     * The pods that run away from their copies, in namespaces with locality or a policy.
     *
     * @param required how many of them have the mode {@code Required}
     * @param namespaces the first few, sorted
     */
    public record Remote(int count, int required, List<String> namespaces) {}

    /**
     * The pods that wait because the calls of kube-scheduler fail, would start without Holdfast,
     * and cannot be recreated by the leader.
     *
     * @param names the first few, as sorted {@code namespace/name}
     */
    public record Stranded(int count, List<String> names) {}

    /**
     * What would make databases safer, or pods local.
     *
     * @param planned what Holdfast will do by itself
     * @param manual what needs a person
     */
    public record Moves(MoveList planned, MoveList manual) {}

    /**
     * One of the two lists.
     *
     * @param first the first few of {@code count} entries
     */
    public record MoveList(int count, List<MoveEntry> first) {}

    /**
     * A database that misses a goal or has a move planned, or a remote pod.
     *
     * @param name {@code namespace/name} of the policy or the pod
     * @param commands what a person can run
     * @param byRestart whether this is a pod that {@code move --to-copies} may bring to a copy
     */
    public record MoveEntry(String name, String text, List<String> commands, boolean byRestart) {}

    InstallationFacts at(Instant other) {
        return new InstallationFacts(
                other, version, webhooks, scheduler, storage, namespaces, remote, stranded, moves);
    }
}
