package dev.holdfast.reporters.real;

import static java.util.Objects.requireNonNull;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.real.Members.Fault;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A real database during a {@link DiskTrial}. It keeps the servers and their {@link MemberPods} in
 * step, remembers each acknowledged write, and knows what {@link #recover} must undo.
 */
final class TriedDatabase {
    private static final int KEYS_PER_WRITE = 100;

    /** Several times what an election takes. */
    private static final Duration ELECTION = Duration.ofSeconds(30);

    private final Members members;
    private final Set<Integer> acknowledged = new HashSet<>();
    private final AtomicInteger nextKey = new AtomicInteger(1000);
    private final Map<String, Fault> faults = new HashMap<>();
    private final Set<String> cutOff = new HashSet<>();
    private final Set<String> down = new HashSet<>();
    private final Set<String> wiped = new HashSet<>();
    private Fault electionDelay = Fault.NONE;
    private MemberPods pods;
    private String leader;

    /** Takes over members that have been started, and waits until they are healthy. */
    TriedDatabase(Members members) throws Exception {
        this.members = members;
        this.pods = new MemberPods(members);
        this.leader = members.layout().pods().getFirst();
        recover();
    }

    boolean isAsynchronous() {
        return members.isAsynchronous();
    }

    /** The member that was last seen to lead. */
    String leader() {
        return leader;
    }

    List<String> followers() {
        return members.layout().pods().stream().filter(pod -> !pod.equals(leader)).toList();
    }

    /** Asks the members that can be reached which of them leads now. */
    Optional<String> findLeader() {
        Optional<String> found =
                Stream.concat(Stream.of(leader), followers().stream())
                        .filter(pod -> !down.contains(pod) && !cutOff.contains(pod))
                        .filter(pod -> Wait.within(Duration.ZERO, () -> members.leads(pod)))
                        .findFirst();
        found.ifPresent(pod -> leader = pod);
        return found;
    }

    /** Writes new keys until the database acknowledges some. */
    void write() {
        Wait.until(
                "a write is acknowledged",
                () -> {
                    int first = nextKey.getAndAdd(KEYS_PER_WRITE);
                    List<Integer> keys =
                            IntStream.range(first, first + KEYS_PER_WRITE).boxed().toList();
                    members.write(findLeader().orElseThrow(), keys);
                    return acknowledged.addAll(keys);
                });
    }

    /** Reads all keys, and counts the acknowledged ones that have gone since the last call. */
    int countMissing() {
        Set<Integer> found = new HashSet<>();
        Wait.until(
                "the keys are read", () -> found.addAll(members.read(findLeader().orElseThrow())));
        int before = acknowledged.size();
        acknowledged.retainAll(found);
        return before - acknowledged.size();
    }

    void lag(String pod) throws Exception {
        faults.put(pod, members.lag(pod, leader));
    }

    void cutOff(String pod) throws Exception {
        faults.put(pod, members.cutOff(pod, leader));
        cutOff.add(pod);
    }

    void delayElection() throws Exception {
        electionDelay = members.delayElection(leader);
    }

    void endFaultsOf(List<String> hindered) {
        for (String pod : hindered) {
            end(faults.getOrDefault(pod, Fault.NONE));
            faults.remove(pod);
            cutOff.remove(pod);
        }
    }

    /** A failover may close the connection that ends a fault. */
    private static void end(Fault fault) {
        Wait.until(
                "a fault has ended",
                () -> {
                    fault.end();
                    return true;
                });
    }

    void kill(String pod) throws Exception {
        members.kill(pod);
        down.add(pod);
        pods.died(pod);
    }

    void bringBackEmpty(String pod) throws Exception {
        members.kill(pod);
        members.wipe(pod);
        write();
        faults.put(pod, members.startEmpty(pod, leader));
        pods.cameBackEmpty(pod);
    }

    /** Queries the database, for the next calls of {@link #mayReplace}. */
    Asked query() {
        boolean labelled = members.preset().leader() == PresetFacts.Leader.LABELLED;
        return pods.query(labelled ? findLeader().orElse(leader) : leader);
    }

    /** Queries the database until a member's node may be replaced, or an election would be over. */
    Asked queryUntilYes(String pod) {
        AtomicReference<Asked> last = new AtomicReference<>();
        Wait.within(
                ELECTION,
                () -> {
                    last.set(query());
                    return mayReplace(pod).allowed();
                });
        return requireNonNull(last.get());
    }

    EvictionAnswer mayReplace(String pod) {
        return pods.replace(pod);
    }

    /**
     * Acts on a yes as a drain does: evicts the member if it runs, and then deletes its data as
     * soon as the answer is yes again.
     *
     * @return whether the data was deleted
     */
    boolean replace(String pod) throws Exception {
        if (!down.contains(pod)) {
            // The member must be able to handle the signal.
            endFaultsOf(List.of(pod));
            members.stop(pod);
            down.add(pod);
            pods.evicted(pod);
            queryUntilYes(pod);
            if (!mayReplace(pod).allowed()) {
                return false;
            }
        }
        members.wipe(pod);
        return wiped.add(pod);
    }

    /** Brings all members back, and waits until they are healthy. Their disks then count as old. */
    void recover() throws Exception {
        for (String pod : List.copyOf(down)) {
            if (!wiped.contains(pod)) {
                members.restart(pod);
                down.remove(pod);
            }
        }
        endFaultsOf(members.layout().pods());
        end(electionDelay);
        electionDelay = Fault.NONE;
        if (wiped.contains(leader) && !Wait.within(ELECTION, () -> findLeader().isPresent())) {
            members.forceElection(followers().getFirst());
        }
        for (String pod : wiped) {
            Wait.until("a member leads", () -> findLeader().isPresent());
            end(members.startEmpty(pod, leader));
        }
        wiped.clear();
        down.clear();
        Wait.until("all members are healthy", this::joinAll);
        write();
        pods = new MemberPods(members);
    }

    private boolean joinAll() throws Exception {
        for (String pod : members.layout().pods()) {
            members.join(pod);
        }
        for (String pod : members.layout().pods()) {
            if (!members.passesProbe(pod)) {
                throw new IllegalStateException(pod + " is not Ready");
            }
        }
        Asked asked = members.ask(members.layout());
        ReportSpec report = asked.report();
        if (report.failure().isPresent()
                || !report.members().stream().allMatch(it -> it.current() && it.mayLead())
                || !report.groups().stream().allMatch(it -> it.behind().isEmpty())) {
            throw new IllegalStateException(asked.toString());
        }
        return true;
    }
}
