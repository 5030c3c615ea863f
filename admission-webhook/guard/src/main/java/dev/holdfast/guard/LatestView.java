package dev.holdfast.guard;

import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.ReportState;
import dev.holdfast.view.RoleMembers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The watched view of the cluster, brought up to date for one {@link GuardTurn} with the policies'
 * ledgers and with direct reads. For example, a member whose binding was allowed counts on its node
 * before any watch shows it there.
 *
 * <p>Every object is read after the ledgers. If another instance allows a change in the meantime,
 * this turn's write of the ledgers fails, and the turn is repeated.
 */
final class LatestView {
    /**
     * A placement that was allowed less than this long before a call may have been unknown to the
     * scheduler that made the call.
     */
    private static final Duration RECENT = Duration.ofSeconds(5);

    private static final int LEAST_FOR_A_LIST = 8;

    /** The number of pods in a list that cost about as much as one read by name. */
    private static final int LISTED_FOR_A_READ = 10;

    private final CurrentState current;
    private final List<LedgerDraft> ledgers;
    private final Instant asked;
    private final Instant now;

    /** The pods that were read, by key; empty for those that are gone. */
    private final Map<String, Optional<CurrentPod>> read = new HashMap<>();

    /** The keys of the pods that were placed so recently that kube-scheduler may not know it. */
    private final Set<String> recentlyPlaced = new HashSet<>();

    /** By pod key, the node of a recent placement that the watch of nodes has not delivered yet. */
    private final Map<String, String> unknownNodes = new HashMap<>();

    private ClusterView view;

    /**
     * @param asked when the oldest question of the turn came
     */
    LatestView(
            CurrentState current,
            ClusterView seen,
            List<LedgerDraft> ledgers,
            Instant asked,
            Instant now) {
        this.asked = asked;
        this.current = current;
        this.view = seen;
        this.ledgers = ledgers;
        this.now = now;
    }

    ClusterView view() {
        return view;
    }

    List<LedgerDraft> ledgers() {
        return ledgers;
    }

    /** Returns the time at which the turn began, before any read. */
    Instant now() {
        return now;
    }

    void apply(Change change) {
        view = view.apply(change);
    }

    boolean isRecent(long letAt) {
        return Ledger.isWithin(RECENT, letAt, asked);
    }

    boolean isWithin(Duration time, long second) {
        return Ledger.isWithin(time, second, now);
    }

    /** A pod that was read in this turn; empty if it is gone, or was not read. */
    Optional<CurrentPod> pod(String namespace, String name) {
        return read.getOrDefault(namespace + "/" + name, Optional.empty());
    }

    /** Reads pods from the API server into the view, unless this turn has already read them. */
    void read(String namespace, Collection<String> names) throws IOException {
        List<String> unread =
                names.stream()
                        .filter(name -> !read.containsKey(namespace + "/" + name))
                        .distinct()
                        .sorted()
                        .toList();
        Map<String, CurrentPod> found = current.each(unread, name -> current.pod(namespace, name));
        unread.forEach(name -> note(namespace, name, Optional.ofNullable(found.get(name))));
    }

    /**
     * Reads pods that are probably pending. In a burst it uses one list, because a read for each
     * pod would exceed the webhook's timeout.
     */
    void readWaiting(String namespace, Set<String> names) throws IOException {
        if (names.size() >= LEAST_FOR_A_LIST
                && names.size() * LISTED_FOR_A_READ >= view.pendingPods(namespace).size()) {
            for (CurrentPod pod : current.unbound(namespace)) {
                if (names.contains(pod.pod().name())) {
                    note(namespace, pod.pod().name(), Optional.of(pod));
                }
            }
        }
        read(namespace, names);
    }

    /**
     * Reads all members of a policy with one list. A watch may be silent for minutes before anybody
     * notices, and a member that is down by now would be taken for one that serves.
     */
    void readAll(PolicyMembers policy) throws IOException {
        String namespace = policy.policy().namespace();
        Set<String> gone = new HashSet<>();
        policy.roles().forEach(role -> role.all().forEach((name, _) -> gone.add(name)));
        for (CurrentPod pod : current.selected(policy.policy())) {
            gone.remove(pod.pod().name());
            note(namespace, pod.pod().name(), Optional.of(pod));
        }
        // A pod that is not listed may only have lost its labels, so it does not count as read.
        gone.forEach(name -> apply(new Change.PodGone(namespace, name)));
    }

    /**
     * Reads the reports that the view has about these pods. With a silent watch, a member that has
     * fallen behind would count as current until its report turns stale.
     */
    void readReports(Collection<PodState> pods) throws IOException {
        Map<String, Set<String>> names = new TreeMap<>();
        for (PodState pod : pods) {
            for (ReportState seen : view.reportsOf(pod)) {
                names.computeIfAbsent(pod.namespace(), _ -> new TreeSet<>())
                        .add(seen.report().name());
            }
        }
        for (Map.Entry<String, Set<String>> each : names.entrySet()) {
            String namespace = each.getKey();
            Map<String, ReportState> found =
                    current.each(each.getValue(), name -> current.report(namespace, name));
            for (String name : each.getValue()) {
                @Nullable ReportState stored = found.get(name);
                if (stored == null) {
                    apply(new Change.ReportGone(namespace, name));
                } else if (!stored.equals(view.report(namespace, name))) {
                    apply(new Change.ReportPut(stored));
                }
            }
        }
    }

    /**
     * Reads again what operators say on the members of a policy, after those pods were read.
     *
     * @param judging a view that has the policy, even if only a preset supplies it
     */
    void refreshFacts(ClusterView judging, String key) {
        judging.policy(key)
                .ifPresent(policy -> {
                    String namespace = policy.policy().namespace();
                    DatabaseFacts facts = current.facts(judging, policy);
                    if (!facts.equals(view.facts(namespace))) {
                        apply(new Change.FactsPut(namespace, facts));
                    }
                });
    }

    private void note(String namespace, String name, Optional<CurrentPod> found) {
        read.put(namespace + "/" + name, found);
        @Nullable PodState seen = view.pod(namespace, name);
        if (found.isEmpty()) {
            apply(new Change.PodGone(namespace, name));
            return;
        }
        PodState pod = found.get().pod();
        if (pod.node().isPresent() && (seen == null || !seen.node().equals(pod.node()))) {
            recentlyPlaced.add(pod.key());
        }
        boolean going = seen != null && seen.uid().equals(pod.uid()) && seen.terminating();
        PodState known = going ? pod.with(fields -> fields.terminating = true) : pod;
        if (!known.equals(seen)) {
            apply(new Change.PodPut(known));
        }
    }

    /**
     * Applies the ledgers' entries of members to the view. An entry says that a binding was allowed
     * at the second {@code letAt}, or an eviction at {@code evictedAt}; 0 means none. There are
     * three cases:
     *
     * <ol>
     *   <li>The watch has long shown the binding, so the entry is skipped.
     *   <li>The request may still be in flight, so the entry is believed.
     *   <li>The entry contradicts the view, or has timed out, so the pod is read first.
     * </ol>
     */
    void correctMembers() throws IOException {
        for (LedgerDraft ledger : ledgers) {
            String namespace = ledger.stored().namespace();
            Map<String, Ledger.Entry> open = new HashMap<>();
            List<String> toRead = new ArrayList<>();
            ledger.members()
                    .forEach((name, entry) -> {
                        if (!Ledger.isOfStorage(name)
                                && !isSettled(view.pod(namespace, name), entry)) {
                            open.put(name, entry);
                            if (!viewAgrees(view.pod(namespace, name), entry)) {
                                toRead.add(name);
                            }
                        }
                    });
            read(namespace, toRead);
            open.forEach((name, entry) -> correct(ledger, name, entry));
        }
    }

    /** Whether the watch has long shown an entry's pod on a node, and no eviction is recorded. */
    private boolean isSettled(@Nullable PodState seen, Ledger.Entry entry) {
        return seen != null
                && seen.uid().equals(entry.uid())
                && seen.node().map(view::node).isPresent()
                && entry.evictedAt() == 0
                && !isRecent(entry.letAt());
    }

    /**
     * Whether the view has an entry's pod, and all that it does not show yet may still be in
     * flight.
     */
    private boolean viewAgrees(@Nullable PodState seen, Ledger.Entry entry) {
        return seen != null
                && seen.uid().equals(entry.uid())
                && (seen.node().isPresent() || isWithin(Ledger.PENDING, entry.letAt()))
                && (entry.evictedAt() == 0 || isWithin(Ledger.PENDING, entry.evictedAt()));
    }

    /** Counts a pod on the node of its allowed binding, or drops what has expired of its entry. */
    private void correct(LedgerDraft ledger, String name, Ledger.Entry entry) {
        @Nullable PodState pod = view.pod(ledger.stored().namespace(), name);
        if (pod == null || !pod.uid().equals(entry.uid())) {
            // In a full ledger a member that was recreated keeps its room.
            if (pod == null || !pod.isPending() || !ledger.isFull()) {
                ledger.forgetMember(name);
            }
            return;
        }
        if (isRecent(entry.letAt())) {
            recentlyPlaced.add(pod.key());
        }
        noteUnknownNode(pod.namespace(), name, entry.node(), entry.letAt());
        boolean mayBeBound = isWithin(Ledger.PENDING, entry.letAt());
        if (pod.node().isEmpty() && mayBeBound) {
            place(pod, entry.node());
        }
        if (isWithin(Ledger.PENDING, entry.evictedAt()) || pod.terminating()) {
            return;
        }
        // The binding or eviction that was allowed has timed out by now.
        if (entry.letAt() == 0 || (pod.node().isEmpty() && !mayBeBound)) {
            ledger.forgetMember(name);
        } else if (entry.evictedAt() > 0) {
            ledger.put(name, new Ledger.Entry(entry.uid(), entry.node(), entry.letAt(), 0));
        }
    }

    /**
     * Counts a pod on a node. The pod is not Ready, so it counts for the spread but not for a
     * quorum.
     */
    void place(PodState pod, String node) {
        apply(new Change.PodPut(pod.with(fields -> fields.node = Optional.of(node))));
    }

    /** Notes that kube-scheduler may not know yet where a pod or its volume is. */
    void markRecentlyPlaced(String namespace, String pod) {
        recentlyPlaced.add(namespace + "/" + pod);
    }

    /** Remembers the node of a recent placement if the view does not have that node. */
    void noteUnknownNode(String namespace, String pod, String node, long letAt) {
        if (isWithin(Ledger.PENDING, letAt) && view.node(node) == null) {
            unknownNodes.put(namespace + "/" + pod, node);
        }
    }

    /**
     * Returns the node of another member of the pod's replica groups, if that node, and so its
     * zone, is not known yet.
     */
    Optional<String> unknownNodeBeside(PodState pod) {
        return unknownNodes.isEmpty()
                ? Optional.empty()
                : groupsOf(pod).stream()
                        .map(other -> unknownNodes.get(other.key()))
                        .filter(Objects::nonNull)
                        .findFirst();
    }

    boolean wasRecentlyPlaced(PodState pod) {
        return recentlyPlaced.contains(pod.key());
    }

    /** The other members that hold the same data as a pod, by the policies of the ledgers. */
    List<PodState> groupsOf(PodState pod) {
        List<PodState> others = new ArrayList<>();
        for (PolicyMembers policy : policies()) {
            // An initializer has no role of its own.
            List<Integer> initialized = policy.rolesInitializedBy(pod);
            for (int i = 0; i < policy.roles().size(); i++) {
                RoleMembers role = policy.roles().get(i);
                if (role.matches(pod) || initialized.contains(i)) {
                    role.groupsOf(pod).forEach(group -> others.addAll(role.membersOf(group)));
                }
            }
        }
        others.removeIf(other -> other.name().equals(pod.name()));
        return others;
    }

    /** The policies of the ledgers, with their members as they are known now. */
    List<PolicyMembers> policies() {
        return ledgers.stream()
                .map(ledger -> view.policy(ledger.stored().namespace(), ledger.stored().policy()))
                .filter(Objects::nonNull)
                .toList();
    }
}
