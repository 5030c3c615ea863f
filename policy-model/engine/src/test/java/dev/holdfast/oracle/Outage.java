package dev.holdfast.oracle;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.holdfast.oracle.Role.Units;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Who is up, and whose data lives, after some nodes failed on top of what is down already. */
final class Outage {
    private final Cluster cluster;
    private final Role role;
    private final Set<String> failed;
    private final Set<String> gone;
    private final Set<String> up = new HashSet<>();
    private final Set<String> living = new HashSet<>();

    /**
     * An outage.
     *
     * @param failed names of nodes
     * @param gone names of members that are down whatever happens
     */
    Outage(Cluster cluster, Role role, List<Member> members, Set<String> failed, Set<String> gone) {
        this.cluster = cluster;
        this.role = role;
        this.failed = failed;
        this.gone = gone;
        for (Member member : members) {
            if (isUp(member)) {
                up.add(member.name());
            }
            if (dataLives(member, false)) {
                living.add(member.name());
            }
        }
    }

    private boolean runs(String node) {
        Cluster.Node there = cluster.nodes().get(node);
        return there != null && there.ready() && !failed.contains(node);
    }

    boolean isUp(Member member) {
        return !gone.contains(member.name())
                && member.ready()
                && !member.terminating()
                && runs(member.node())
                && dataLives(member, true);
    }

    /** Whether every volume has a current copy left, or enough of them to attach it. */
    private boolean dataLives(Member member, boolean toAttach) {
        for (Volume volume : member.volumes()) {
            boolean lives =
                    switch (volume) {
                        case Volume.Copies copies ->
                                left(copies, "") >= (toAttach ? role.usable(copies.wanted()) : 1);
                        case Volume.Unbound() -> member.placed() && !failed.contains(member.node());
                        case Volume.Zonal zonal -> isReached(zonal);
                        case Volume.Opaque() -> true;
                    };
            if (!lives) {
                return false;
            }
        }
        return !member.volumes().isEmpty() || runs(member.node());
    }

    private boolean isReached(Volume.Zonal volume) {
        for (Cluster.Node node : cluster.nodes().values()) {
            if (volume.reaches(node) && runs(node.name())) {
                return true;
            }
        }
        return false;
    }

    private int left(Volume.Copies copies, String without) {
        int left = 0;
        for (String node : copies.current()) {
            left += runs(node) && !node.equals(without) ? 1 : 0;
        }
        return left;
    }

    /** Whether a volume still attaches once its copy on one node is gone. */
    boolean attachesWithout(Volume.Copies copies, String node) {
        return left(copies, node) >= role.usable(copies.wanted());
    }

    /** The nodes where a member may restart from its volumes. */
    List<Cluster.Node> restarts(Member member) {
        if (member.volumes().isEmpty() || !dataLives(member, true)) {
            return List.of();
        }
        return cluster.nodes().values().stream()
                .filter(node -> runs(node.name()) && node.schedulable() && isLabelled(node))
                .filter(node -> Places.mayUse(member, node))
                .filter(node -> !role.localityRequired || Places.isLocal(member, node))
                .toList();
    }

    /** Members are refused on a node without a label, wherever it is. */
    private boolean isLabelled(Cluster.Node node) {
        return cluster.domains().stream()
                .allMatch(domain ->
                        domain.name().equals("node")
                                || domain.aloneWithoutLabel()
                                || node.labels().containsKey(domain.key()));
    }

    /**
     * Units that each operation has beyond its need, in one group.
     *
     * @param failover whether members may restart where their volumes have copies
     */
    Map<String, Integer> margins(List<Member> group, boolean failover) {
        List<Cluster.Node> running = new ArrayList<>();
        List<Member> down = new ArrayList<>();
        Units serving = new Units(role.external, role.external);
        Units present = Units.NONE;
        int alive = role.external;
        int acknowledged = Math.max(role.write, role.acks);
        for (Member member : group) {
            Units units = role.unitsOf(member);
            present = present.and(units);
            if (units.votes() > Math.max(1, units.data())) {
                acknowledged = Math.max(role.dataUnits, role.acks);
            }
            alive += living.contains(member.name()) ? units.data() : 0;
            if (up.contains(member.name())) {
                serving = serving.and(units);
                running.add(node(member));
            } else if (!gone.contains(member.name())) {
                down.add(member);
            }
        }
        serving = failover ? restarted(down, running, serving) : serving;
        int votes = serving.votes();
        int data = serving.data();
        int absent = Math.max(0, role.factor - role.external - present.votes());
        int dead = role.external + present.data() + absent - alive;
        return Map.of(
                "Read",
                Math.min(votes - role.read, data - role.dataUnits),
                "Write",
                Math.min(votes - role.write, data - Math.max(role.dataUnits, role.acks)),
                "Data",
                alive - role.dataUnits,
                "Acked",
                acknowledged - 1 - dead);
    }

    private Cluster.Node node(Member member) {
        return requireNonNull(cluster.nodes().get(member.node()));
    }

    /** The most units after restarts, over every way to restart. */
    private Units restarted(List<Member> down, List<Cluster.Node> running, Units serving) {
        if (down.isEmpty()) {
            return serving;
        }
        Member first = down.getFirst();
        List<Member> others = down.subList(1, down.size());
        Units best = restarted(others, running, serving);
        for (Cluster.Node node : restarts(first)) {
            List<Cluster.Node> more = new ArrayList<>(running);
            more.add(node);
            if (keepsSpread(more)) {
                Units units = restarted(others, more, serving.and(role.unitsOf(first)));
                best = best.compareTo(units) < 0 ? units : best;
            }
        }
        return best;
    }

    private boolean keepsSpread(List<Cluster.Node> running) {
        return role.spread.entrySet().stream()
                .allMatch(rule ->
                        running.stream()
                                .collect(groupingBy(node -> node.in(rule.getKey()), counting()))
                                .values()
                                .stream()
                                .allMatch(count -> count <= rule.getValue()));
    }
}
