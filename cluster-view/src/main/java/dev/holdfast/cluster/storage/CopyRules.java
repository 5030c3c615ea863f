package dev.holdfast.cluster.storage;

import dev.holdfast.kube.ApiResource;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.view.NamedPlaces;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.VolumeState.Copy;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Objects that stand for copies.
 *
 * @param key where an object names its volume; with items it may read the item as {@code @item}
 * @param items where one object lists several copies (a list, or a map whose keys appear as
 *     {@code @key}), each of which has the object as {@code @object}; without it the object is one
 *     copy
 * @param sets where one object lists sets of nodes instead
 * @param links answers to other REST requests that a copy is joined with
 * @param node where a copy names its node
 * @param nodeLabel the node label that carries this name, where it is not the Node's own
 * @param only what makes it a copy or a tie-breaker
 * @param states the first whose conditions hold is the copy's state; none: Unknown
 * @param usable how many copies must live for the volume to attach: One, Majority, All or a number
 * @param usableOfTwo the same where there are two, and no tie-breaker
 * @param unused the state that all copies of a volume have until it is attached for the first time
 * @param affinity the label by which the volume's node affinity names nodes with copies; by others
 *     it names those that reach them over the network. When absent, any label that can name a place
 */
public record CopyRules(
        @Schema.Required ApiResource resource,
        ProfileTemplate key,
        Optional<ValuePath> items,
        Optional<CopySets> sets,
        List<RestJoin> links,
        ProfileTemplate node,
        Optional<String> nodeLabel,
        List<ProfileCondition> only,
        @Schema.Required List<StateRule> states,
        UsableCopies usable,
        Optional<UsableCopies> usableOfTwo,
        Optional<Copy.State> unused,
        Optional<String> affinity) {
    public CopyRules {
        links = List.copyOf(links);
        if (items.isPresent() && sets.isPresent()) {
            throw new IllegalArgumentException("copies has items or sets, not both");
        }
        only = List.copyOf(only);
        states = List.copyOf(states);
    }

    CopyRules from(UnaryOperator<ApiResource> own) {
        return new CopyRules(
                own.apply(resource),
                key,
                items,
                sets,
                links,
                node,
                nodeLabel,
                only,
                states,
                usable,
                usableOfTwo,
                unused,
                affinity);
    }

    /** Whether a volume's node affinity says where its copies are. */
    boolean isNamedBy(NodeAffinity volume) {
        if (affinity.isEmpty()) {
            return NamedPlaces.of(volume).kind() != NamedPlaces.Kind.Nothing;
        }
        return !volume.isEmpty()
                && volume.terms().stream()
                        .allMatch(term ->
                                term.labels().stream()
                                        .anyMatch(label -> label.key().equals(affinity.get())));
    }

    /** How many of these copies must live for the volume to attach. */
    Amount usable(int copies) {
        return (copies == 2 ? usableOfTwo.orElse(usable) : usable).amount();
    }

    /** The copies; those of a volume without data are as good as any. */
    List<Copy> withData(List<Copy> copies) {
        return unused.isPresent() && copies.stream().allMatch(copy -> copy.state() == unused.get())
                ? copies.stream().map(copy -> new Copy(copy.node(), Copy.State.Current)).toList()
                : copies;
    }

    /** The state of one copy. */
    Copy.State state(Object copy) {
        for (StateRule rule : states) {
            if (ProfileCondition.all(rule.when, copy)) {
                return rule.state;
            }
        }
        return Copy.State.Unknown;
    }

    /** The state of a copy for which all conditions hold. */
    public record StateRule(Copy.State state, @Schema.Required List<ProfileCondition> when) {
        public StateRule {
            when = List.copyOf(when);
        }
    }
}
