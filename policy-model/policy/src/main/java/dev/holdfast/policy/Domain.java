package dev.holdfast.policy;

import java.util.List;

/** A kind of failure domain: every value of one node label. */
@Doc(
        "A failure domain: a level at which nodes fail together, such as zone or rack. Nodes with"
                + " the same value of the label `key` fail together.")
public record Domain(
        @Doc("The name that `survive`, `spread`, `rack` and `within` use.")
                @Schema.Required
                @Schema.Matches("[a-z]([-a-z0-9]{0,30}[a-z0-9])?")
                String name,
        @Doc(
                        "The node label, such as `topology.kubernetes.io/zone`. Ignored for the"
                                + " domain `node`.")
                @Schema.Required
                @Schema.Size(min = 1, max = 317)
                String key,
        @Doc(
                        "How to treat a node without the label. `Deny` refuses the node, and"
                                + " treats its location as unknown. `Alone` assumes that the node"
                                + " fails independently.")
                @Schema.Default("\"Deny\"")
                OnMissing onMissing,
        @Doc(
                        "For clusters with a node autoscaler: the expected label values, such as"
                                + " all zones. A pending member waits for a listed zone without"
                                + " nodes, as it does for a full zone. Unlisted zones stay"
                                + " allowed. Only for the first domain, and not for `node`.")
                @Schema.Size(max = 16)
                @Schema.Distinct
                @Schema.Each("A value of the node label.")
                List<String> values) {

    /** The name of the innermost domain, the Node object. */
    public static final String NODE_NAME = "node";

    /** Zones by the well-known label. */
    public static final Domain ZONE =
            new Domain("zone", "topology.kubernetes.io/zone", OnMissing.Deny);

    /** The Node object. */
    public static final Domain NODE =
            new Domain(NODE_NAME, "kubernetes.io/hostname", OnMissing.Deny);

    public Domain {
        values = List.copyOf(values);
    }

    /** A domain that lists no values. */
    public Domain(String name, String key, OnMissing onMissing) {
        this(name, key, onMissing, List.of());
    }

    /** What a node without the label is. */
    @Doc("How to treat a node without the label.")
    public enum OnMissing {
        Deny,
        Alone
    }
}
