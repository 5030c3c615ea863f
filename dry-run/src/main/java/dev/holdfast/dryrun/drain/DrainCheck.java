package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.dryrun.preset.Databases;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.dryrun.whatif.WhatIf;
import dev.holdfast.eviction.Eviction;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.NodeDrain;
import dev.holdfast.eviction.StorageDrain;
import dev.holdfast.eviction.StorageNode;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Whether a pod may be evicted, or a node drained.
 *
 * @param subject what was asked about
 * @param stranded the members that a drain of the node leaves without a node, as {@code
 *     namespace/name}; absent for a pod, and where it was not looked at. They do not change the
 *     answer: the data is safe without them.
 * @param notes what to know besides: assumptions, and which pods a node has
 */
public record DrainCheck(
        Subject subject,
        EvictionAnswer answer,
        Optional<List<String>> stranded,
        List<String> notes,
        Lint findings) {
    /**
     * Placing the members of one node looks at every pod and node. For all nodes it is left out
     * beyond so many looks.
     */
    private static final long MOST_LOOKS = 500_000;

    public DrainCheck {
        stranded = stranded.map(List::copyOf);
        notes = List.copyOf(notes);
    }

    /**
     * A pod or a node.
     *
     * @param name of a pod {@code namespace/name}
     */
    public record Subject(Kind kind, String name) {}

    /** What may go. */
    public enum Kind {
        /** May be evicted. */
        POD("evicted"),
        /** May be drained. */
        NODE("drained");

        private final String verb;

        Kind(String verb) {
            this.verb = verb;
        }
    }

    /** Whether a pod may be evicted now. */
    public static DrainCheck of(Databases databases, PodState pod, Instant now) {
        ClusterView view = databases.view();
        return new DrainCheck(
                new Subject(Kind.POD, pod.key()),
                Eviction.of(view, pod, now),
                Optional.empty(),
                databases.assumed(pod).stream().toList(),
                Lint.of(view, pod).without(databases.known().keySet()));
    }

    /**
     * Whether a node may be drained now: all its members of databases at the same time, and the
     * copies of volumes there. Pods with volumes that nobody knows make it unknown.
     */
    public static DrainCheck ofNode(Databases databases, String node, Instant now) {
        return ofNode(
                databases,
                node,
                drained(databases).getOrDefault(node, List.of()),
                new StorageDrain(databases.view(), _ -> true),
                true,
                now,
                Lint.of(databases.view()));
    }

    /** The same for every node, by its name. */
    public static Map<String, DrainCheck> ofNodes(Databases databases, Instant now) {
        ClusterView view = databases.view();
        Lint findings = Lint.of(view);
        Map<String, List<PodState>> drained = drained(databases);
        StorageDrain copies = new StorageDrain(view, _ -> true);
        boolean places = drained.size() * size(view) <= MOST_LOOKS;
        Map<String, DrainCheck> all = new TreeMap<>();
        for (int id = 0; id < view.nodeBound(); id++) {
            @Nullable NodeState node = view.node(id);
            if (node != null) {
                List<PodState> pods = drained.getOrDefault(node.name(), List.of());
                all.put(
                        node.name(),
                        ofNode(databases, node.name(), pods, copies, places, now, findings));
            }
        }
        return all;
    }

    private static long size(ClusterView view) {
        long[] size = {view.nodeCount()};
        view.forEachPod(_ -> size[0]++);
        return size[0];
    }

    private static Optional<List<String>> stranded(
            ClusterView view, String node, List<PodState> pods, boolean places, Instant now) {
        if (pods.isEmpty()) {
            return Optional.of(List.of());
        }
        return places ? Optional.of(StrandedMembers.of(view, node, now)) : Optional.empty();
    }

    /** The pods of databases that a drain evicts, by their nodes. */
    private static Map<String, List<PodState>> drained(Databases databases) {
        ClusterView view = databases.view();
        Map<String, List<PodState>> drained = new HashMap<>();
        view.forEachPod(pod -> {
            if (pod.node().isPresent()
                    && !pod.finished()
                    && WhatIf.moves(pod)
                    && (isMember(view, pod) || databases.mayBeMember(pod))) {
                drained.computeIfAbsent(pod.node().get(), _ -> new ArrayList<>()).add(pod);
            }
        });
        drained.values().forEach(pods -> pods.sort(Comparator.comparing(PodState::key)));
        return drained;
    }

    private static DrainCheck ofNode(
            Databases databases,
            String node,
            List<PodState> pods,
            StorageDrain copies,
            boolean places,
            Instant now,
            Lint findings) {
        EvictionAnswer answer = NodeDrain.of(databases.view(), copies, node, pods, now);
        List<String> notes = new ArrayList<>();
        notes.add(
                pods.isEmpty()
                        ? "No database runs there."
                        : "Databases there: "
                                + pods.stream()
                                        .map(PodState::key)
                                        .collect(Collectors.joining(", ")));
        List<String> elsewhere = new ArrayList<>(copies.neededBy(node));
        pods.forEach(pod -> elsewhere.remove(pod.key()));
        if (!elsewhere.isEmpty()) {
            notes.add(
                    "These members cannot run without the copies of their volumes there: "
                            + String.join(", ", elsewhere));
        }
        pods.stream().flatMap(pod -> databases.assumed(pod).stream()).forEach(notes::add);
        return new DrainCheck(
                new Subject(Kind.NODE, node),
                answer,
                stranded(databases.view(), node, pods, places, now),
                notes,
                findings.without(databases.known().keySet()));
    }

    /** With volumes it may have data, too, though no role of its policy says which. */
    private static boolean isMember(ClusterView view, PodState pod) {
        return view.policiesOf(pod).stream()
                .anyMatch(policy -> !pod.claims().isEmpty() || !policy.rolesOf(pod).isEmpty());
    }

    /**
     * Whether a storage system's pod on a node may be evicted now: the copies there go with it.
     *
     * @param pod what the answer calls it; it need not be in the view
     */
    public static DrainCheck ofStorage(
            Databases databases, String pod, StorageNode node, Instant now) {

        return new DrainCheck(
                new Subject(Kind.POD, pod),
                new StorageDrain(databases.view(), _ -> true).ofPod(node, now),
                Optional.empty(),
                List.of(),
                Lint.of(databases.view()).without(databases.known().keySet()));
    }

    /**
     * This answer where something about the cluster could not be read: nothing is allowed.
     *
     * @param causes what could not be read; empty when all could
     */
    public DrainCheck knowingLess(List<String> causes) {
        if (causes.isEmpty() || answer.result() != EvictionResult.ALLOWED) {
            return this;
        }
        List<Reason> reasons =
                causes.stream()
                        .map(cause -> Reason.of(ReasonCode.EVICTION_UNKNOWN, cause))
                        .toList();
        return new DrainCheck(
                subject,
                new EvictionAnswer(EvictionResult.UNKNOWN, reasons, answer.warnings()),
                stranded,
                notes,
                findings);
    }

    /** Yes, no or unknown. */
    public PolicyStatus.Result verdict() {
        return switch (answer.result()) {
            case ALLOWED -> PolicyStatus.Result.HOLD;
            case REFUSED -> PolicyStatus.Result.FAIL;
            case UNKNOWN, NO_POLICY -> PolicyStatus.Result.UNKNOWN;
        };
    }

    /** What to know besides a yes: the outages that the rules accept, and who stays down. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(answer.warnings());
        String plan = ShellCommand.of("holdfast", "plan", "--drain", subject.name());
        if (stranded.isEmpty() && subject.kind() == Kind.NODE) {
            warnings.add(
                    "whether its members get another node was not looked at; " + plan + " says");
        }
        stranded.filter(members -> !members.isEmpty())
                .ifPresent(members ->
                        warnings.add(
                                "no other node takes %s now, so %s would stay down; %s says why"
                                        .formatted(
                                                String.join(", ", members),
                                                members.size() == 1 ? "it" : "they",
                                                plan)));
        return warnings;
    }

    /** The answer for people. */
    public Lines lines() {
        String name = subject.name();
        String verb = subject.kind().verb;
        String sentence =
                switch (verdict()) {
                    case HOLD -> name + " may be " + verb + ".";
                    case FAIL -> name + " must not be " + verb + ":";
                    case UNKNOWN -> "Whether " + name + " may be " + verb + " is unknown:";
                };
        Lines lines = new Lines().verdict(sentence, verdict());
        for (Reason reason : answer.reasons()) {
            lines.add("  ", reason.toString());
        }
        answer.reasons().stream()
                .flatMap(reason -> reason.remedies().stream())
                .distinct()
                .forEach(remedy -> {
                    lines.add("  ", "To do: " + remedy.action());
                    remedy.command().ifPresent(command -> lines.command("  " + command));
                });
        warnings().forEach(warning -> lines.add("  ", "warning: " + warning));
        notes.forEach(note -> lines.add("", note));
        return lines;
    }
}
