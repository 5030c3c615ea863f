package dev.holdfast.replica;

import dev.holdfast.policy.Volume;
import dev.holdfast.quorum.Assume;
import dev.holdfast.quorum.SiteNeed;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The sites of the copies that a storage system lists.
 *
 * @param unknown gets what is taken at its worst or best
 * @param stopped the nodes whose copies are taken away on purpose
 */
record CopySites(
        RoleContext context,
        Assume assume,
        GroupSites sites,
        Set<String> unknown,
        Set<String> stopped) {
    /** What a volume needs to be attached, or else to have its data somewhere. */
    SiteNeed of(String volume, Volume promise, Listed listed, boolean toAttach) {
        int[] found = new int[listed.copies().size()];
        int count = 0;
        for (Copy copy : listed.copies()) {
            boolean helps = !toAttach || DataVolume.counts(promise, listed, copy);
            boolean counts =
                    switch (copy.state()) {
                        case Current -> helps;
                        // It cannot stand in for a copy that is stopped.
                        case Moving -> helps && listed.serving().noneMatch(stopped::contains);
                        case TieBreaker, Rebuilding -> toAttach && helps;
                        case Stale, Leaving, DiskFailed -> false;
                        case Unknown ->
                                (toAttach || copy.hasData())
                                        && atBest(
                                                "%s does not say whether the copy of volume %s on node %s is current"
                                                        .formatted(
                                                                listed.system(),
                                                                volume,
                                                                copy.node()));
                    };
            found[count] =
                    counts && !stopped.contains(copy.node()) ? site(listed, copy.node()) : -1;
            count += found[count] >= 0 && isNew(found, count) ? 1 : 0;
        }
        return new SiteNeed(
                Arrays.copyOf(found, count), toAttach ? DataVolume.needed(promise, listed) : 1);
    }

    /** -1 for a host that does not run. */
    private int site(Listed listed, String host) {
        int node = context.view().nodeId(host);
        if (node >= 0 || !listed.hasOutsideHosts(context.view())) {
            return context.isAlive(node) ? sites.of(node) : -1;
        }
        return !listed.stale()
                        || atBest(
                                listed.system()
                                        + " is silent, and only it knows whether host "
                                        + host
                                        + " runs")
                ? sites.outside(host)
                : -1;
    }

    private boolean atBest(String cause) {
        unknown.add(cause);
        return assume == Assume.BEST;
    }

    private static boolean isNew(int[] found, int at) {
        int first = 0;
        while (found[first] != found[at]) {
            first++;
        }
        return first == at;
    }

    /** What the volume of a {@link Contradiction} needs at best to be attached. */
    SiteNeed contradicted(Volume promise, Listed listed) {
        List<String> hosts = Contradiction.unrefuted(context.view(), promise, listed);
        IntStream.Builder left = IntStream.builder();
        for (String host : hosts) {
            @Nullable NodeState node = context.view().node(host);
            if (node == null) {
                left.add(sites.outside(host));
            } else if (!stopped.contains(host) && !node.isSupposedLost()) {
                left.add(sites.of(context.view().nodeId(host)));
            }
        }
        return new SiteNeed(
                left.build().toArray(), Math.min(hosts.size(), DataVolume.needed(promise, listed)));
    }
}
