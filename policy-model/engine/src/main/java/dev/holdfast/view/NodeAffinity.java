package dev.holdfast.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A required node affinity (core/v1 NodeSelector): a node matches when one term does; a term, when
 * all its requirements do. No terms: every node matches.
 */
public record NodeAffinity(List<Term> terms) {
    /** Every node matches. */
    public static final NodeAffinity ANYWHERE = new NodeAffinity(List.of());

    /** No node matches. */
    static final NodeAffinity NOWHERE = new NodeAffinity(List.of(new Term(List.of(), List.of())));

    /** The only field of a node that a term may ask for. */
    static final String NAME = "metadata.name";

    public NodeAffinity {
        terms = List.copyOf(terms);
    }

    /**
     * What a pod asks for: the labels of its nodeSelector, and one of the terms of its required
     * node affinity, if it has any.
     */
    public static NodeAffinity of(Map<String, String> nodeSelector, List<Term> terms) {
        if (nodeSelector.isEmpty()) {
            return terms.isEmpty() ? ANYWHERE : new NodeAffinity(terms);
        }
        List<Requirement> labels = new ArrayList<>();
        nodeSelector.forEach(
                (key, value) -> labels.add(new Requirement(key, "In", List.of(value))));
        if (terms.isEmpty()) {
            return new NodeAffinity(List.of(new Term(labels, List.of())));
        }
        List<Term> both = new ArrayList<>();
        for (Term term : terms) {
            List<Requirement> all = new ArrayList<>(labels);
            all.addAll(term.labels());
            both.add(new Term(all, term.fields()));
        }
        return new NodeAffinity(both);
    }

    /** Matches the node of this name alone. */
    public static NodeAffinity only(String node) {
        Requirement name = new Requirement(NAME, "In", List.of(node));
        return new NodeAffinity(List.of(new Term(List.of(), List.of(name))));
    }

    /** Whether it restricts anything. */
    public boolean isEmpty() {
        return terms.isEmpty();
    }

    /** Whether the node matches. */
    public boolean matches(NodeState node) {
        if (terms.isEmpty()) {
            return true;
        }
        for (Term term : terms) {
            if (term.matches(node)) {
                return true;
            }
        }
        return false;
    }

    /** Requirements that must all hold; as in Kubernetes, a term without any matches nothing. */
    public record Term(List<Requirement> labels, List<Requirement> fields) {
        public Term {
            labels = List.copyOf(labels);
            fields = List.copyOf(fields);
        }

        boolean matches(NodeState node) {
            if (labels.isEmpty() && fields.isEmpty()) {
                return false;
            }
            for (Requirement requirement : labels) {
                if (!requirement.matches(node.labels().get(requirement.key))) {
                    return false;
                }
            }
            for (Requirement requirement : fields) {
                if (!requirement.key.equals(NAME) || !requirement.matches(node.name())) {
                    return false;
                }
            }
            return true;
        }
    }

    /**
     * One requirement (core/v1 NodeSelectorRequirement); operators In, NotIn, Exists, DoesNotExist,
     * Gt, Lt.
     */
    public record Requirement(String key, String operator, List<String> values) {
        public Requirement {
            values = List.copyOf(values);
        }

        /** Whether a node matches that has this value of the label, or none: null. */
        public boolean matches(@Nullable String value) {
            return switch (operator) {
                case "In" -> value != null && values.contains(value);
                case "NotIn" -> value == null || !values.contains(value);
                case "Exists" -> value != null;
                case "DoesNotExist" -> value == null;
                case "Gt" -> compare(value) > 0;
                case "Lt" -> compare(value) < 0;
                default -> false;
            };
        }

        /**
         * Sign of the label's integer minus the requirement's; 0, which matches neither, when one
         * is no integer.
         */
        private int compare(@Nullable String value) {
            if (value == null || values.size() != 1) {
                return 0;
            }
            try {
                return Long.compare(Long.parseLong(value), Long.parseLong(values.getFirst()));
            } catch (NumberFormatException notANumber) {
                return 0;
            }
        }
    }

    /** Returns this affinity with further requirements that every node must meet. */
    public NodeAffinity and(Collection<Requirement> more) {
        if (more.isEmpty()) {
            return this;
        }
        return new NodeAffinity(
                (terms.isEmpty() ? Stream.of(new Term(List.of(), List.of())) : terms.stream())
                        .map(term ->
                                new Term(
                                        Stream.concat(term.labels().stream(), more.stream())
                                                .distinct()
                                                .toList(),
                                        term.fields()))
                        .toList());
    }

    /** Returns the requirements on labels that all terms have, such as those of a nodeSelector. */
    public List<Requirement> common() {
        return terms.stream()
                .limit(1)
                .flatMap(term -> term.labels().stream())
                .filter(label -> terms.stream().allMatch(term -> term.labels().contains(label)))
                .toList();
    }

    /** Whether another affinity differs at most in the order of its requirements. */
    public boolean isEquivalent(NodeAffinity other) {
        return unordered().equals(other.unordered());
    }

    private List<List<Set<Requirement>>> unordered() {
        return terms.stream()
                .map(term -> List.of(Set.copyOf(term.labels()), Set.copyOf(term.fields())))
                .toList();
    }
}
