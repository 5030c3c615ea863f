package dev.holdfast.policy.check;

import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.Goal.Operation;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.quorum.Assume;
import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.quorum.ReplicaChoice;
import dev.holdfast.quorum.ReplicaGroup;
import dev.holdfast.quorum.Sites;
import dev.holdfast.quorum.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The best that any placement can reach: a group whose members are spread evenly over the values
 * that each domain has. What even that does not survive, no placement survives.
 *
 * @param values how many values each domain has, by its name; as many as are needed where it is
 *     absent
 */
record EvenSpread(PolicySpec spec, Map<String, Integer> values) {
    /** As many as a factor can be. More members only make a goal harder to hold. */
    private static final int MOST_MEMBERS = 1000;

    /** Whether no placement keeps reads and writes through a goal's failure. */
    boolean fails(Role role, Goal goal, int absent) {
        return fails(role, goal, absent, 0);
    }

    /** The same where the database chooses among so many members, if that is more than a group. */
    boolean failsAmong(Role role, Goal goal, int replicas) {
        boolean any = role.replication().sharing() == Replication.By.Any;
        return fails(role, goal, 0, any ? Math.min(replicas, MOST_MEMBERS) : 0);
    }

    private boolean fails(Role role, Goal goal, int absent, int least) {
        List<Operation> keep = new ArrayList<>(goal.keep());
        keep.removeIf(operation -> operation == Operation.Data || operation == Operation.Acked);
        if (goal.afterFailover() || keep.isEmpty()) {
            return false;
        }
        int[] lose = new int[spec.domains().size()];
        goal.lose().forEach((name, n) -> spec.domainIndex(name).ifPresent(at -> lose[at] = n));
        return group(role, absent, least).margin(new ReplicaGroup.Question(lose, keep, false)) < 0;
    }

    private ReplicaGroup group(Role role, int absent, int least) {
        Replication replication = role.replication();
        int perMember = replication.unitsPerMember();
        int here = Math.max(0, replication.factor() - replication.external());
        int members = Math.max(least, Math.ceilDiv(here, perMember) - absent);
        Sites sites = new Sites(spec.domains().size());
        int racks = count(replication.rack().map(Replication.Rack::domain).orElse(""), members);
        List<Unit> units = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            int[] site = new int[sites.domains()];
            for (int domain = 0; domain < site.length; domain++) {
                site[domain] = i % count(spec.domains().get(domain).name(), members);
            }
            units.add(Unit.local(perMember, perMember, i % racks, sites.add(site)));
        }
        ReplicaChoice choice =
                replication.sharing() == Replication.By.Any
                        ? ReplicaChoice.of(
                                units,
                                here,
                                Math.min(racks, members),
                                replication.rack(),
                                Assume.BEST)
                        : ReplicaChoice.EVERYBODY;
        return new ReplicaGroup(
                sites,
                units,
                choice,
                replication.external(),
                0,
                QuorumNeeds.of(role, replication.factor()),
                List.of(),
                Assume.BEST);
    }

    /** How many values of a domain members use; nodes are always enough for one member each. */
    private int count(String domain, int members) {
        int known = values.getOrDefault(domain, 0);
        boolean enough = known <= 0 || (domain.equals(Domain.NODE_NAME) && known >= members);
        return Math.max(1, enough ? members : known);
    }
}
