package dev.holdfast.replica;

import dev.holdfast.policy.Domain;
import dev.holdfast.policy.DomainValue;
import dev.holdfast.quorum.Assume;
import dev.holdfast.quorum.ReplicaGroup;
import dev.holdfast.quorum.Sites;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.Topology;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the places where the members and volume copies of one replica group are. Such a number is
 * called a site, and stands for one value in each failure domain: for example zone {@code a}, rack
 * {@code r1}, node {@code n7}. The quorum arithmetic knows only sites.
 *
 * <p>Besides nodes, there are sites for places that are not fully known, such as a storage host
 * outside the cluster, or a zonal disk whose zone is unknown. In the worst case, such a site lies
 * in whichever zone fails.
 */
public final class GroupSites {
    private final ClusterView view;
    private final Topology topology;
    private final Assume assume;
    private final Consumer<String> unknown;
    private final Sites sites;
    private final Map<Integer, Integer> siteOfNode = new HashMap<>();
    private final Map<Integer, Integer> siteOfCell = new HashMap<>();
    private final Map<String, Integer> siteOfEmptyZone = new HashMap<>();
    private final Map<String, Integer> siteOfHost = new HashMap<>();

    /** By the value of a zone that nobody knows, the volume that is in it. */
    private final Map<Integer, String> volumeOfZone = new HashMap<>();

    private int others;
    private int anywhere = -1;

    GroupSites(RoleContext context, Assume assume, Consumer<String> unknown) {
        this.view = context.view();
        this.topology = context.topology();
        this.assume = assume;
        this.unknown = unknown;
        this.sites = new Sites(topology.domains().size());
    }

    /** Returns all sites so far, in the form that the package {@code quorum} reads. */
    Sites all() {
        return sites;
    }

    /** The site of a node of the view; -1 when there is no such node. */
    public int of(int node) {
        @Nullable Integer known = siteOfNode.get(node);
        if (known != null) {
            return known;
        }
        @Nullable NodeState state = node < 0 ? null : view.node(node);
        if (state == null) {
            return -1;
        }
        int[] values = new int[sites.domains()];
        for (int domain = 0; domain < topology.labelled(); domain++) {
            int value = topology.value(domain, node);
            if (value == Topology.UNKNOWN) {
                String key = topology.domains().get(domain).key();
                unknown.accept("node " + state.name() + " has no label " + key);
                value = assume == Assume.WORST ? Sites.ANY : topology.valueBound(domain) + node;
            }
            values[domain] = topology.isUnlabelled(domain) ? Sites.NONE : value;
        }
        values[values.length - 1] = node;
        int site = sites.add(values);
        siteOfNode.put(node, site);
        return site;
    }

    /**
     * Returns a site for a further node that the group does not use yet.
     *
     * @param cell the node's value in the innermost labelled domain, such as its rack
     */
    public int fresh(int cell) {
        return cellSite(cell, view.nodeBound() + others++);
    }

    /** Returns the site that stands for a zone which has no node at the moment. */
    public int inEmptyZone(String zone) {
        return siteOfEmptyZone.computeIfAbsent(
                zone,
                _ -> {
                    int[] values = new int[sites.domains()];
                    Arrays.fill(values, view.nodeBound() + others++);
                    for (int domain = 0; domain < topology.labelled(); domain++) {
                        values[domain] =
                                topology.isUnlabelled(domain)
                                        ? Sites.NONE
                                        : values[domain] + topology.valueBound(domain);
                    }
                    return sites.add(values);
                });
    }

    /** Whether these sites are in several zones of Kubernetes. */
    boolean spanZones(int[] some) {
        int domain = some.length < 2 ? -1 : zoneDomain();
        int seen = -1;
        for (int i = 0; domain >= 0 && i < some.length; i++) {
            int zone = sites.valueOf(domain, some[i]);
            if (zone >= 0 && zone < topology.valueBound(domain)) {
                if (seen >= 0 && seen != zone) {
                    return true;
                }
                seen = zone;
            }
        }
        return false;
    }

    /**
     * The site of a volume that is on no node, and in a zone that nobody knows: at worst in the one
     * that fails, at best in one of its own.
     */
    int inSomeZone(String volume) {
        int domain = zoneDomain();
        int own = topology.valueBound(domain) + view.nodeBound() + others++;
        volumeOfZone.put(own, volume);
        int[] values = new int[sites.domains()];
        Arrays.fill(values, Sites.NONE);
        values[domain] = assume == Assume.WORST ? Sites.ANY : own;
        return sites.add(values);
    }

    private int zoneDomain() {
        for (int domain = 0; domain < topology.labelled(); domain++) {
            if (topology.domains().get(domain).key().equals(Domain.ZONE.key())) {
                return domain;
            }
        }
        return -1;
    }

    private int cellSite(int cell, int node) {
        int[] values = new int[sites.domains()];
        for (int domain = 0; domain < topology.labelled(); domain++) {
            values[domain] =
                    topology.isUnlabelled(domain) ? Sites.NONE : topology.valueOfCell(domain, cell);
        }
        values[values.length - 1] = node;
        return sites.add(values);
    }

    /** Returns a site that fails with the zone or rack of a node, and not with any single node. */
    int wholeCell(int node) {
        return siteOfCell.computeIfAbsent(topology.cell(node), cell -> cellSite(cell, Sites.NONE));
    }

    /** Returns a site that fails with any zone or rack, and not with any single node. */
    int onNoNode() {
        int[] values = new int[sites.domains()];
        Arrays.setAll(
                values,
                domain ->
                        domain < topology.labelled() && !topology.isUnlabelled(domain)
                                ? Sites.ANY
                                : Sites.NONE);
        return sites.add(values);
    }

    /** The site of a storage host that is no node. At worst it is in the zone that fails. */
    int outside(String host) {
        return siteOfHost.computeIfAbsent(
                host,
                _ -> {
                    if (IntStream.range(0, topology.labelled())
                            .anyMatch(at -> !topology.isUnlabelled(at))) {
                        unknown.accept(
                                "storage host "
                                        + host
                                        + " is no node of the cluster, so its zone is unknown");
                    }
                    int[] nowhere = new int[sites.domains()];
                    Arrays.fill(nowhere, Sites.NONE);
                    return assume == Assume.WORST ? onNoNode() : sites.add(nowhere);
                });
    }

    /** Returns a site that fails with any zone, rack or node. */
    int anywhere() {
        if (anywhere < 0) {
            int[] values = new int[sites.domains()];
            Arrays.fill(values, Sites.ANY);
            anywhere = sites.add(values);
        }
        return anywhere;
    }

    /** The name of the node of a site, null for a site without one. */
    @Nullable String node(int site) {
        @Nullable NodeState node =
                site < 0 ? null : view.node(sites.valueOf(topology.labelled(), site));
        return node == null ? null : node.name();
    }

    /** The name of the value of a domain that a site is in; empty when nobody knows it. */
    Optional<String> valueAt(int domain, int site) {
        int value = sites.valueOf(domain, site);
        @Nullable String node = node(site);
        if (domain < topology.labelled() && value < topology.valueBound(domain) && value >= 0) {
            return Optional.of(topology.name(domain, value));
        }
        boolean labelled =
                domain == topology.labelled()
                        || node == null
                        || topology.value(domain, view.nodeId(node)) != Topology.UNKNOWN;
        return labelled ? Optional.of(node == null ? "?" + value : node) : Optional.empty();
    }

    /** Returns the zone, rack or node that a loss in the quorum arithmetic stands for. */
    public DomainValue name(ReplicaGroup.Loss loss) {
        int domain = loss.domain();
        @Nullable String volume = domain == zoneDomain() ? volumeOfZone.get(loss.value()) : null;
        if (volume != null) {
            return new DomainValue(topology.domains().get(domain).name(), "of volume " + volume);
        }
        int alone =
                loss.value() - (domain == topology.labelled() ? 0 : topology.valueBound(domain));
        @Nullable NodeState node = view.node(alone);
        if (node != null) {
            // Its loss is enough, whichever zone a node without the label is in.
            return DomainValue.node(node.name());
        }
        String value = alone < 0 ? topology.name(domain, loss.value()) : "new";
        return new DomainValue(topology.domains().get(domain).name(), value);
    }
}
