package dev.holdfast.dryrun;

import dev.holdfast.dryrun.Unanswerable.Cause;
import dev.holdfast.policy.document.NearestWord;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The nodes that a command such as {@code drain-check} or {@code waves} is about, chosen as with
 * kubectl: by names, by a label selector, or all. If the choice matches nothing, the error suggests
 * what the user may have meant.
 */
public final class NodeChoice {
    public static final NodeChoice ALL = new NodeChoice(List.of(), Optional.empty());

    /** The longest name that Kubernetes allows. A longer word gets no suggestion. */
    private static final int LONGEST_NAME = 253;

    private final List<String> names;
    private final Optional<SelectorText> selector;

    private NodeChoice(List<String> names, Optional<SelectorText> selector) {
        this.names = names;
        this.selector = selector;
    }

    /**
     * Parses the arguments of a command. Without names and selector, the choice is all nodes.
     *
     * @param selector as kubectl's {@code -l} takes it
     * @throws Unanswerable when both are given, a name is empty, or the selector cannot be read
     */
    public static NodeChoice of(List<String> names, Optional<String> selector) throws Unanswerable {
        if (selector.isPresent() && !names.isEmpty()) {
            throw new Unanswerable(
                    Cause.MALFORMED, "give the names of nodes or a selector, not both");
        }
        if (names.stream().anyMatch(String::isBlank)) {
            throw new Unanswerable(Cause.MALFORMED, "the name of a node is empty");
        }
        return new NodeChoice(
                names.stream().map(NodeChoice::withoutKind).distinct().sorted().toList(),
                selector.isPresent()
                        ? Optional.of(new SelectorText(selector.get()))
                        : Optional.empty());
    }

    /** {@code kubectl get nodes -o name} prints {@code node/NAME}. */
    private static String withoutKind(String name) {
        return name.replaceFirst("^nodes?/(?=.)", "");
    }

    /** The names that were given, sorted. */
    public List<String> names() {
        return names;
    }

    /** The selector as it was given. */
    public Optional<String> selector() {
        return selector.map(SelectorText::toString);
    }

    /** Whether neither names nor a selector were given. */
    public boolean isAll() {
        return names.isEmpty() && selector.isEmpty();
    }

    /**
     * Returns the names of the chosen nodes, sorted.
     *
     * @throws Unanswerable if a named node does not exist, or no node matches
     */
    public List<String> in(ClusterView view) throws Unanswerable {
        if (!names.isEmpty()) {
            List<String> unknown = names.stream().filter(name -> view.nodeId(name) < 0).toList();
            if (!unknown.isEmpty()) {
                throw new Unanswerable(
                        Cause.NOT_FOUND, noSuch(unknown, view, "kubectl get nodes lists them"));
            }
            return names;
        }
        List<NodeState> nodes = view.nodes();
        List<String> chosen = present(view);
        if (chosen.isEmpty()) {
            throw new Unanswerable(
                    Cause.NOT_FOUND,
                    selector.map(it -> noMatch(it, nodes)).orElse("there is no node"));
        }
        return chosen;
    }

    /** Returns the names of the chosen nodes that exist, sorted. The list may be empty. */
    public List<String> present(ClusterView view) {
        return view.nodes().stream()
                .filter(node -> selector.map(it -> it.matches(node.labels())).orElse(true))
                .map(NodeState::name)
                .filter(name -> names.isEmpty() || Collections.binarySearch(names, name) >= 0)
                .toList();
    }

    /** The names, the selector, or nothing for all nodes. */
    @Override
    public String toString() {
        return selector.map(SelectorText::toString).orElseGet(() -> String.join(" ", names));
    }

    /**
     * Returns the message for node names that do not exist.
     *
     * @param otherwise the hint to give if no existing name is similar
     */
    static String noSuch(List<String> unknown, ClusterView view, String otherwise) {
        String first = unknown.getFirst();
        List<String> known = view.nodes().stream().map(NodeState::name).toList();
        String hint;
        if (first.contains("=")) {
            hint = "a selector needs -l";
        } else if (first.contains(",") || first.contains(" ")) {
            hint = "give each name as an argument of its own";
        } else {
            hint =
                    nearest(first, known)
                            .map(near ->
                                    "did you mean %s%s?"
                                            .formatted(
                                                    near,
                                                    unknown.size() == 1 ? "" : " for " + first))
                            .orElse(otherwise);
        }
        return "there %s %s; %s"
                .formatted(
                        unknown.size() == 1 ? "is no node" : "are no nodes",
                        Wording.names(unknown),
                        hint);
    }

    /** Clouds name a node by its host and a domain, and people often leave the domain out. */
    private static Optional<String> nearest(String name, List<String> known) {
        return known.stream()
                .filter(each -> each.startsWith(name + "."))
                .findFirst()
                .or(() ->
                        name.length() > LONGEST_NAME
                                ? Optional.empty()
                                : NearestWord.to(name, known));
    }

    /**
     * Returns the message for a selector that matches no node: a similar label key, or else the
     * values that the key has.
     */
    private static String noMatch(SelectorText selector, List<NodeState> nodes) {
        Set<String> known =
                nodes.stream()
                        .flatMap(node -> node.labels().keySet().stream())
                        .collect(Collectors.toCollection(TreeSet::new));
        String hint =
                selector.keys().stream()
                        .filter(key -> !known.contains(key))
                        .findFirst()
                        .map(key -> noLabel(key, known))
                        .orElseGet(() -> values(selector.keys().getFirst(), nodes));
        return "no node matches the selector '%s'; %s".formatted(selector, hint);
    }

    private static String noLabel(String key, Set<String> known) {
        return known.stream()
                .filter(each -> each.endsWith("/" + key))
                // Suggest topology.kubernetes.io/zone rather than the deprecated failure-domain
                // label.
                .reduce((_, later) -> later)
                .or(() -> NearestWord.to(key, known))
                .map(near -> "did you mean the label " + near + "?")
                .orElse("none has the label " + key);
    }

    private static String values(String key, List<NodeState> nodes) {
        SortedSet<String> values =
                nodes.stream()
                        .filter(node -> node.labels().containsKey(key))
                        .map(node -> "'" + node.labels().get(key) + "'")
                        .collect(Collectors.toCollection(TreeSet::new));
        return "%s has the %s %s"
                .formatted(key, values.size() == 1 ? "value" : "values", Wording.names(values));
    }
}
