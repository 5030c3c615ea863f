package dev.holdfast.dryrun.overview;

import dev.holdfast.dryrun.survive.SurviveSummary;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.status.DatabaseHealth;
import dev.holdfast.view.DatabaseNeed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data behind the first page of the web interface: what is left of each database after the loss
 * of each zone and each node. It has no advice and no drain checks, which cost more and are shown
 * on other pages.
 *
 * @param zones the values of the zone label, sorted
 * @param databases the worst first
 * @param nodes those whose loss does most harm first
 * @param unknown databases that nothing judges, {@code namespace/name}
 */
public record Overview(
        List<String> zones, List<Database> databases, List<OfNode> nodes, List<String> unknown) {
    public Overview {
        zones = List.copyOf(zones);
        databases = List.copyOf(databases);
        nodes = List.copyOf(nodes);
        unknown = List.copyOf(unknown);
    }

    /**
     * One database.
     *
     * @param policy {@code namespace/name} of the policy that judges it
     * @param preset the preset's name for the database, where it has no policy
     * @param now with everything as it is
     * @param zones after the loss of each zone, in the order of {@link Overview#zones}
     * @param anyNode after the loss of the node that hurts most
     * @param needs the databases that it needs; its health counts them
     */
    public record Database(
            String policy,
            Optional<String> preset,
            List<Member> members,
            DatabaseHealth now,
            List<DatabaseHealth> zones,
            DatabaseHealth anyNode,
            Evidence evidence,
            List<DatabaseNeed> needs,
            boolean enforced) {
        public Database {
            members = List.copyOf(members);
            zones = List.copyOf(zones);
        }

        /** Returns the state after the loss of the zone that hurts most. */
        public DatabaseHealth anyZone() {
            return zones.stream().reduce(now, Overview::worse);
        }

        /** Whether it does not work now, or not after the loss of some zone or node. */
        public boolean isAtRisk() {
            return anyZone().result() == Result.FAIL || anyNode.result() == Result.FAIL;
        }

        /**
         * Returns the state to show for a further loss. A database that is down now stays down,
         * even if that loss alone would only cause a failover.
         */
        public DatabaseHealth orNow(DatabaseHealth afterLoss) {
            return now.result() == Result.FAIL ? worse(afterLoss, now) : afterLoss;
        }

        /** Whether a database that it depends on decides its worst result. */
        public boolean dependencyFails() {
            return worse(anyZone(), anyNode).need().isPresent();
        }

        /** The keys of its members' pods, {@code namespace/name}. */
        public Stream<String> pods() {
            return members.stream()
                    .map(member -> policy.substring(0, policy.indexOf('/') + 1) + member.pod);
        }

        int weight() {
            Optional<Result> zone =
                    zones.isEmpty() ? Optional.empty() : Optional.of(anyZone().result());
            return SurviveSummary.weight(
                    zone,
                    Optional.of(anyNode.result()),
                    Optional.empty(),
                    now.result() == Result.FAIL);
        }

        /** How many members run. */
        public long running() {
            return members.stream().filter(Member::running).count();
        }
    }

    /**
     * One member of a database.
     *
     * @param node where it is; empty where it has no node or does not exist
     * @param zone of that node; empty when unknown
     */
    public record Member(String pod, String node, String zone, boolean running) {}

    /**
     * One node.
     *
     * @param zone empty when unknown
     * @param databases what its loss does to the databases that have a pod or a copy there, the
     *     worst first
     * @param needed what its loss does to each dependency between databases, such as that of a
     *     volume on Ceph
     */
    public record OfNode(
            String name,
            String zone,
            List<Hit> databases,
            Map<DatabaseNeed, DatabaseHealth> needed) {
        public OfNode {
            databases = List.copyOf(databases);
            needed = Map.copyOf(needed);
        }

        /** What is left of a database without this node. */
        public DatabaseHealth leaves(Database database) {
            return databases.stream()
                    .filter(hit -> hit.policy.equals(database.policy))
                    .findFirst()
                    .map(Hit::health)
                    .orElseGet(() ->
                            database.needs.stream()
                                    .map(need -> needed.getOrDefault(need, DatabaseHealth.WORKS))
                                    .reduce(database.now, DatabaseHealth::and));
        }

        int weight() {
            return databases.isEmpty() ? 0 : databases.getFirst().health().weight();
        }
    }

    /** What the loss of a node does to one database. */
    public record Hit(String policy, DatabaseHealth health) {}

    /** Computes the overview of a whole cluster. */
    public static Overview of(Databases databases) {
        return new OverviewSurvey(databases).overview();
    }

    /** This answer with only the databases whose keys, {@code namespace/name}, are shown. */
    public Overview only(Predicate<String> shown) {
        return new Overview(
                zones,
                databases.stream().filter(one -> shown.test(one.policy)).toList(),
                nodes.stream()
                        .map(node ->
                                new OfNode(
                                        node.name,
                                        node.zone,
                                        node.databases.stream()
                                                .filter(hit -> shown.test(hit.policy))
                                                .toList(),
                                        node.needed))
                        .toList(),
                unknown.stream().filter(shown).toList());
    }

    /** The keys of the pods whose database {@linkplain Database#isAtRisk is at risk}. */
    public Set<String> podsAtRisk() {
        return databases.stream()
                .filter(Database::isAtRisk)
                .flatMap(Database::pods)
                .collect(Collectors.toSet());
    }

    /** The database of a policy, {@code namespace/name}. */
    public Optional<Database> database(String policy) {
        return databases.stream().filter(one -> one.policy.equals(policy)).findFirst();
    }

    static DatabaseHealth worse(DatabaseHealth one, DatabaseHealth other) {
        return other.weight() > one.weight() ? other : one;
    }
}
