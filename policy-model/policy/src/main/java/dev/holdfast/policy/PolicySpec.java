package dev.holdfast.policy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a DataPlacementPolicy asks for. All defaults are filled in by the constructor. */
@Doc("Which pods hold data, how that data is replicated, and which failures it must survive.")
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
                        "`Warn` scores nodes, warns and records, and refuses nothing. `Enforce` also refuses placements,"
                                + " bindings, preemptions and evictions that would break a goal.")
                @Schema.Default("\"Warn\"")
                Enforcement enforcement,
        @Doc(
                        "How long a member may stay pending for a better node under `Enforce`: a duration, or `Unlimited`. After"
                                + " that time it gets the best node that kube-scheduler offers. A node that is NotReady for longer"
                                + " counts as lost.")
                @Schema.Default("\"10m\"")
                @Schema.Matches("Unlimited|" + Durations.PATTERN)
                String maxWait,
        @Doc("The pods of this namespace that this policy applies to.") @Schema.Required
                LabelSelector selector,
        @Doc(
                        "Failure domains, outermost first; a value is qualified by the outer ones. `node` is the Node object"
                                + " and is always there, innermost. Without this field: zone"
                                + " (`topology.kubernetes.io/zone`) and node.")
                @Schema.Size(max = 8)
                @Schema.MapKey("name")
                List<Domain> domains,
        @Doc("Members with the same job. Roles may overlap: all rules hold.")
                @Schema.Required
                @Schema.Size(min = 1, max = 16)
                @Schema.MapKey("name")
                List<Role> roles,
        @Doc(
                        "Tell the containers of a StatefulSet where they run: the environment variables `HOLDFAST_NODE`,"
                                + " `HOLDFAST_ZONE` and so on, one for each of `domains`.")
                @Schema.Default("false")
                boolean expose,
        @Doc(
                        "The service accounts of the database's operator. Under `Enforce` their deletions of members are"
                                + " guarded like restarts, and they may stop one StatefulSet while others run. Name only"
                                + " an operator that keeps the claims when it scales to 0, or one that Holdfast knows.")
                @Schema.Size(max = 8)
                List<ServiceAccount> operators,
        @Doc(
                        "Keep labels on the members that say what their DataReport says, so that Services can select"
                                + " the leader, the current members or a shard. Default `false`.")
                Optional<Boolean> routing,
        @Doc(
                        "Let Holdfast evict members, one at a time, whose next pod improves a failing goal, for"
                                + " example after a zone was lost. `moveBack: {}` switches it on. It needs `Enforce`."
                                + " Without this field no member is moved.")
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
