package dev.holdfast.policy.check;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Spread;
import dev.holdfast.policy.document.OldName;
import dev.holdfast.reason.PolicyCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What is accepted but should be known. */
final class PolicyWarnings {
    /** From so many zones on a policy is expected to say something about their loss. */
    private static final int ZONES_THAT_MATTER = 3;

    private static final String ZONE_NAME = Domain.ZONE.name();

    private PolicyWarnings() {}

    static void check(PolicySpec spec, ClusterFacts facts, PolicyFinding.Collector found) {
        for (int i = 0; i < spec.roles().size(); i++) {
            Role role = spec.roles().get(i);
            String path = "spec.roles[" + i + "]";
            oldNames(role, path, found);
            staleReads(role, path, found);
            anyWithoutRack(spec, role, facts, path, found);
            claims(role, facts, path, found);
            zoneGoal(spec, role, facts, path, found);
            within(spec, role, path, found);
            room(role, facts, path, found);
            size(role, facts.owners().getOrDefault(role.name(), List.of()), path, found);
        }
        unlabelled(spec, facts, found);
        if (spec.moveBack().isPresent() && spec.enforcement() != PolicySpec.Enforcement.Enforce) {
            found.add(
                    PolicyCode.NO_MOVES,
                    "spec.moveBack",
                    "no member is moved under Warn; set enforcement: Enforce");
        }
    }

    private static void oldNames(Role role, String path, PolicyFinding.Collector found) {
        if (role.converge().isPresent()) {
            found.add(PolicyCode.OLD_NAME, path + ".converge", OldName.CONVERGE.warning());
        }
        if (role.replication().votes().isPresent()) {
            found.add(PolicyCode.OLD_NAME, path + ".replication.votes", OldName.VOTES.warning());
        }
        if (role.replication().sharing() == Replication.By.Annotation) {
            found.add(
                    PolicyCode.OLD_NAME, path + ".replication.by", OldName.BY_ANNOTATION.warning());
        }
    }

    /** Not said of a primary: one unit serves, and the policy says how many acknowledge a write. */
    private static void staleReads(Role role, String path, PolicyFinding.Collector found) {
        int units = role.replication().factor();
        int read = role.quorum().readOf(units);
        int write = role.quorum().writeOf(units);
        boolean byQuorum =
                role.quorum().write().equals(Optional.of(Amount.Word.Majority))
                        || (read > 1 && write > 1 && !isInSyncMinimum(role));
        if (byQuorum && read + write <= units) {
            found.add(
                    PolicyCode.STALE_READS,
                    path + ".quorum",
                    "read %d + write %d is not more than %d units, so reads may be stale; raise one of them; for a primary, set read: One and write as a number"
                            .formatted(read, write, units));
        }
    }

    /**
     * One number for both stands for Kafka's {@code min.insync.replicas}: the leader serves reads.
     */
    private static boolean isInSyncMinimum(Role role) {
        return role.quorum().read().equals(role.quorum().write())
                && role.quorum().read().filter(Amount.Units.class::isInstance).isPresent();
    }

    /** Said where the lack of a rack keeps every placement of the members from holding a goal. */
    private static void anyWithoutRack(
            PolicySpec spec,
            Role role,
            ClusterFacts facts,
            String path,
            PolicyFinding.Collector found) {
        Replication replication = role.replication();
        int replicas = replicas(facts.owners().getOrDefault(role.name(), List.of()));
        EvenSpread best = new EvenSpread(spec, facts.mostValues());
        if (replication.rack().isEmpty()
                && replicas > replication.factor()
                && role.doubtOf(Result.FAIL).isEmpty()
                && role.survive().stream()
                        .filter(Goal::mustBePossible)
                        .filter(goal -> !goal.lose().keySet().equals(Set.of(Domain.NODE_NAME)))
                        .anyMatch(goal ->
                                best.failsAmong(role, goal, replicas)
                                        && !best.fails(role, goal, 0))) {
            found.add(
                    PolicyCode.ANY_WITHOUT_RACK,
                    path + ".replication.rack",
                    "without a rack any %s members may hold all copies of some data, even if they are in one zone; set rack to what the database reads"
                            .formatted(replication.factor()));
        }
    }

    /** A misspelt name would leave the data out. */
    private static void claims(
            Role role, ClusterFacts facts, String path, PolicyFinding.Collector found) {
        Set<String> there = facts.volumes().getOrDefault(role.name(), Set.of());
        for (String claim : role.volume().claims()) {
            if (!there.isEmpty() && !there.contains(claim)) {
                found.add(
                        PolicyCode.NO_SUCH_CLAIM,
                        path + ".volume.claims",
                        "no pod has a volume %s; there are %s"
                                .formatted(claim, String.join(", ", new TreeSet<>(there))));
            }
        }
    }

    /** Not said where no placement would hold such a goal. */
    private static void zoneGoal(
            PolicySpec spec,
            Role role,
            ClusterFacts facts,
            String path,
            PolicyFinding.Collector found) {
        int zones = facts.domainValues().getOrDefault(ZONE_NAME, 0);
        int replicas = replicas(facts.owners().getOrDefault(role.name(), List.of()));
        Goal goal =
                new Goal(Map.of(ZONE_NAME, 1), List.of(), Optional.empty())
                        .withDefaultsFor(role.replication().factor());
        if (zones >= ZONES_THAT_MATTER
                && !role.hasGoalAbout(ZONE_NAME)
                && !new EvenSpread(spec, facts.mostValues()).failsAmong(role, goal, replicas)) {
            found.add(
                    PolicyCode.NO_ZONE_GOAL,
                    path + ".survive",
                    "there are %s zones, but no goal requires the database to survive the loss of a zone; add {lose: {zone: 1}}"
                            .formatted(zones));
        }
    }

    /** Not said of node: copies within a zone on several nodes is what replicated volumes are. */
    private static void within(
            PolicySpec spec, Role role, String path, PolicyFinding.Collector found) {
        int outer = role.volume().within().flatMap(spec::domainIndex).orElse(Integer.MAX_VALUE);
        role.survive().stream()
                .flatMap(goal -> goal.lose().keySet().stream())
                .distinct()
                .filter(domain -> !domain.equals(Domain.NODE_NAME))
                .filter(domain -> spec.domainIndex(domain).orElse(0) > outer)
                .forEach(domain -> wide(role, domain, path, found));
    }

    private static void wide(Role role, String domain, String path, PolicyFinding.Collector found) {
        found.add(
                PolicyCode.WITHIN_WIDE,
                path + ".volume.within",
                "%s is wider than %s, whose loss is to be survived: one %s may hold copies of several members; use within: %s"
                        .formatted(role.volume().within().orElse(""), domain, domain, domain));
    }

    private static void room(
            Role role, ClusterFacts facts, String path, PolicyFinding.Collector found) {
        Replication replication = role.replication();
        int members =
                Math.ceilDiv(
                        Math.max(0, replication.factor() - replication.external()),
                        replication.unitsPerMember());
        for (int i = 0; i < role.spread().size(); i++) {
            Spread spread = role.spread().get(i);
            int existing = facts.mostValues().getOrDefault(spread.domain(), Integer.MAX_VALUE);
            if (spread.mode() == Spread.Mode.Required && (long) existing * spread.max() < members) {
                found.add(
                        PolicyCode.NO_ROOM,
                        path + ".spread[" + i + "]",
                        "%d members do not fit into %d values of %s with at most %d each; raise max or use mode: Preferred"
                                .formatted(members, existing, spread.domain(), spread.max()));
            }
        }
    }

    private static void size(
            Role role,
            List<ClusterFacts.Owner> owners,
            String path,
            PolicyFinding.Collector found) {
        Replication replication = role.replication();
        boolean weighted =
                replication.witness().isPresent()
                        || replication.nonVoting().isPresent()
                        || replication.votes().isPresent();
        // A stopped database keeps its factor.
        if (replicas(owners) == 0 || weighted || role.members().isPresent()) {
            return;
        }
        int replicas = replicas(owners);
        int units = replicas * replication.unitsPerMember() + replication.external();
        boolean exact = replication.sharing() == Replication.By.All;
        if (units < replication.factor() || (exact && units > replication.factor())) {
            found.add(
                    PolicyCode.SIZE_DIFFERS,
                    path + ".replication.factor",
                    "factor is %d, but the owner's %d replicas give %d; make them equal, or, if any %d of them may hold a piece of data, set by: Any"
                            .formatted(
                                    replication.factor(), replicas, units, replication.factor()));
        }
    }

    private static int replicas(List<ClusterFacts.Owner> owners) {
        return owners.stream().mapToInt(ClusterFacts.Owner::replicas).sum();
    }

    private static void unlabelled(
            PolicySpec spec, ClusterFacts facts, PolicyFinding.Collector found) {
        for (int i = 0; i < spec.domains().size(); i++) {
            Domain domain = spec.domains().get(i);
            int nodes = facts.nodesWithoutLabel().getOrDefault(domain.name(), 0);
            if (facts.isUnlabelled(domain.name())) {
                if (spec.roles().stream().anyMatch(role -> role.hasGoalAbout(domain.name()))) {
                    found.add(
                            PolicyCode.UNLABELLED_NODES,
                            "spec.domains[" + i + "]",
                            "no node has the label %s, so goals that name %s are unknown; label the nodes, or remove those goals"
                                    .formatted(domain.key(), domain.name()));
                }
            } else if (nodes > 0 && domain.onMissing() == Domain.OnMissing.Deny) {
                found.add(
                        PolicyCode.UNLABELLED_NODES,
                        "spec.domains[" + i + "]",
                        "%d nodes have no label %s: no member may run there; label them or set onMissing: Alone"
                                .formatted(nodes, domain.key()));
            }
        }
    }
}
