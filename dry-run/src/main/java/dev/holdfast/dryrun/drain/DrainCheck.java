package dev.holdfast.dryrun.drain;

import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.dryrun.preset.Databases;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.dryrun.whatif.WhatIf;
import dev.holdfast.eviction.Eviction;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.StorageDrain;
import dev.holdfast.eviction.StorageNode;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Whether a pod may be evicted, or a node drained.
 *
 * @param subject what was asked about
 * @param notes what to know besides: assumptions, and which pods a node has
 */
public record DrainCheck(
        Subject subject, EvictionAnswer answer, List<String> notes, Lint findings) {
    public DrainCheck {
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
                now,
                Lint.of(databases.view()));
    }

    /** The same for every node, by its name. */
    public static Map<String, DrainCheck> ofNodes(Databases databases, Instant now) {
        ClusterView view = databases.view();
        Lint findings = Lint.of(view);
        Map<String, List<PodState>> drained = drained(databases);
        StorageDrain copies = new StorageDrain(view, _ -> true);
        Map<String, DrainCheck> all = new TreeMap<>();
        for (int id = 0; id < view.nodeBound(); id++) {
            @Nullable NodeState node = view.node(id);
            if (node != null) {
                List<PodState> pods = drained.getOrDefault(node.name(), List.of());
                all.put(node.name(), ofNode(databases, node.name(), pods, copies, now, findings));
            }
        }
        return all;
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
            Instant now,
            Lint findings) {
        EvictionAnswer answer = Eviction.together(databases.view(), pods, now);
        if (answer.result() != EvictionResult.REFUSED) {
            EvictionAnswer storage = copies.ofNode(node, pods, now);
            answer =
                    storage.result() == EvictionResult.REFUSED
                                    || (answer.allowed() && !storage.allowed())
                            ? storage
                            : answer;
        }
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
                .flatMap(reason -> reason.fixes().stream())
                .distinct()
                .forEach(fix -> lines.add("  ", "To do: " + fix));
        answer.warnings().forEach(warning -> lines.add("  ", "warning: " + warning));
        notes.forEach(note -> lines.add("", note));
        return lines;
    }
}
