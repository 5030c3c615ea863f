package dev.holdfast.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a DataPlacementPolicy asks for. All defaults are filled in by the constructor. */
@Doc(
        "Which pods form the database (its members), how they replicate data, and which failures"
                + " the database must tolerate (its goals).")
@Schema.Rule(
        value =
                "self.roles.all(r, !has(r.survive) || r.survive.all(g, g.lose.all(d, d == 'node' ||"
                        + " (has(self.domains) && size(self.domains) > 0 ? self.domains.exists(x, x.name == d) : d == 'zone'))))",
        message =
                "survive names a domain that domains does not declare. Write node or a name from domains. Without domains, write node or zone")
@Schema.Rule(
        value =
                "self.roles.all(r, !has(r.spread) || r.spread.all(s, s.domain == 'node' ||"
                        + " (has(self.domains) && size(self.domains) > 0 ? self.domains.exists(x, x.name == s.domain) : s.domain =="
                        + " 'zone')))",
        message =
                "spread names a domain that domains does not declare. Write node or a name from domains. Without domains, write node or zone")
@Schema.Rule(
        value =
                "self.roles.all(r, !has(r.replication.rack) || r.replication.rack.domain == 'node' ||"
                        + " (has(self.domains) && size(self.domains) > 0 ? self.domains.exists(x, x.name =="
                        + " r.replication.rack.domain) : r.replication.rack.domain == 'zone'))",
        message =
                "replication.rack names a domain that domains does not declare. Write node or a name from domains. Without domains, write node or zone")
@Schema.Rule(
        value =
                "self.roles.all(r, !has(r.volume) || !has(r.volume.within) || r.volume.within == 'node' ||"
                        + " (has(self.domains) && size(self.domains) > 0 ? self.domains.exists(x, x.name == r.volume.within) :"
                        + " r.volume.within == 'zone'))",
        message =
                "volume.within names a domain that domains does not declare. Write node or a name from domains. Without domains, write node or zone")
public record PolicySpec(
        @Doc(
                        "`Warn` prefers safe nodes and reports violations, but refuses nothing."
                                + " `Enforce` also refuses placements, bindings, preemptions and"
                                + " evictions that would violate a goal.")
                @Schema.Default("\"Warn\"")
                Enforcement enforcement,
        @Doc(
                        "Under `Enforce`, how long a member may stay pending while it waits for a"
                                + " safer node: a duration, or `Unlimited`. Afterwards it gets the"
                                + " best available node. A node that is NotReady for longer than"
                                + " this counts as lost.")
                @Schema.Default("\"10m\"")
                @Schema.Matches("Unlimited|" + Durations.PATTERN)
                String maxWait,
        @Doc("Selects the members among this namespace's pods.") @Schema.Required
                LabelSelector selector,
        @Doc(
                        "The levels at which nodes fail together, widest first. Racks with the"
                                + " same name in different zones are different racks. `node` is"
                                + " always the last level. Default: `zone`"
                                + " (`topology.kubernetes.io/zone`) and `node`.")
                @Schema.Size(max = 8)
                @Schema.MapKey("name")
                List<Domain> domains,
        @Doc(
                        "Sets of members that share rules. A member with several roles must meet"
                                + " the rules of each.")
                @Schema.Required
                @Schema.Size(min = 1, max = 16)
                @Schema.MapKey("name")
                List<Role> roles,
        @Doc(
                        "Tells a StatefulSet's containers where they run, in one environment"
                                + " variable per domain, such as `HOLDFAST_NODE` and"
                                + " `HOLDFAST_ZONE`.")
                @Schema.Default("false")
                boolean expose,
        @Doc(
                        "The service accounts of the database's operator. Under `Enforce`,"
                                + " Holdfast checks their pod deletions as it checks rolling"
                                + " updates, and lets them scale one StatefulSet to 0 while others"
                                + " run. List an operator only if Holdfast knows it, or if it"
                                + " keeps the PersistentVolumeClaims (PVCs) at 0 replicas.")
                @Schema.Size(max = 8)
                List<ServiceAccount> operators,
        @Doc(
                        "Labels the members according to their DataReport, so that Services can"
                                + " select the leader, the in-sync members or a shard. Default"
                                + " `false`.")
                Optional<Boolean> routing,
        @Doc(
                        "Set `moveBack: {}` to let Holdfast evict members, one at a time, if a new"
                                + " node would improve a failing goal, for example after a zone"
                                + " outage. Needs `Enforce`. A generated policy has it by default.")
                Optional<MoveBack> moveBack) {

    private static final String UNLIMITED = "Unlimited";

    public PolicySpec {
        domains = withNode(domains.isEmpty() ? List.of(Domain.ZONE) : domains);
        roles = List.copyOf(roles);
        operators = List.copyOf(operators);
    }

    private static List<Domain> withNode(List<Domain> declared) {
        if (declared.stream().anyMatch(domain -> domain.name().equals(Domain.NODE_NAME))) {
            return List.copyOf(declared);
        }
        return Stream.concat(declared.stream(), Stream.of(Domain.NODE)).toList();
    }

    /** {@link #maxWait} in seconds; {@link Long#MAX_VALUE} when it is unlimited. */
    public long maxWaitSeconds() {
        return maxWait.equals(UNLIMITED) ? Long.MAX_VALUE : Durations.seconds(maxWait);
    }

    /** The position of a domain in {@link #domains}, outermost 0; empty when it is not declared. */
    public Optional<Integer> domainIndex(String name) {
        for (int i = 0; i < domains.size(); i++) {
            if (domains.get(i).name().equals(name)) {
                return Optional.of(i);
            }
        }
        return Optional.empty();
    }

    /** What a policy does about a violation. */
    @Doc("What the policy does about a violation.")
    public enum Enforcement {
        Warn,
        Enforce
    }
}
