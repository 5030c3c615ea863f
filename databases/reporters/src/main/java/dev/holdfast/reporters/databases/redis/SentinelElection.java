package dev.holdfast.reporters.databases.redis;

import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.mesh.Mesh;
import dev.holdfast.reporters.targets.Pod;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The Sentinels of one master: whom they take for it, and which of them can replace it.
 *
 * <p>The Sentinel that needs the most votes decides how many a failover needs, although a newer
 * Sentinel may win an election with fewer.
 */
final class SentinelElection {
    private final SentinelMap map;
    private final List<SentinelView> watches;
    private final RedisFields master;

    /** Those that reach the master and each other. */
    private final List<SentinelView> voters = new ArrayList<>();

    SentinelElection(SentinelMap map, List<SentinelView> watches) throws Unanswered {
        this.map = map;
        this.watches = watches;
        RedisFields latest = watches.getFirst().master();
        for (SentinelView watch : watches) {
            if (watch.master().number("config-epoch") > latest.number("config-epoch")) {
                latest = watch.master();
            }
        }
        this.master = latest;
        for (SentinelView watch : watches) {
            if (!watch.tilted()
                    && watch.master().isReached()
                    && map.podOfServer(watch.master()).equals(master())) {
                voters.add(watch);
            }
        }
        Set<List<Pod>> links = new HashSet<>();
        for (SentinelView from : voters) {
            for (SentinelView to : voters) {
                if (reaches(from, to)) {
                    links.add(List.of(from.pod(), to.pod()));
                }
            }
        }
        List<Pod> cutOff =
                new Mesh((from, to) -> links.contains(List.of(from, to)))
                        .cutOff(voters.stream().map(SentinelView::pod).toList());
        voters.removeIf(watch -> cutOff.contains(watch.pod()));
    }

    private boolean reaches(SentinelView from, SentinelView to) throws Unanswered {
        for (RedisFields peer : from.peers()) {
            if (map.isSame(peer, to) && peer.isReached()) {
                return true;
            }
        }
        return false;
    }

    /** The pod that the latest failover made the master. */
    Optional<Pod> master() throws Unanswered {
        return map.podOfServer(master);
    }

    /** The pods of the replicas that any Sentinel lists. */
    List<Pod> replicas() throws Unanswered {
        List<Pod> pods = new ArrayList<>();
        for (SentinelView watch : watches) {
            for (RedisFields replica : watch.replicas()) {
                map.podOfServer(replica).ifPresent(pods::add);
            }
        }
        return pods;
    }

    /** Whether a replica can be promoted, whichever Sentinel leads the failover. */
    boolean canPromote(Pod pod) throws Unanswered {
        for (SentinelView voter : voters) {
            boolean reached = false;
            for (RedisFields replica : voter.replicas()) {
                reached |= replica.isReached() && map.podOfServer(replica).equals(Optional.of(pod));
            }
            if (!reached) {
                return false;
            }
        }
        return true;
    }

    /**
     * Fills in the group that works while the master is up, or else enough Sentinels are. So the
     * master counts as many times as a failover needs Sentinels.
     */
    void fill(GroupObservation group, String name) throws Unanswered {
        SentinelView strictest = strictest();
        int needed = strictest.needed();
        Set<Pod> added = new HashSet<>();
        Optional<Pod> leader = master();
        if (leader.isPresent()) {
            added.add(leader.get());
            group.member(leader.get(), needed);
        }
        voters.stream().map(SentinelView::pod).filter(added::add).forEach(group::member);
        watches.stream().map(SentinelView::pod).filter(added::add).forEach(group::behind);
        for (RedisFields peer : strictest.peers()) {
            if (!answers(peer)) {
                Optional<Pod> silent = map.podAt(peer).filter(pod -> !map.hasSentinel(pod));
                if (silent.isPresent()) {
                    silent.filter(added::add).ifPresent(group::behind);
                } else {
                    group.withoutPod("Sentinel " + peer.text("runid"));
                }
            }
        }
        group.needs(needed, needed)
                .withoutData()
                .because(
                        "a failover of %s needs %d of the %d Sentinels that are known"
                                .formatted(name, needed, strictest.known()));
    }

    /**
     * Adds the groups of the Sentinels themselves: clients need one, and a drain keeps a quorum.
     */
    void addSentinels(Observation seen, String name) throws Unanswered {
        SentinelView strictest = strictest();
        Set<Pod> silent = new HashSet<>(map.silentSentinels());
        for (RedisFields peer : strictest.peers()) {
            if (!answers(peer)) {
                map.podAt(peer).filter(pod -> !map.hasSentinel(pod)).ifPresent(silent::add);
            }
        }
        List<Pod> answering = watches.stream().map(SentinelView::pod).distinct().toList();
        int pods = answering.size() + silent.size();
        GroupObservation any =
                seen.group("the Sentinels of " + name)
                        .needs(1, 1)
                        .withoutData()
                        .lacks(Math.max(0, strictest.known() - pods))
                        .because("clients find the master through a Sentinel");
        answering.forEach(any::member);
        silent.forEach(any::behind);
        // Where a failover needs them all, one may go at a time. Else no drain would ever end.
        int kept = Math.min(strictest.needed(), pods - 1);
        if (kept > 1) {
            GroupObservation quorum =
                    seen.group("the vote of the Sentinels of " + name)
                            .needs(kept, kept)
                            .withoutData()
                            .guardOnly()
                            .because("without it no replica takes over when the master fails");
            answering.forEach(quorum::member);
            silent.forEach(quorum::behind);
        }
    }

    private SentinelView strictest() throws Unanswered {
        SentinelView strictest = watches.getFirst();
        for (SentinelView watch : watches) {
            strictest = watch.needed() > strictest.needed() ? watch : strictest;
        }
        return strictest;
    }

    private boolean answers(RedisFields peer) throws Unanswered {
        for (SentinelView watch : watches) {
            if (map.isSame(peer, watch)) {
                return true;
            }
        }
        return false;
    }
}
